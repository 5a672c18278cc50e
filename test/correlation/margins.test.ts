// How near a log comes to a moment, if its dates are inferred or it reports a pause.
import { describeLanding, type Surroundings } from '../../server/src/correlation/landing.ts';
import { instant } from '../../server/src/log/instant.ts';
import { correlateIn } from '../support/correlateIn.ts';
import { ensemble, type Files } from '../support/diagnosis.ts';
import { table } from '../support/table.ts';

function landingOf(surroundings: Partial<Surroundings>): string {
  const { landing, explanation } = describeLanding({
    pivot: instant(Date.parse('2026-03-02T10:00:00.250Z')),
    zone: 'UTC',
    before: undefined,
    after: undefined,
    resolution: 1,
    reach: { before: 5_000, after: 5_000 },
    extent: 'log',
    ...surroundings,
  });
  return `${landing}: ${explanation}`;
}

const dating = { plusMinusMs: 300, reason: 'dated from the start of its server' };

table('a log whose dates are inferred', landingOf, [
  [
    'is never exact',
    { before: 0, after: 900, dating },
    'before: same time, within the margin of error; dated from the start of its server',
  ],
  [
    'is at the same time up to its margin',
    { before: 900, after: 300, dating },
    'after: same time, within the margin of error; dated from the start of its server',
  ],
  [
    'prefers the earlier of two records',
    { before: 200, after: 200, dating },
    'before: same time, within the margin of error; dated from the start of its server',
  ],
  [
    'has its distance beyond the margin, even within its second',
    { before: 301, after: 900, resolution: 1_000, dating },
    'before: 0.301 s before; dated from the start of its server',
  ],
]);

table('the edge of a log', landingOf, [
  ['is in the window up to its start', { before: 5_000 }, 'before: 5 s before, the last entry in this log'],
  ['is in the window up to its end', { after: 5_000 }, 'after: 5 s after, the first entry in this log'],
  ['is no silence at the start of the window', { before: 5_000, after: 9_000 }, 'before: 5 s before'],
  ['is no silence if only the past is empty', { before: 9_000, after: 1_000 }, 'after: 1 s after'],
  [
    'is only the end of a rotated file',
    { before: 600, extent: 'file' },
    'before: 0.6 s before, the last entry in this file',
  ],
  [
    'is only the start of a rotated file',
    { after: 600, extent: 'file' },
    'after: 0.6 s after, the first entry in this file',
  ],
  [
    'is only the end of a quotation',
    { before: 600, extent: 'quoted' },
    'before: 0.6 s before, the last quoted entry',
  ],
  [
    'is only the start of a quotation',
    { after: 600, extent: 'quoted' },
    'after: 0.6 s after, the first quoted entry',
  ],
]);

const gc = (end: string, event: string, ms: number): string =>
  `[2026-03-02T${end}+0000][5.000s][info][gc] GC(1) ${event} 100M->20M(300M) ${ms}.000ms\n`;
const pause = (end: string, ms: number): string => gc(end, 'Pause Full (Allocation Failure)', ms);

async function gcLogAt([time, text]: [string, string]): Promise<string> {
  const files: Files = { ...ensemble(), 'zk-1/gc.log': text };
  const {
    landing,
    explanation,
    remark = 'no remark',
  } = (await correlateIn({ files, time })).answer.logs.find(({ format }) => format === 'gc')!;
  return `${landing}: ${explanation} | ${remark}`;
}

const AROUND = pause('10:00:10.000', 5) + pause('10:02:30.000', 30_000) + pause('10:04:00.000', 5);

table('a GC log says that a time is within a pause', gcLogAt, [
  [
    'near its line',
    ['10:02:28', AROUND],
    'after: 2 s after; this time falls within a pause of 30 s | this time falls within a pause of 30 s',
  ],
  [
    'far from its line',
    ['10:02:10', AROUND],
    'before: 10 s before; this time falls within a pause of 30 s | this time falls within a pause of 30 s',
  ],
  [
    'before its first line',
    ['10:02:10', pause('10:02:30.000', 30_000)],
    'before: 10 s before; this time falls within a pause of 30 s | this time falls within a pause of 30 s',
  ],
  [
    'at its first instant',
    ['10:02:00', AROUND],
    'before: 0 ms before; this time falls within a pause of 30 s | this time falls within a pause of 30 s',
  ],
  [
    'at its last instant',
    ['10:02:30', AROUND],
    'exact: same millisecond; this time falls within a pause of 30 s | this time falls within a pause of 30 s',
  ],
  [
    'not just before it',
    ['10:01:59.999', AROUND],
    'silent: nothing logged from 1 min 50 s before to 30 s after | no remark',
  ],
  ['not just after it', ['10:02:30.001', AROUND], 'before: 1 ms before | no remark'],
  [
    'not during concurrent work',
    ['10:02:28', pause('10:00:10.000', 5) + gc('10:02:30.000', 'Concurrent Cycle', 30_000)],
    'after: 2 s after | no remark',
  ],
]);
