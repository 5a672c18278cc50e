import assert from 'node:assert/strict';
import { it } from 'node:test';
import { tcpmon } from '../../server/src/formats/tcpmon/index.ts';
import type { LogRecord } from '../../server/src/log/record.ts';
import { buildTimeIndex } from '../../server/src/reading/indexing/timeIndex.ts';
import { type HeaderPosition, withBlocks } from '../../server/src/reading/records/blocks.ts';
import { oneOf, seeded, randomInt } from '../log/random.ts';
import { dialectOf } from '../support/section.ts';
import { sourceOf } from './generatedLog.ts';

const START = 1698114690;
const STATES = ['TCP_ESTABLISHED', 'TCP_FIN_WAIT1', 'TCP_CLOSE_WAIT'];

interface Socket {
  tags: string;
  process: string;
  total: number;
  state: string;
}

/**
 * Generates an export with shuffled seconds, whose sockets change process, share endpoints, appear, disappear
 * and restart.
 */
function volatileExport(random: () => number, oddLines: readonly string[]): string {
  const sockets = Array.from({ length: 40 }, (_, socket): Socket => {
    const peer = socket % 9 === 0 ? '*:*' : `10.255.0.${socket % 30}:${41_168 + (socket % 5)}`;
    return {
      tags: `tcp,LocalAddr=10.255.0.143:2888,PeerAddr=${peer},Hostname=elf-43`,
      process: ',Process=cmd:java;pid:5283;fd:167',
      total: randomInt(random, 0, 3),
      state: 'TCP_ESTABLISHED',
    };
  });
  const seconds = Array.from({ length: 6 }, (_, second) => START + second).filter(() => random() < 0.9);
  const parts = seconds.flatMap((second) => {
    const tcp = sockets.flatMap((socket) => {
      if (random() < 0.03) socket.total = randomInt(random, 0, 9);
      if (random() < 0.02) socket.state = oneOf(random, STATES);
      if (random() < 0.03) socket.process = oneOf(random, ['', ',Process=cmd:nginx;pid:1;fd:2']);
      if (random() < 0.05) return [];
      const { tags, process, state, total } = socket;
      return [
        `${tags}${process} State="${state}" ${second}`,
        `${tags}${process} RecvQ=${randomInt(random, 0, 9)} ${second}`,
        `${tags}${process} RetransTotal=${total} ${second}`,
      ];
    });
    const net = `net,Hostname=elf-43 TcpRetransSegs=${random() < 0.7 ? 7 : 8} ${second}`;
    return random() < 0.5 ? [tcp, [net]] : [[net], tcp];
  });
  for (let swap = 0; swap < randomInt(random, 0, 2) && parts.length > 1; swap++) {
    const at = randomInt(random, 0, parts.length - 2);
    parts.splice(at, 2, parts[at + 1]!, parts[at]!);
  }
  const lines = parts.flat();
  for (const odd of oddLines) lines.splice(randomInt(random, 0, lines.length), 0, odd);
  return lines.join('\n') + '\n';
}

/**
 * Decodes the lines that may show a change, before (`all`) and after (`filtered`) `filterChanges`. That
 * filter always keeps the first `minLines` of each group of samples.
 */
async function decodeAllAndFiltered(
  text: string,
  minLines: number,
  isFiltered = true,
): Promise<{ all: LogRecord[]; filtered: LogRecord[] }> {
  const dialect = dialectOf(tcpmon, text.slice(0, 60_000));
  const source = sourceOf(Buffer.from(text));
  const timeIndex = await buildTimeIndex(source, dialect.headerFinder());
  return withBlocks({ source, dialect, timeIndex, signal: undefined }, async (blocks) => {
    const positions: HeaderPosition[] = [];
    for (let index = 0; index < timeIndex.count; index++) {
      const { starts } = await (isFiltered ? blocks.readChangedLines(index) : blocks.at(index));
      starts.forEach((_, header) => positions.push({ index, header, isFiltered }));
    }
    const all = await blocks.decode(positions);
    return { all, filtered: await blocks.decode(await blocks.filterChanges(positions, minLines)) };
  });
}

const significant = (records: readonly LogRecord[]): LogRecord[] => records.filter(({ detail }) => !detail);

it('every change is reported even though unchanged lines are skipped', async () => {
  const random = seeded(29);
  let [changes, keptShare] = [0, 0];
  for (let round = 0; round < 40; round++) {
    const text = volatileExport(random, []);
    const { all, filtered } = await decodeAllAndFiltered(text, 1 + (round % 4));
    assert.deepEqual(significant(filtered), significant(all), `round ${round}`);
    changes += significant(all).length;
    keptShare += filtered.length / all.length / 40;
    const lines = new Set(filtered.map(({ line }) => line));
    let before = '';
    for (const [line, lineText] of text.split('\n').entries()) {
      const part = `${lineText.slice(0, 3)}${lineText.slice(-10)}`;
      const begins = part !== before && lineText !== '';
      before = part;
      if (begins)
        assert.ok(
          lines.has(line),
          `round ${round}: line ${line} begins a group of samples, and must be kept`,
        );
    }
  }
  assert.ok(changes > 150, `${changes} changes`);
  assert.ok(keptShare < 0.6, `${Math.round(keptShare * 100)} % of the lines are left`);
});

/** Leaves out the sockets that share their addresses with another. */
const withOwnAddresses = (text: string): string =>
  text
    .split('\n')
    .filter((line) => !/PeerAddr=(?:\*|10\.255\.0\.\d):/.test(line))
    .join('\n');

it('unchanged lines are skipped on a quiet host too, whose blocks are read whole', async () => {
  const random = seeded(30);
  let skipped = 0;
  for (let round = 0; round < 30; round++) {
    const lines = volatileExport(random, []);
    const text = (round < 10 ? lines : withOwnAddresses(lines)).replaceAll(
      '\n',
      round % 2 === 0 ? '\n' : '\r\n',
    );
    const { all, filtered } = await decodeAllAndFiltered(text, 2, false);
    assert.deepEqual(significant(filtered), significant(all), `round ${round}`);
    skipped += all.length - filtered.length;
  }
  assert.ok(skipped > 3_000, `${skipped} lines were skipped`);
});

it('nothing is skipped if a line is irregular', async () => {
  const odd = [
    // The same socket after noise, with an escaped name, with an old field name, and on another host.
    `x tcp,LocalAddr=10.255.0.143:2888,PeerAddr=10.255.0.1:41169,Hostname=elf-43 RetransTotal=99 ${START + 2}`,
    `tcp,LocalAddr=10.255.0.143:2888,PeerAddr=\u00e910.255.0.1:41169,Hostname=elf-43 RetransTotal=99 ${START + 2}`,
    `net,Hostname=elf-43 TcpSegmentsRetransmitted=99 ${START + 2}`,
    `net,Hostname=elf-44 TcpRetransSegs=99 ${START + 2}`,
    `tcp,LocalAddr=10.255.0.143:2888,Hostname=elf-43,PeerAddr=1 RetransTotal=99 ${START + 2}`,
  ];
  const random = seeded(31);
  for (const line of odd) {
    for (let round = 0; round < 2; round++) {
      const { all, filtered } = await decodeAllAndFiltered(volatileExport(random, [line]), 1);
      assert.deepEqual(filtered, all, line);
    }
  }
});
