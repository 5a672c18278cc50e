import type { ClientLog, ClientNotice } from '../../../facts/sessions/clientLogs.ts';
import { clientEvidence } from '../../../facts/sessions/disruption.ts';
import { MAX_FAILED_REQUESTS } from '../../../log/clientEvent.ts';
import type { ProblemFinding } from '../../rule.ts';

type ProblemTexts = Pick<ProblemFinding, 'label' | 'text' | 'fix'>;

/** Makes one problem of similar lines of a client, if there are any. `title` says what the first one shows. */
export function problemOfLines(
  client: ClientLog,
  lines: readonly ClientNotice[],
  title: string,
  describe: (first: ClientNotice) => ProblemTexts,
): ProblemFinding[] {
  const [first, last] = [lines[0], lines.at(-1)];
  if (!first || !last) return [];
  const evidence = clientEvidence(first, { client }, title);
  const isCut = lines.filter(({ code }) => code !== undefined).length >= MAX_FAILED_REQUESTS;
  return [
    {
      certainty: 'proven',
      servers: [],
      subject: client.name,
      from: first.at,
      to: last.at,
      count: lines.length,
      ...(isCut && { atLeast: true as const }),
      evidence: [evidence && { ...evidence, count: lines.length }],
      ...describe(first),
    },
  ];
}
