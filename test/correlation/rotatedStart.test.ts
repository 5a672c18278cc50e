// Correlating from the first lines of a file, above its first record.
import { correlateIn } from '../support/correlateIn.ts';
import { type Files, runs, serverLog } from '../support/diagnosis.ts';
import { table } from '../support/table.ts';

async function startOf(files: Files): Promise<string> {
  const { answer, placeOf } = await correlateIn({ files });
  const { uri = '', line = -1, reason } = answer.pivot;
  return `${placeOf({ uri, line })}: ${reason}`;
}

const failsAt = (time: string): string =>
  serverLog(1, runs('09:00:00'), `${time} WARN Plugin: failed\njava.io.IOException: Broken`);
const rotated = (rest: string, previous = failsAt('10:00:00'), name = 'zookeeper.log.1'): Files => ({
  [name]: previous,
  'zookeeper.log': `<|>${rest}\n${serverLog(1, runs('10:10:00'), runs('10:11:00'), runs('10:12:00'))}`,
});
const FRAME = '\tat org.example.Plugin.run(Plugin.java:12)';
const SPLIT =
  'zookeeper.log.1:2: the first lines of zookeeper.log belong to this entry, because zookeeper.log.1 was rotated in the middle of it';
const OWN = 'zookeeper.log:2: line 1 is above the first entry with a date, so that entry is used';

table('the rest of a stack trace at the start of a rotated log', startOf, [
  ['belongs to the last record of the previous file', rotated(FRAME), SPLIT],
  ['may be indented with spaces', rotated(FRAME.replace('\t', '    ')), SPLIT],
  ['may be its cause', rotated('Caused by: java.io.EOFException'), SPLIT],
  ['may be its last line', rotated('    ... 12 more'), SPLIT],
  ['is no other text', rotated('Starting at org.example.Main.run(now). Caused by: nobody'), OWN],
  ['does not belong to a file that ended long before', rotated(FRAME, failsAt('09:59:59')), OWN],
  [
    'does not belong to a file before a missing one',
    rotated(FRAME, failsAt('10:00:00'), 'zookeeper.log.2'),
    OWN,
  ],
  ["does not belong to another log's file", rotated(FRAME, failsAt('10:00:00'), 'other.log.1'), OWN],
]);
