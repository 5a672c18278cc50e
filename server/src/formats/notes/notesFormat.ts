import type { Colour } from '../../log/colour.ts';
import type { Dialect, LogFormat } from '../../log/format.ts';
import { NO_STAMP } from '../../log/instant.ts';
import type { Token } from '../../log/token.ts';
import { parseZxid } from '../../zookeeper/ids.ts';
import { decodeLearnerPing } from '../../zookeeper/learnerPing.ts';
import { withProgramIds } from '../clients/ids.ts';
import { ownLinesOnly } from '../ownLinesOnly.ts';
import type { PastedLine } from '../paste/pastedLine.ts';
import { restoredDialect } from '../paste/restoredDialect.ts';
import type { Recognised } from '../recognised.ts';
import { anyLayoutColours, idColours } from '../zookeeper/colours.ts';
import { tokensOf } from '../zookeeper/tokens.ts';
import { valuesIn } from '../zookeeper/values.ts';

/** Notes in Markdown or plain text. No detection asks this format: see `quotations.ts`. */
const notes: LogFormat = {
  id: 'notes',
  languageId: 'markdown',
  title: 'Markdown notes',
  recognise: () => notesRecognition,
};

/** Reads the lines that belong to no log record, such as `s=0x2001776d0d90000` or the output of `srvr`. */
export const notesRecognition: Recognised = {
  format: notes,
  confidence: 1,
  reason: 'Markdown',
  dialect: {
    name: 'Markdown',
    timeBase: 'none',
    resolution: 1,
    headerFinder: () => ({ stampAt: () => NO_STAMP }),
    read: () => [],
    ids: idsAfterPadding,
    colours: (lines) => lines.map((line) => idColours(bareIdsOn(line))),
    tokens: (lines, index) => tokensOf([lines[index] ?? ''], 0),
  },
};

/** A line of only Base64, such as a ping payload that was copied alone. */
const PAYLOAD_LINE = /^[\s>]*([A-Za-z0-9+/]{16,})\s*$/d;
/** Lines on which a hex number of 9 to 12 digits is a zxid. Elsewhere it may be a memory address. */
const ROLE_NAME = /\b(?:leader|follower|observer)\b/i;
const BARE_ZXID = /\b0x[1-9a-f][0-9a-f]{8,11}\b/g;
/** No client requests a longer session timeout. A larger value means that the Base64 text is not a ping. */
const MAX_TIMEOUT_MS = 3_600_000;

/** A part of a long line has NULs in place of all text before it. */
function idsAfterPadding(line: string): Token[] {
  const skipped = Math.max(0, line.search(/[^\0]/));
  return bareIdsOn(line.slice(skipped)).map((token) => ({
    ...token,
    start: skipped + token.start,
    end: skipped + token.end,
  }));
}

function bareIdsOn(line: string): Token[] {
  const payload = PAYLOAD_LINE.exec(line);
  const touches = payload?.[1] === undefined ? undefined : decodeLearnerPing(payload[1]);
  const [start = 0, end = 0] = payload?.indices?.[1] ?? [];
  if (touches?.every(({ timeoutMs }) => timeoutMs > 0 && timeoutMs <= MAX_TIMEOUT_MS))
    return [{ kind: 'touches', touches, start, end }];
  const values = withProgramIds(valuesIn(line), line);
  if (values.length > 0 || !ROLE_NAME.test(line)) return values;
  return [...line.matchAll(BARE_ZXID)].flatMap(({ 0: text, index }): Token[] => {
    const zxid = parseZxid(text, 16);
    return zxid === undefined ? [] : [{ kind: 'zxid', zxid, start: index, end: index + text.length }];
  });
}

/** Reads a document in which all lines are empty, except those quoted from one log. */
export function excerptDialect(
  dialect: Dialect,
  lines: readonly PastedLine[],
  document: readonly string[],
): Dialect {
  // An excerpt in an unknown layout may be from a server or a client.
  const anyIds = (line: string): Token[] =>
    [valuesIn(line), dialect.ids?.(line) ?? []].find(({ length }) => length > 0) ?? [];
  const colours = (lines: readonly string[]): Colour[][] => lines.map(anyLayoutColours);
  const withIds = { ids: valuesIn, colours, ...dialect, ...(dialect.clients && { ids: anyIds }) };
  const quotedDialect = ownLinesOnly(restoredDialect(withIds, lines, document), (line) => line !== '');
  // People quote lines in any order.
  const inAnyOrder = { ...quotedDialect };
  delete inAnyOrder.isInOrder;
  return inAnyOrder;
}
