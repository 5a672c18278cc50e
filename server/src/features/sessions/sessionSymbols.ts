import { t } from '#translate';
import { type SymbolInformation, SymbolKind } from 'vscode-languageserver-types';
import type { SessionCatalogue } from '../../workspace/sessions/sessionCatalogue.ts';
import { formatSessionId, readSessionId } from '../../zookeeper/ids.ts';
import { creationMention } from '../navigation/sessionDefinition.ts';
import { myidsText } from './decodedId.ts';
import { sharedMyids, countText } from './session.ts';

/** The maximum number of results. The user can type another digit to narrow them. */
const MAX_SESSIONS = 100;

/** A possible prefix of an id: hex with `0x`, or at least four digits without it. */
const ID_PREFIX = /^(?:0x[0-9a-f]{1,16}|[0-9a-f]{4,16}|-?\d{4,20})$/i;

/**
 * Lists the sessions whose ids start with the query, each at the line where it was established or first
 * appears.
 */
export function sessionSymbols(query: string, catalogue: SessionCatalogue): SymbolInformation[] {
  const text = query.trim();
  if (!ID_PREFIX.test(text)) return [];
  return catalogue.beginningWith(text, MAX_SESSIONS).flatMap((id) => {
    const seen = catalogue.mentionsOf(id);
    const mention = creationMention(id, catalogue) ?? seen?.first;
    if (!seen || !mention) return [];
    const hex = formatSessionId(id);
    const start = { line: mention.line, character: 0 };
    const client = catalogue.ensemble.addresses.clientOf(hex);
    const origin = t(
      'session created on server {0} · {1}',
      myidsText({ myid: readSessionId(id).myid, ...sharedMyids(id, catalogue) }),
      countText(seen.logs, seen.lines),
    );
    return [
      {
        name: nameFor(text, id, hex),
        kind: SymbolKind.Event,
        location: { uri: mention.uri, range: { start, end: start } },
        containerName: client === undefined ? origin : `${client} · ${origin}`,
      },
    ];
  });
}

/** Returns a name that contains the typed text, because editors filter symbols by it. */
function nameFor(query: string, id: bigint, hex: string): string {
  if (hex.includes(query.toLowerCase())) return hex;
  const signed = BigInt.asIntN(64, id).toString();
  return `${hex} (${signed.startsWith(query) ? signed : id})`;
}
