// Documents that are read in batches, and the limits on their folds.
import { foldingRanges } from '../../../server/src/features/document/foldingRanges.ts';
import { recordsInDocument } from '../../../server/src/features/document/recordsInDocument.ts';
import { zookeeper } from '../../../server/src/formats/zookeeper/index.ts';
import { runs, serverLog } from '../../support/diagnosis.ts';
import { lineSource } from '../../support/hover.ts';
import { dialectOf } from '../../support/section.ts';
import { table } from '../../support/table.ts';

const PROBE = serverLog(1, runs('10:00:00'));
const dialect = dialectOf(zookeeper, PROBE);
const FRAME = '\tat org.example.Plugin.run(Plugin.java:12)\n';
const failure = (frames: number): string =>
  serverLog(1, '10:00:00 WARN Plugin: failed\njava.io.IOException: Broken') + FRAME.repeat(frames);

/** Counts the records, and gives the lines of the warnings. */
async function recordsIn(text: string): Promise<string> {
  const records = [];
  for await (const batch of recordsInDocument(lineSource(text.trimEnd()), dialect))
    records.push(...batch.map((record) => ({ ...record })));
  const warnings = records
    .filter(({ level }) => level === 'WARN')
    .map(({ line, endLine }) => `${line}-${endLine}`);
  return `${records.length} records, warnings on ${warnings.join()}`;
}

table('a record of an open document stays whole', recordsIn, [
  ['across the end of a batch', PROBE.repeat(495) + failure(10) + PROBE, '497 records, warnings on 495-506'],
  ['if it is longer than a batch', PROBE + failure(1_200) + PROBE, '3 records, warnings on 1-1202'],
  ['if it is the only one', failure(700), '1 records, warnings on 0-701'],
]);

async function foldsIn(text: string): Promise<string> {
  const folds = (await foldingRanges(lineSource(text), dialect)).map(
    ({ kind, startLine, endLine }) => `${kind} ${startLine}-${endLine}`,
  );
  return folds.length > 9 ? `${folds.length} folds, the last ${folds.at(-1)}` : folds.join(', ');
}

table('the folds of a log', foldsIn, [
  [
    'are a record, and the frames inside it',
    failure(3) + failure(2),
    'region 0-4, imports 1-4, region 5-8, imports 6-8',
  ],
  ['are only the frames, if they follow the first line', PROBE + FRAME + PROBE, 'imports 0-1'],
  ['leave out frames with no line above them', FRAME + FRAME + PROBE, ''],
  ['include a last line without a line break', `${PROBE}more`, 'region 0-1'],
  ['do not join records of one millisecond', PROBE + PROBE, ''],
  [
    'take no very long line for a frame',
    `${PROBE}more\n\tat a.B.c(B.java:1)${' '.repeat(800)}\n`,
    'region 0-2',
  ],
  ['end at their limit', `${PROBE}more\n`.repeat(21_001), '20000 folds, the last region 39998-39999'],
]);
