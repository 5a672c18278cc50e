// Puts the statements of a finding in their places: the headline, Why, Also and Impact.
import { t } from '#translate';
import { sentences } from '../advice/step.ts';
import { isAggravating, isOnlyProcessEnd } from '../diagnosis/traits.ts';
import { capitalised } from '../facts/names.ts';
import { asFurtherFaults } from '../incidents/statements.ts';
import { isStopOrKill } from '../protocol/causeTraits.ts';
import type { Finding, IncidentCause } from '../protocol/incidents.ts';
import { isSameLine } from '../protocol/lineLocation.ts';
import { type Statement, textsIn } from '../protocol/statements.ts';
import type { LabelledField } from './blocks.ts';
import { asPart, listField, type OutputStyle, serverList, textField, toSecond } from './incidentBlocks.ts';

/** A loss of data leads the headline. */
export const headlineOf = (statements: readonly Statement[]): string =>
  sentences(...textsIn(statements, 'loss'), ...textsIn(statements, 'headline'));

/** Says how the cause is known, or what it may be. The details that are only context stand in for these in a summary. */
export function whyField(statements: readonly Statement[]): LabelledField[] {
  const own = statements.filter(({ isContext }) => !isContext);
  return asPart('why', textField(t('Why'), sentences(...textsIn(own, 'detail', 'guess', 'remark'))));
}

/** Gives each further fault a row, with its time if that is known. */
export function alsoField(statements: readonly Statement[], { time }: OutputStyle): LabelledField[] {
  const faults = statements.filter(({ role }) => role === 'also');
  const dated = [...Map.groupBy(faults, ({ at }) => at)].flatMap(([at, same]) =>
    at === undefined ? [] : { at, text: sentences(...textsIn(same, 'also')) },
  );
  return listField(t('Also'), [
    ...dated.sort((a, b) => a.at - b.at).map(({ at, text }) => `${toSecond(time(at))}  ${text}`),
    ...faults.flatMap(({ at, text }) => (at === undefined ? text : [])),
  ]);
}

/** Adds the other causes of an incident that none of some statements states. */
export function withOtherCauses(finding: Finding, statements = finding.statements): readonly Statement[] {
  if (finding.findingType === 'problem') return statements;
  const hasRemark = finding.statements.some(({ role }) => role === 'remark');
  const isStated = (other: IncidentCause): boolean =>
    (isStopOrKill(other) && isOnlyProcessEnd(other)) ||
    (hasRemark && isAggravating(other)) ||
    statements.some(({ causeId }) => causeId === other.id);
  const others = finding.alsoSeen
    .filter((other) => !isStated(other))
    .flatMap(({ servers, words, at }) =>
      asFurtherFaults(
        finding.lines.find((line) => isSameLine(line, at) && !line.undated)?.instant,
        servers.length === 0 ? words : t('{0}: {1}', capitalised(serverList(servers)), words),
      ),
    );
  return [...statements, ...others];
}

/** Begins with the servers if one `isStillOut`, and otherwise with the writes. The clients come last. */
export function impactField(statements: readonly Statement[], isStillOut = false): LabelledField[] {
  const impact = statements.filter(({ role, isRedundant }) => role === 'impact' && !isRedundant);
  const early = impact.filter(({ isContext, isBrief }) => isStillOut && isBrief && !isContext);
  const late = impact.filter((statement) => !early.includes(statement));
  return textField(
    t('Impact'),
    sentences(...textsIn(early, 'impact'), ...textsIn(statements, 'state'), ...textsIn(late, 'impact')),
  );
}

/** Says only that writes stopped, if they did. No form of a block leaves that out. */
export const stoppedWritesText = (statements: readonly Statement[]): string | undefined =>
  statements.find(({ writes }) => writes === 'no')?.text;
