// The parts of a correlation's text that only some answers have.
import { formatEvidence } from '../../../server/src/features/correlate/evidence.ts';
import type { EvidenceFormat } from '../../../server/src/features/correlate/summary.ts';
import type { Correlation, LogHits } from '../../../server/src/protocol/correlation.ts';
import { type Correlated, correlateIn } from '../../support/correlateIn.ts';
import { ensemble } from '../../support/diagnosis.ts';
import { table } from '../../support/table.ts';

const slowFsync =
  '10:02:00 WARN FileTxnLog: <|>fsync-ing the write ahead log in SyncThread:1 took 900ms which will adversely effect operation latency.';
const odd = (): Promise<Correlated> =>
  correlateIn({
    files: ensemble({ 1: ['10:02:00 WARN Plugin: <|>odd'], 2: ['10:02:01 WARN Plugin: late'] }),
  });

/** Returns the lines of a section. */
function sectionOf(
  heading: string,
  { answer, nameOf }: Pick<Correlated, 'answer' | 'nameOf'>,
  all = false,
  format: EvidenceFormat = 'text',
): string {
  const paragraphs = formatEvidence(answer, format, nameOf, { all }).split(
    format === 'text' ? '\n\n' : '####',
  );
  const section = paragraphs.find((text) => text.trim().startsWith(heading)) ?? '';
  return section
    .trim()
    .split(/\n+/)
    .slice(1)
    .map((line) => line.trim().replaceAll(/ {2,}/g, '  '))
    .join('\n');
}

/** Changes what is known about the log of server 2. */
const withSecondLog =
  (heading: string, format?: EvidenceFormat) =>
  async (change: Partial<LogHits>): Promise<string> => {
    const { answer, nameOf } = await odd();
    const logs = answer.logs.map((log) => (log.node === 'zk-2' ? { ...log, ...change } : log));
    return sectionOf(heading, { answer: { ...answer, logs }, nameOf }, false, format);
  };

table('a terminal says about a wrong clock', withSecondLog('Clock skew'), [
  ['nothing if there is none', {}, ''],
  [
    'how to correct one that is ahead',
    { clockAheadMs: 2_300.4 },
    'zk-2: correct it with --offset zk-2=+2300ms',
  ],
  [
    'how to correct one further',
    { clockAheadMs: -2_300, offsetMs: -1_000 },
    'zk-2: correct it with --offset zk-2=-3300ms',
  ],
  ['that it was corrected', { clockAheadMs: 0, clockNote: 'corrected by 2.3 s' }, 'zk-2: corrected by 2.3 s'],
]);

table('Markdown says about a wrong clock', withSecondLog('Clock skew', 'markdown'), [
  ['no option', { clockAheadMs: 2_300 }, ''],
]);

table(
  "a server's row notes",
  async (change: Partial<LogHits>) => (await withSecondLog('At this moment')(change)).split('\n')[0]!,
  [
    [
      'its wrong clock',
      { clockNote: 'clock 2.3 s ahead' },
      'server 2  zk-2 · follower  +1.000 s  late  (clock 2.3 s ahead · zk-2/zookeeper.log:6)',
    ],
    [
      'a remark',
      { remark: 'this time falls within a pause of 3 s' },
      'server 2  zk-2 · follower  +1.000 s  late  (this time falls within a pause of 3 s · zk-2/zookeeper.log:6)',
    ],
    [
      'that its text is decoded',
      { format: 'capture' },
      'server 2  zk-2 · follower  +1.000 s  late  (decoded · zk-2/zookeeper.log:6)',
    ],
  ],
);

async function whatHappened(change: Partial<Correlation>): Promise<string> {
  const { answer, nameOf } = await odd();
  return sectionOf('What happened', { answer: { ...answer, ...change }, nameOf });
}

table('without a finding, the text says', whatHappened, [
  ['that the state is unknown', { state: { writes: 'unknown', title: 'Unknown.', details: '' } }, 'Unknown.'],
  [
    'that the analysis is incomplete',
    { omissions: ['A log was cut.'] },
    `
ZooKeeper kept its quorum. 3 servers were available. The leader was server 3.
The analysis is incomplete.`,
  ],
]);

const shortPause =
  '[2026-03-02T10:01:59.950+0000][90.000s][info][gc] GC(3) Pause Full (Allocation Failure) 900M->800M(1000M) 800.000ms\n';

table(
  'a pause that explains a duration',
  async (heading: string) =>
    sectionOf(
      heading,
      await correlateIn({ files: { ...ensemble({ 1: [slowFsync] }), 'zk-1/gc.log': shortPause } }),
      true,
    ).split('\n')[0]!,
  [
    [
      'comes first',
      'What happened',
      'A pause on this server covers 0.8 s of the reported 0.9 s: Full GC (Allocation Failure).',
    ],
    [
      'is listed with its times',
      'Pauses and freezes',
      'server 1 paused for 0.8 s: Full GC (Allocation Failure) (10:01:59.150 UTC to 10:01:59.950 UTC)',
    ],
  ],
);
