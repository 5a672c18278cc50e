import { t } from '#translate';
import { sentences } from '../../advice/step.ts';
import { textOfRecord } from '../../facts/evidence.ts';
import { maskedText } from '../../facts/messages/repeatedWarnings.ts';
import { MAX_ANALYSED_BYTES } from '../../findings/clients/disruptions.ts';
import { incidents } from '../../findings/list/incidents.ts';
import { incidentsIfReady } from '../../incidents/incidents.ts';
import { cached } from '../../log/cached.ts';
import type { Instant } from '../../log/instant.ts';
import type { LogRecord } from '../../log/record.ts';
import type { Explanation } from '../../log/token.ts';
import { isUnknownCause } from '../../protocol/causeTraits.ts';
import { commandLink } from '../../protocol/commandLink.ts';
import type { ListedFinding, Step } from '../../protocol/incidents.ts';
import { isSameLine } from '../../protocol/lineLocation.ts';
import { pageTargetOf } from '../../protocol/page.ts';
import { stepsUpToTest, stepText } from '../../protocol/steps.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';

const cachedIncidents = cached((snapshot: Snapshot) => incidents(snapshot).catch(() => undefined));

/**
 * Finds the incident or problem whose cause a record proves. A repeat of that line, or the signature of a
 * known bug, counts too. Large logs give a result only if their incidents have already been found, and
 * none is given before the captures and tcpmon data are read.
 */
export async function findCauseOf(
  record: LogRecord,
  { uri, at }: { readonly uri: string; readonly at: Instant },
  snapshot: Snapshot,
): Promise<ListedFinding | undefined> {
  if (snapshot.pending.length > 0) return undefined;
  const isSmall = snapshot.logs.reduce((sum, { size }) => sum + size, 0) <= MAX_ANALYSED_BYTES;
  if (!isSmall && !incidentsIfReady(snapshot)) return undefined;
  const { incidents: all = [], problems = [] } = (await cachedIncidents(snapshot)) ?? {};
  const template = maskedText(textOfRecord(record));
  return [...all, ...problems].findLast((finding) => {
    const { cause, lines, from, to } = finding;
    if (isSameLine({ uri, line: record.line }, cause.knownBug?.at)) return true;
    if (isUnknownCause(cause) || cause.at?.uri !== uri) return false;
    if (cause.at.line === record.line) return true;
    const decidingLine = lines.find((line) => line.uri === uri && line.line === cause.at?.line);
    const isDuring = from <= at && (at <= to || 'open' in finding);
    return isDuring && decidingLine?.count !== undefined && maskedText(decidingLine.text) === template;
  });
}

/**
 * Puts the cause and the advice before the general meaning of a message. If the editor can show the
 * summary page (`hasPage`), it adds a link to the finding's details there.
 */
export function withCause(explanation: Explanation, finding: ListedFinding, hasPage: boolean): Explanation {
  const { title, cause } = finding;
  return {
    ...explanation,
    ...(hasPage && {
      links: [`[${t('Details')}](${commandLink('logLens.showSummary', pageTargetOf(finding))})`],
    }),
    rows: [
      [t('Cause'), title],
      ...(cause.knownBug ? [[t('Known bug'), cause.knownBug.words] as const] : []),
      ...adviceRows(cause.steps ?? []),
      ...explanation.rows,
    ],
  };
}

/** The maximum length of advice that fits into a hover with the other rows. */
const MAX_ADVICE_LENGTH = 240;

/** Returns the advice row. Long advice is reduced to its first step, unless that step is risky on its own. */
function adviceRows(steps: readonly Step[]): Explanation['rows'] {
  const [first] = steps;
  if (!first) return [];
  const fullAdvice = sentences(...stepsUpToTest(steps).map(stepText));
  if (steps.length === 1 || fullAdvice.length <= MAX_ADVICE_LENGTH) return [[t('What to do'), fullAdvice]];
  const more = t('The list of incidents has all {0} steps.', steps.length);
  return [[t('What to do'), sentences(first.risk === undefined && first.words, more)]];
}
