import { t } from '#translate';
import type { Stamp } from '../../log/instant.ts';
import type { Explanation, ExplanationRow } from '../../log/token.ts';
import { formatGcTime } from '../../log/gcTime.ts';
import { lookUp } from '../lookUp.ts';
import { causeMeaning } from './causes.ts';
import {
  CLASS_DATA,
  type GcEvent,
  type CpuTimes,
  type Generation,
  type HeapChange,
  OLD_GENERATION,
} from './gcEvent.ts';
import { phaseMeaning } from './phases.ts';
import { formatChange, formatKilobytes } from './quantities.ts';
import { eventSpan } from './records.ts';
import { safepointMeaning } from './safepoints.ts';

const STALL = /^(?:Allocation|Relocation) Stall$/;

/** Explains a GC, a concurrent phase or a safepoint. `stamp` is its printed timestamp. */
export function explainGcEvent(event: GcEvent, stamp: Stamp): Explanation {
  const eventPeriod = eventSpan(event, stamp);
  const phase = phaseMeaning(event.name);
  const notes = [
    ...(phase === undefined ? [] : [phase]),
    ...(STALL.test(event.name)
      ? [t('Only the allocating thread was blocked. Other threads kept running.')]
      : []),
    ...cpuNotes(event.cpu),
    ...troubleNotes(event),
  ];
  return {
    title: titleOf(event),
    rows: rowsOf(event),
    ...(notes.length > 0 && { notes }),
    ...(eventPeriod && { eventPeriod }),
    ...(event.kind === 'pause' && event.durationMs !== undefined && { pauseMs: event.durationMs }),
  };
}

/** Builds a hover's title: `Full GC (Ergonomics): 1.188 s stop-the-world pause`. */
function titleOf(event: GcEvent): string {
  const name = event.cause === undefined ? event.title : `${event.title} (${event.cause})`;
  const duration = event.durationMs === undefined ? '' : formatGcTime(event.durationMs);
  if (event.kind === 'concurrent')
    return duration === ''
      ? t('{0}: concurrent, not a pause', name)
      : t('{0}: {1}, concurrent, not a pause', name, duration);
  if (event.kind === 'pause') return t('{0}: {1} stop-the-world pause', name, duration);
  return duration === '' ? name : t('{0}: {1}', name, duration);
}

function rowsOf(event: GcEvent): ExplanationRow[] {
  const rows: ExplanationRow[] = [];
  const { cause, heap, cpu } = event;
  if (event.timeToSafepointMs !== undefined)
    rows.push([t('Time to safepoint'), formatGcTime(event.timeToSafepointMs)]);
  // The title names the cause already.
  const isStop = event.kind === 'stop';
  const meaning = cause === undefined ? undefined : (isStop ? safepointMeaning : causeMeaning)(cause);
  if (meaning !== undefined) rows.push([isStop ? t('Operation') : t('Cause'), meaning]);
  if (event.remarks.length > 0) rows.push([t('Remarks'), event.remarks.join(t(', '))]);
  if (heap) rows.push([t('Heap'), formatChangeAndFreed(heap)]);
  for (const generation of event.generations) {
    if (OLD_GENERATION.test(generation.name)) rows.push([t('Old generation'), formatChange(generation)]);
  }
  if (cpu) rows.push([t('CPU'), formatCpu(cpu)]);
  return rows;
}

/** Formats a heap change: `1427 MB → 1344 MB of 1603 MB, 83 MB freed`. */
function formatChangeAndFreed(change: HeapChange): string {
  const freedKb = change.beforeKb - change.afterKb;
  return freedKb > 0
    ? t('{0}, {1} freed', formatChange(change), formatKilobytes(freedKb))
    : t('{0}, nothing freed', formatChange(change));
}

/** Descriptions of the heap spaces whose names do not say what they hold. */
export const HEAP_SPACES: Readonly<Record<string, string>> = {
  Eden: 'space for new objects',
  From: 'survivor space',
  Class: 'class metadata',
  NonClass: 'class metadata',
  Old: 'old generation',
};

function describeGeneration(name: string): string {
  if (OLD_GENERATION.test(name)) return 'old generation';
  if (CLASS_DATA.test(name)) return 'class metadata';
  return lookUp(HEAP_SPACES, name) ?? 'young generation';
}

/** Explains a bracket such as `[DefNew: 144922K->4957K(157376K), 0.0059715 secs]`. */
export function explainGeneration(generation: Generation): Explanation {
  const { name, durationMs } = generation;
  const description = describeGeneration(name);
  const rows: ExplanationRow[] = [[t('Memory'), formatChangeAndFreed(generation)]];
  if (durationMs !== undefined)
    rows.push([t('Duration'), t('{0} (part of the pause)', formatGcTime(durationMs))]);
  return { title: t('{0}: {1}', name, t(description)), rows };
}

/** Explains `[Times: user=0.14 sys=0.06, real=0.21 secs]`. */
export function explainCpu(cpu: CpuTimes): Explanation {
  const notes = cpuNotes(cpu);
  return {
    title: t('CPU time of this GC'),
    rows: [
      [t('User'), t('{0} s in user mode, summed over all GC threads', cpu.userS.toFixed(2))],
      [t('System'), t('{0} s in the kernel', cpu.sysS.toFixed(2))],
      [t('Real'), t('{0} s of wall-clock time', cpu.realS.toFixed(2))],
    ],
    ...(notes.length > 0 && { notes }),
  };
}

const formatCpu = (cpu: CpuTimes): string =>
  t(
    '{0} s used (user {1}, system {2}) in {3} s',
    (cpu.userS + cpu.sysS).toFixed(2),
    cpu.userS.toFixed(2),
    cpu.sysS.toFixed(2),
    cpu.realS.toFixed(2),
  );

/** Draws conclusions about the host from the CPU times. Below 0.1 s they are too coarse for that. */
function cpuNotes(cpu: CpuTimes | undefined): string[] {
  if (!cpu || cpu.realS < 0.1) return [];
  const { userS, sysS, realS } = cpu;
  const notes: string[] = [];
  if (realS > 2 * (userS + sysS)) {
    notes.push(
      t(
        'Real time far exceeds CPU time. The host was probably short of CPU, swapping or waiting for disk I/O.',
      ),
    );
  }
  if (sysS > userS) {
    notes.push(t('System time exceeds user time. Check for swapping and transparent huge pages.'));
  }
  return notes;
}

function troubleNotes(event: GcEvent): string[] {
  const notes: string[] = [];
  if (event.remarks.includes('promotion failed')) {
    notes.push(t('Promotion failed: the old generation had no room for the surviving objects.'));
  }
  if (event.remarks.some((remark) => remark.startsWith('concurrent mode'))) {
    notes.push(
      t(
        'The concurrent CMS cycle did not finish, so the old generation was collected in a stop-the-world pause.',
      ),
    );
  }
  if (event.remarks.some((remark) => remark.startsWith('to-space'))) {
    notes.push(t('G1 ran out of free regions for surviving objects. A full GC may follow.'));
  }
  return notes;
}

/** Explains an uptime: `2 d 02:20:51.642`. `at` is given if the log's timestamps are uptimes too. */
export function explainUptime(ms: number, at?: Stamp): Explanation {
  const days = Math.floor(ms / 86_400_000);
  const timeText = new Date(ms % 86_400_000).toISOString().slice(11, 23);
  return {
    title: t('JVM uptime {0}', `${days > 0 ? `${days} d ` : ''}${timeText}`),
    rows: [],
    ...(at !== undefined && { at }),
  };
}

/** Explains `GC(5)` and `#5: `. */
export const explainId = (id: number): Explanation => ({
  title: t('GC ID {0}', id),
  rows: [],
  notes: [t('Lines with the same ID belong to one GC. A concurrent cycle can interleave with other GCs.')],
});
