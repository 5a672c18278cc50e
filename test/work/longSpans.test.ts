import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { buildReport } from '../../server/src/features/report/report.ts';
import { timeline } from '../../server/src/features/timeline/timeline.ts';
import { isLog } from '../../server/src/files/logFile.ts';
import { openLogText } from '../../server/src/files/recogniseLog.ts';
import { recordsInSpans } from '../../server/src/files/recordsInSpans.ts';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import { stamp } from '../../server/src/log/instant.ts';
import type { LogRecord } from '../../server/src/log/record.ts';
import { zookeeperLine } from '../support/lines.ts';
import { assertWithin, busyLogs, counted } from '../support/work.ts';
import { createWorkspace } from '../support/workspace.ts';

const FEW = { idSearches: 200, maskings: 100, commits: 100 };

describe('three quiet weeks', () => {
  it('have a timeline and a report within the budget, which leave the list of incidents as it was', async () => {
    const folder = busyLogs({ size: 6e6, files: 1, outages: 2 });
    const snapshot = await createWorkspace(folder).snapshot();
    const before = await incidents(snapshot);
    const run = await counted(async () => {
      const answers = [await timeline(snapshot), await buildReport(snapshot, { from: 0 })];
      return answers.map((answer) => answer?.omissions?.[0]).join('\n');
    });
    assert.equal(run.out.match(/too large to examine every gap/g)?.length, 2);
    assertWithin(run, { bytes: 88e6, records: 1_750, ...FEW });
    assert.deepEqual(await incidents(snapshot), before);
  });
});

/** Reads the records of a log between two times, in seconds after its first record. */
async function readBetween(
  text: string,
  from: number,
  to: number,
  describeRecord: (record: LogRecord) => string,
): ReturnType<typeof counted> {
  const log = await openLogText('untitled:log', 1, text);
  assert.ok(isLog(log));
  const timeIndex = await log.timeIndex();
  const start = timeIndex.range?.min ?? NaN;
  const spans = [{ from: stamp(start + from * 1000), to: stamp(start + to * 1000) }];
  return counted(async () => {
    const records: LogRecord[] = [];
    for await (const batch of recordsInSpans(log, timeIndex, spans)) records.push(...batch);
    return records.map(describeRecord).join();
  });
}

describe('the records of a few minutes', () => {
  it('are parsed without the rest of their block', async () => {
    const lines = Array.from({ length: 50 }, (_, minute) =>
      zookeeperLine(`10:${10 + minute}:00,000`, `minute ${minute}`),
    );
    const { out, total } = await readBetween(lines.join(''), 600, 660, ({ message }) => message);
    assert.deepEqual([out, total.records], ['minute 10,minute 11', 2]);
  });

  it('do not count a safepoint as another pause if its GC began before them', async () => {
    const text =
      '2026-03-02T10:00:00.000+0000: 50.000: [Full GC (Ergonomics)  9000K->8000K(9900K), 3.0000000 secs]\n' +
      '2026-03-02T10:00:03.001+0000: 53.001: Total time for which application threads were stopped: 3.0010000 seconds, Stopping threads took: 0.0001000 seconds\n';
    assert.equal((await readBetween(text, 1, 60, ({ kind, level }) => `${kind} ${level}`)).out, 'stop DEBUG');
  });
});
