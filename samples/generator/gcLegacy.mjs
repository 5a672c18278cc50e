/**
 * GC logs of JDK 8: `-XX:+PrintGCDetails -XX:+PrintGCDateStamps -XX:+PrintGCTimeStamps`. A collection's
 * timestamp is its start.
 */
import { gcTimestamp, headerTimestamp } from './clock.mjs';
import { randomStream } from './random.mjs';
import { SECOND } from './story.mjs';

const BANNER =
  'Java HotSpot(TM) 64-Bit Server VM (25.131-b11) for linux-amd64 JRE (1.8.0_131-b11), ' +
  'built on Mar 15 2017 01:23:40 by "java_re" with gcc 4.3.0 20080428 (Red Hat 4.3.0-8)';

/** Returns the header that the JVM prints in each log file that it opens. */
export function fileHeader({ node, created, file, memory, flags, rotated }) {
  const byName = (flag) => flag.replace(/^-XX:[+-]?/, '');
  const sorted = flags.split(' ').sort((a, b) => (byName(a) < byName(b) ? -1 : 1));
  const lines = [BANNER, memory, `CommandLine flags: ${sorted.join(' ')} `];
  return rotated ? [`${headerTimestamp(created, node.zone)} GC log file created ${file}`, ...lines] : lines;
}

const secs = (milliseconds) => (milliseconds / SECOND).toFixed(7);

/** Formats ` [Times: user=… sys=…, real=… secs] ` as HotSpot does: in hundredths, with a trailing space. */
function times({ user, sys, ms }) {
  const two = (seconds) => seconds.toFixed(2);
  return ` [Times: user=${two(user)} sys=${two(sys)}, real=${two(ms / SECOND)} secs] `;
}

const sizeChange = (before, after, capacity) => `${before}K->${after}K(${capacity}K)`;

/** Formats the timestamp and uptime that precede a bracket such as `[GC` or `[DefNew`. */
const prefix = (node, at) =>
  `${gcTimestamp(at, node.zone)}: ${((Math.floor(at) - node.jvmStart) / SECOND).toFixed(3)}: `;

/**
 * Simulates the heap of a server with the serial collector.
 *
 * @param {{node: object, old: number}} start `old` is the old generation's initial usage, in KB
 */
export function serialHeap({ node, old, metaspace }) {
  const random = randomStream(`serial heap ${node.id}`);
  const young = 157376;
  const eden = 139904;
  const oldCapacity = 349568;
  const heap = young + oldCapacity;
  let survivors = random.integer(4300, 6100);
  let oldUsed = old;

  return {
    usedInOld: () => oldUsed,
    /** A young collection that promotes `promoted` KB. */
    minor(at, ms, promoted) {
      const [before, total] = [eden + survivors, eden + survivors + oldUsed];
      survivors = random.integer(4200, 7900);
      oldUsed += promoted;
      const inner = `[DefNew: ${sizeChange(before, survivors, young)}, ${secs(ms * 0.981)} secs]`;
      const cpu = { user: (ms / SECOND) * random.between(0.8, 1.1), sys: random.happens(0.1) ? 0.01 : 0, ms };
      const body = `${inner} ${sizeChange(total, survivors + oldUsed, heap)}, ${secs(ms)} secs]${times(cpu)}`;
      return {
        start: at,
        ms,
        full: false,
        line: `${prefix(node, at)}[GC (Allocation Failure) ${prefix(node, at)}${body}`,
      };
    },
    /** A young collection that finds no room in the old generation, and collects that too. */
    minorBecomesFull(at, ms, remainingKb) {
      const [before, total, oldBefore] = [eden + survivors, eden + survivors + oldUsed, oldUsed];
      const youngMs = ms * random.between(0.04, 0.06);
      const oldAt = at + youngMs + 0.6;
      survivors = 0;
      oldUsed = remainingKb;
      const inner =
        `[DefNew: ${sizeChange(before, random.integer(7000, 9000), young)}, ${secs(youngMs)} secs]` +
        `${prefix(node, oldAt)}[Tenured: ${sizeChange(oldBefore, oldUsed, oldCapacity)}, ${secs(ms - youngMs - 0.9)} secs]`;
      const meta = `[Metaspace: ${sizeChange(metaspace, metaspace, 1064960)}]`;
      const cpu = {
        user: (ms / SECOND) * random.between(0.5, 0.7),
        sys: (ms / SECOND) * random.between(0.1, 0.3),
        ms,
      };
      const body = `${inner} ${sizeChange(total, oldUsed, heap)}, ${meta}, ${secs(ms)} secs]${times(cpu)}`;
      return {
        start: at,
        ms,
        full: true,
        line: `${prefix(node, at)}[GC (Allocation Failure) ${prefix(node, at)}${body}`,
      };
    },
    /** A collection that is logged as a Full GC. */
    full(at, ms, remainingKb, { user, sys }) {
      const [total, oldBefore] = [eden + survivors + oldUsed, oldUsed];
      survivors = 0;
      oldUsed = remainingKb;
      const inner = `[Tenured: ${sizeChange(oldBefore, oldUsed, oldCapacity)}, ${secs(ms - 0.1145)} secs]`;
      const meta = `[Metaspace: ${sizeChange(metaspace, metaspace, 1064960)}]`;
      const body = `${inner} ${sizeChange(total, oldUsed, heap)}, ${meta}, ${secs(ms)} secs]${times({ user, sys, ms })}`;
      return {
        start: at,
        ms,
        full: true,
        line: `${prefix(node, at)}[Full GC (Allocation Failure) ${prefix(node, at)}${body}`,
      };
    },
  };
}

/** Simulates the heap of a server with the parallel collector, which logs no duration per generation. */
export function parallelHeap({ node, old, metaspace }) {
  const random = randomStream(`parallel heap ${node.id}`);
  const young = 412160;
  const eden = 398336;
  const oldCapacity = 1228800;
  const heap = young + oldCapacity;
  let survivors = random.integer(5200, 9100);
  let oldUsed = old;

  return {
    usedInOld: () => oldUsed,
    minor(at, ms, promoted) {
      // After a Full GC, the survivors are still in eden, so they do not add to its size.
      const before = Math.min(eden + survivors, young - 3072);
      const total = before + oldUsed;
      survivors = random.integer(4800, 12400);
      oldUsed += promoted;
      const cpu = {
        user: (ms / SECOND) * random.between(4.1, 4.8),
        sys: (ms / SECOND) * random.between(0, 0.6),
        ms,
      };
      const body =
        `[PSYoungGen: ${sizeChange(before, survivors, young)}] ${sizeChange(total, survivors + oldUsed, heap)}, ` +
        `${secs(ms)} secs]${times(cpu)}`;
      return { start: at, ms, full: false, line: `${prefix(node, at)}[GC (Allocation Failure) ${body}` };
    },
    full(at, ms, remainingKb) {
      const [before, total, oldBefore] = [232448 + survivors, 232448 + survivors + oldUsed, oldUsed];
      survivors = random.integer(140000, 150000);
      oldUsed = remainingKb;
      const cpu = { user: (ms / SECOND) * 3.23, sys: (ms / SECOND) * 0.25, ms };
      const body =
        `[PSYoungGen: ${sizeChange(before, survivors, young)}] [ParOldGen: ${sizeChange(oldBefore, oldUsed, oldCapacity)}] ` +
        `${sizeChange(total, survivors + oldUsed, heap)}, [Metaspace: ${sizeChange(metaspace, metaspace, 1064960)}], ` +
        `${secs(ms)} secs]${times(cpu)}`;
      return { start: at, ms, full: true, line: `${prefix(node, at)}[Full GC (Ergonomics) ${body}` };
    },
  };
}
