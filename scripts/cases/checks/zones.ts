// The reader's time zone only labels the times. It must change no finding.
import type { IncidentsAnswer } from '../../../server/src/protocol/incidents.ts';
import type { Product } from '../product.ts';
import type { FailedCheck } from '../truth.ts';

/** The sets whose cases are also read in other time zones. */
export const SETS_WITH_ALL_ZONES = ['curator-only', 'misread', 'reduced', 'reports'];

const OTHER_ZONES = ['Asia/Shanghai', 'America/Chicago'];
/** The notes that say that two logs could not be tied together. */
const ADMITS_DOUBT = /No session ties|overlaps .+ in the assumed time zone/;

/** Lists the causes and durations of the findings, in the order of the answer. */
function outline({ incidents = [], problems = [] }: Partial<IncidentsAnswer>): string {
  const seconds = (ms = 0): string => `${Math.round(ms / 1000)} s`;
  return [
    ...incidents.map(
      ({ cause, from, to, noWritesMs }) => `${cause.id} ${seconds(to - from)} ${seconds(noWritesMs)}`,
    ),
    ...problems.map(({ cause, from, to }) => `${cause.id} ${seconds(to - from)}`),
  ].join(', ');
}

/** Checks that `incidents` finds the same in each time zone, or says that it cannot tie the logs together. */
export async function judgeZones(product: Product): Promise<FailedCheck[]> {
  const answers: { zone: string; findings: string }[] = [];
  for (const zone of ['UTC', ...OTHER_ZONES]) {
    const answer = await product.json<IncidentsAnswer>(['incidents', product.input], zone);
    if (!answer.notes?.some((note) => ADMITS_DOUBT.test(note)))
      answers.push({ zone, findings: outline(answer) });
  }
  product.takeRuns();
  if (answers.every(({ findings }) => findings === answers[0]?.findings)) return [];
  return [
    {
      check: 'zones',
      verdict: 'false',
      reasons: answers.map(({ zone, findings }) => `in ${zone}: ${findings}`),
    },
  ];
}
