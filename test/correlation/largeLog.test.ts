// A large log that is not indexed yet answers from a few samples.
import { queryLog } from '../../server/src/correlation/queryLog.ts';
import { instant } from '../../server/src/log/instant.ts';
import { runs, serverLog } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { table } from '../support/table.ts';
import { createWorkspace } from '../support/workspace.ts';

const AT = Date.parse('2026-03-02T10:02:00+08:00');
const FILLER = `10:00:00 INFO Plugin: ${'x'.repeat(2_000)}`;

async function answerOf([megabytes, provisional]: [number, boolean]): Promise<string> {
  const text =
    serverLog(1, FILLER).repeat(megabytes * 512) + serverLog(1, runs('10:02:01'), runs('10:03:00'));
  const folder = new LogFolder({ 'zookeeper.log': text });
  const dated = await (await createWorkspace(folder).snapshot()).datedLog(folder.uri('zookeeper.log'));
  const window = { from: instant(AT - 5_000), to: instant(AT + 5_000) };
  const log = await queryLog(dated!, {
    pivot: instant(AT),
    window,
    zone: 'UTC',
    maxPerLog: 9,
    kinds: false,
    provisional,
  });
  return `${log.explanation}, ${log.provisional ? 'provisional' : 'final'}, line ${log.nearest?.line ?? 'unknown'}`;
}

table('a log without an index', answerOf, [
  ['is only probed for a first answer', [8, true], '1 s after, provisional, line unknown'],
  ['is read for the final one', [8, false], '1 s after, final, line 4096'],
  ['is read at once if it is small', [1, true], '1 s after, final, line 512'],
]);
