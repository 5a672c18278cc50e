import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { type FormatVerdict, verdictOn } from '../../server/src/formats/detect.ts';
import { verdictInSeries } from '../../server/src/formats/series.ts';

const hourOf = (hour: number): string => String(hour).padStart(2, '0');
const brokerLine = (hour: number, text: string, logger = 'kafka.log.LogManager'): string =>
  `[2026-03-02 ${hourOf(hour)}:10:00,120] INFO ${text} (${logger})`;
const routine = (hour: number): string[] =>
  ['Deleting segment 7', 'Rolled a new segment in 3 ms'].map((text) => brokerLine(hour, text));

/** Recognises twenty ordinary files of a log, and then one with `lines`. Counts how often the formats are asked. */
function afterSeries(stem: string, lines: readonly string[]): { asked: number; format: string | undefined } {
  let asked = 0;
  const recognise = (hour: number, own: readonly string[]): FormatVerdict =>
    verdictInSeries({ name: `${stem}.2026-03-02-${hourOf(hour)}`, lines: own, isWhole: true }, (head) => {
      asked++;
      return verdictOn(head);
    });
  for (let hour = 0; hour < 20; hour++) assert.ok('refusals' in recognise(hour, routine(hour)));
  const verdict = recognise(20, lines);
  return { asked, format: 'found' in verdict ? verdict.found.format.id : undefined };
}

describe("the rotated files of another program's log", () => {
  it('are shown to the formats only at first, whatever their messages', () => {
    const lines = [
      ...routine(20),
      brokerLine(20, 'Shrinking the replicas of orders-3', 'kafka.cluster.Partition'),
    ];
    assert.deepEqual(afterSeries('alike.log', lines), { asked: 4, format: undefined });
  });

  it("are searched if one has a server's lines in the same layout", () => {
    const server = [
      'binding to port 0.0.0.0/0.0.0.0:2181',
      'Expiring session 0x1000a, timeout of 6000ms exceeded',
    ];
    const lines = server.map((text) => brokerLine(20, text, 'org.apache.zookeeper.server.ZooKeeperServer'));
    assert.deepEqual(afterSeries('shared.log', [...routine(20), ...lines]), {
      asked: 5,
      format: 'zookeeper',
    });
  });

  it('are searched if one has another format', () => {
    const lines = [1, 2, 3].map(
      (id) =>
        `[2026-03-02T20:10:0${id}.120+0000][info][gc] GC(${id}) Pause Young (Normal) (G1 Evacuation Pause) 90M->20M(512M) 4.100ms`,
    );
    assert.deepEqual(afterSeries('console.out', lines), { asked: 5, format: 'gc' });
  });

  it('are searched if one has another layout', () => {
    assert.equal(afterSeries('changed.log', ['INFO 2026/03/02 20:10:00 Deleting segment 7']).asked, 5);
  });
});
