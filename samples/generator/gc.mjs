/** Generates each server's GC log: the times and durations of its pauses, and the text of the file. */
import { shanghaiTime } from './clock.mjs';
import { fileHeader, parallelHeap, serialHeap } from './gcLegacy.mjs';
import { g1Heap } from './gcUnified.mjs';
import { randomStream } from './random.mjs';
import { FIRST_DROPOUT, SECOND, SLOW_PINGS, HOUR_END, nodeOf } from './story.mjs';

const FLAGS =
  '-XX:+PrintGC -XX:+PrintGCDateStamps -XX:+PrintGCDetails -XX:+PrintGCTimeStamps ' +
  '-XX:+UseCompressedClassPointers -XX:+UseCompressedOops';
const ROTATION = '-XX:GCLogFileSize=10485760 -XX:NumberOfGCLogFiles=5 -XX:+UseGCLogFileRotation';

/** Returns the GC pauses that delay a ping. Each begins just after the ping's first log line. */
const pingPausesOf = (id) =>
  SLOW_PINGS.filter(({ node, pause }) => node === id && pause).map(({ ping, pause }) => ({
    at: ping + 2.6,
    ms: pause,
  }));

/** Returns random instants about `mean` ms apart, none of them within 9 s of one of `fixedPauses`. */
function randomInstants(random, from, mean, fixedPauses) {
  const instants = [];
  for (let at = from; at < HOUR_END; at += random.wait(mean, mean * 0.6)) {
    const moment = at + random.next();
    if (
      fixedPauses.every(
        (other) => moment < other.at - 9 * SECOND || moment > other.at + other.ms + 9 * SECOND,
      )
    ) {
      instants.push(moment);
    }
  }
  return instants;
}

/** Runs minor collections so that the old generation holds `target` KB after the last one. */
function fillOldGeneration(heap, instants, random, target, ms) {
  let left = instants.length;
  return instants.map((at) => {
    const share = (target - heap.usedInOld()) / left--;
    return heap.minor(at, ms(), Math.max(9, Math.round(left ? share * random.between(0.6, 1.4) : share)));
  });
}

/**
 * Generates the GC log of server 8. It retains memory, so its Full GCs get closer together and longer. The
 * last takes 12.87 s. `left` is the size of the old generation after a collection, in KB.
 */
function droppedFollower() {
  const node = nodeOf(8);
  const random = randomStream('gc of node 8');
  const heap = serialHeap({ node, old: 151377, metaspace: 16501 });
  const created = shanghaiTime('12:00:03.118');
  const plannedPauses = pingPausesOf(8).map((slow, index) => ({
    ...slow,
    left: [214212, 251371, 282944, 311082, 331557][index],
  }));
  const fullGc = { at: FIRST_DROPOUT.pauseStart, ms: FIRST_DROPOUT.pauseSeconds * SECOND, left: 98211 };
  const fixedPauses = [...plannedPauses, fullGc];
  const instants = randomInstants(random, created + 41 * SECOND, 58 * SECOND, fixedPauses);
  const shortPauseMs = () => random.around(11, 4.5);
  const collections = [];
  let from = 0;
  for (const planned of fixedPauses) {
    const until = instants.filter((at) => at > from && at < planned.at);
    const target = planned === fullGc ? 349566 : 349568 - random.integer(120, 2900);
    collections.push(...fillOldGeneration(heap, until, random, target, shortPauseMs));
    collections.push(
      planned === fullGc
        ? {
            ...heap.full(planned.at, planned.ms, planned.left, { user: 1.38, sys: 3.92 }),
            key: 'first.fullGc',
          }
        : heap.minorBecomesFull(planned.at, planned.ms, planned.left),
    );
    from = planned.at;
  }
  collections.push(
    ...fillOldGeneration(
      heap,
      instants.filter((at) => at > from),
      random,
      118402,
      shortPauseMs,
    ),
  );
  const memory = 'Memory: 4k page, physical 131751912k(2113748k free), swap 16777212k(9604480k free)';
  const flags = `-XX:InitialHeapSize=536870912 -XX:MaxHeapSize=536870912 ${ROTATION} ${FLAGS} -XX:+UseSerialGC`;
  const file = '/var/log/zookeeper/gc.log.0';
  return legacyLog(
    node,
    'gc.log.0.current',
    fileHeader({ node, created, file, memory, flags, rotated: true }),
    collections,
  );
}

/** Generates the GC log of server 9, the leader. It has the JVM flags of server 8, but a healthy heap. */
function leader() {
  const node = nodeOf(9);
  const random = randomStream('gc of node 9');
  const heap = serialHeap({ node, old: 93718, metaspace: 16388 });
  const created = shanghaiTime('12:00:03.402');
  const planned = { at: shanghaiTime('14:29:58.417'), ms: 207.9389 };
  const instants = randomInstants(random, created + 17 * SECOND, 71 * SECOND, [planned]);
  const shortPauseMs = () => random.around(8, 3);
  const collections = [
    ...fillOldGeneration(
      heap,
      instants.filter((at) => at < planned.at),
      random,
      349230,
      shortPauseMs,
    ),
    heap.minorBecomesFull(planned.at, planned.ms, 31655),
    ...fillOldGeneration(
      heap,
      instants.filter((at) => at > planned.at),
      random,
      52310,
      shortPauseMs,
    ),
  ];
  const memory = 'Memory: 4k page, physical 131751912k(58120544k free), swap 16777212k(16777212k free)';
  const flags = `-XX:InitialHeapSize=536870912 -XX:MaxHeapSize=536870912 ${ROTATION} ${FLAGS} -XX:+UseSerialGC`;
  const file = '/var/log/zookeeper/gc.log.0';
  return legacyLog(
    node,
    'gc.log.0.current',
    fileHeader({ node, created, file, memory, flags, rotated: true }),
    collections,
  );
}

/**
 * Generates the GC log of server 2 or 3, which use the parallel collector. Server 2 does not rotate its log.
 * `old` is the initial size of the old generation and `target` its size before the slow ping, in KB.
 */
function parallel(id, { name, startedAt, old, target, rotated }) {
  const node = nodeOf(id);
  const random = randomStream(`gc of node ${id}`);
  const heap = parallelHeap({ node, old, metaspace: id === 2 ? 16218 : 16501 });
  const fixedPauses = pingPausesOf(id);
  const instants = randomInstants(random, startedAt, 171 * SECOND, fixedPauses);
  const shortPauseMs = () => random.around(17, 6);
  const collections = [];
  let from = 0;
  for (const planned of fixedPauses) {
    collections.push(
      ...fillOldGeneration(
        heap,
        instants.filter((at) => at > from && at < planned.at),
        random,
        target,
        shortPauseMs,
      ),
    );
    collections.push(
      id === 3 ? heap.full(planned.at, planned.ms, 1128665) : heap.minor(planned.at, planned.ms, 18244),
    );
    from = planned.at;
  }
  collections.push(
    ...fillOldGeneration(
      heap,
      instants.filter((at) => at > from),
      random,
      heap.usedInOld() + 9120,
      shortPauseMs,
    ),
  );
  const memory = 'Memory: 4k page, physical 263856244k(81221544k free), swap 4194300k(4194300k free)';
  const flags = `-XX:InitialHeapSize=1680343040 -XX:MaxHeapSize=1680343040 ${rotated ? `${ROTATION} ` : ''}${FLAGS} -XX:+UseParallelGC`;
  const file = '/var/log/zookeeper/gc.log.0';
  return legacyLog(
    node,
    name,
    fileHeader({ node, created: startedAt - 31 * SECOND, file, memory, flags, rotated }),
    collections,
  );
}

/** Assembles a JDK 8 GC log. `marks` gives the line of each collection that has an event `key`. */
function legacyLog(node, name, headerLines, collections) {
  const lines = [...headerLines];
  const marks = [];
  const pauses = collections.map(({ start, ms, full, line, key }) => {
    lines.push(line);
    if (key) {
      marks.push({ key, instant: start, line: lines.length });
    }
    return {
      node: node.id,
      start,
      end: start + ms,
      ms,
      full,
      file: `${node.host}/${name}`,
      line: lines.length,
    };
  });
  return { node, name, text: `${lines.join('\n')}\n`, marks, pauses };
}

/** Generates the GC log of server 7 (JDK 11, unified logging). The file begins after the last rotation. */
function unifiedLog() {
  const node = nodeOf(7);
  const random = randomStream('gc of node 7');
  const heap = g1Heap({ node, firstId: 1184 });
  const cycleAt = { at: shanghaiTime('14:37:21.846'), ms: 9.413 };
  const mixed = [
    { at: cycleAt.at + 48210, ms: 5.204, kind: 'Prepare Mixed' },
    { at: cycleAt.at + 103870, ms: 7.118, kind: 'Mixed' },
  ];
  const young = randomInstants(random, shanghaiTime('13:52:40.307'), 66 * SECOND, [cycleAt, ...mixed]);
  const plannedPauses = [
    ...young.map((at) => ({ at, run: () => ({ pauses: [heap.young(at, random.around(5.2, 1.6))] }) })),
    { at: cycleAt.at, run: () => heap.cycle(cycleAt.at, cycleAt.ms) },
    ...mixed.map(({ at, ms, kind }) => ({ at, run: () => ({ pauses: [heap.mixed(at, ms, kind)] }) })),
  ];
  const events = plannedPauses.sort((a, b) => a.at - b.at).map(({ run }) => run());
  const lines = [];
  const pauses = [];
  const write = (pause) => {
    const { start, ms } = pause;
    pauses.push({
      node: 7,
      start,
      end: start + ms,
      ms,
      full: false,
      file: `${node.host}/gc.log`,
      line: lines.length + pause.summaryIndex + 1,
    });
    lines.push(...pause.lines);
  };
  for (const { pauses: eventPauses, steps = [] } of events) {
    eventPauses.forEach(write);
    steps.forEach((step) => (step.concurrentLine ? lines.push(step.concurrentLine) : write(step)));
  }
  return { node, name: 'gc.log', text: `${lines.join('\n')}\n`, marks: [], pauses };
}

/** Returns the GC log of every server. */
export function gcLogs() {
  return [
    parallel(2, {
      name: 'gc.log',
      startedAt: shanghaiTime('14:31:53.294', '2023-10-24'),
      old: 61230,
      target: 402118,
      rotated: false,
    }),
    parallel(3, {
      name: 'gc.log.0.current',
      startedAt: shanghaiTime('08:00:34.561'),
      old: 908112,
      target: 1228786,
      rotated: true,
    }),
    unifiedLog(),
    droppedFollower(),
    leader(),
  ];
}
