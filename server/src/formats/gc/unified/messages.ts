import { t } from '#translate';
import type { GcEvent, GcEventKind, CpuTimes, HeapChange } from '../gcEvent.ts';
import { DECIMAL, parseDecimal, parseKilobytes, lastHeapChange, SIZE } from '../quantities.ts';

/** A message of the unified log, without its decorators. */
export interface GcMessage {
  readonly gcEvent: GcEvent;
  /**
   * Links the line at the start of a pause to its summary. It joins the GC id, ZGC's generation (`y`, `Y` or
   * `O`) and the name.
   */
  readonly key: string;
  /** Whether the message announces the start of a pause. Its timestamp is then the exact start. */
  readonly isAnnouncement: boolean;
  /** The CPU times of the GC with this id, which are printed on their own line. */
  readonly cpu?: CpuTimes;
  /** The length of the id `GC(5)`, or 0 if there is none. */
  readonly idLength: number;
}

const ID = /^GC\((?<id>\d{1,15})\) (?:(?<part>[yYO]): )?/;
/** The duration that ends a summary. CHANGE matches the heap change that may precede it. */
const DURATION = new RegExp(`^(?<amount>${DECIMAL})(?<unit>ms|s)$`);
const CHANGE = new RegExp(String.raw`^${SIZE}(?:\(\d+%\))?->${SIZE}\(\d{0,20}(?:[.,]\d{1,20})?[BKMGT%]+\)$`);
/** The cycles of ZGC: `Minor Collection (Allocation Rate)`. Only generational ZGC prints a duration. */
const CYCLE =
  /^(?<name>(?:Garbage|Minor|Major) Collection|(?:Young|Old) Generation)(?: \((?<cause>(?:[^()]|\(\)){1,100})\))?(?= |$)/;
/** The heap use of a ZGC cycle, with percentages. */
const HEAP_PERCENTAGES = new RegExp(
  String.raw`(?<!\d)(?<before>${SIZE})\(\d{1,3}%\)->(?<after>${SIZE})\(\d{1,3}%\)`,
);
/** G1's pause types since JDK 11. They follow `Pause Young` and are not causes. */
const YOUNG_KIND = /^(?:Normal|Concurrent Start|Prepare Mixed|Mixed)$/;
/** Shenandoah and ZGC print in parentheses what a pause did, not its cause. */
const PAUSE_WITHOUT_CAUSE = /^Pause (?:Init |Final|Degenerated|Mark|Relocate)/;
/** Important messages that are not GCs: exhausted memory, or an abandoned concurrent cycle. */
export const TROUBLE_WORDS =
  'To-space exhausted|Out Of Memory|Failed to allocate |Cancelling |Concurrent Mark Abort|Concurrent .{0,60}(?:cancelled|aborted)|Relocation failed|Evacuation Failure';
const TROUBLE = new RegExp(`^(?:${TROUBLE_WORDS})`, 'i');
/** Matches a ZGC stall, in which one thread waits for memory or for an object to be moved. */
const STALLED = new RegExp(
  String.raw`^(?<name>(?:Allocation|Relocation) Stall) \(.{0,200}\) (?<ms>${DECIMAL})ms$`,
);
const CPU = new RegExp(`^User=(${DECIMAL})s Sys=(${DECIMAL})s Real=(${DECIMAL})s$`);
const STOPPED = new RegExp(
  String.raw`^Total time for which application threads were stopped: (${DECIMAL}) seconds(?:, Stopping threads took: (${DECIMAL}) seconds)?`,
);
const SAFEPOINT = /^Safepoint "(?<name>[^"]{1,200})", /;
const REACHING = /Reaching safepoint: (\d{1,20}) ns, /;
const TOTAL = /Total: (\d{1,20}) ns/;
const PARENTHESIS = /\s{0,9}\(((?:[^()]|\(\)){0,200})\)/g;

/** Parses one message. `tags` are those of its line, or undefined if the file prints none. */
export function messageOf(line: string, tags: string | undefined): GcMessage {
  const id = ID.exec(line);
  const idLength = id?.[0].length ?? 0;
  const text = line.slice(idLength).trimEnd();
  const gcId = id?.groups?.['id'];
  const part = id?.groups?.['part'] ?? '';
  const cpu = cpuIn(text);
  const parsed = parseEvent(text, tags, idLength > 0);
  const gcEvent = gcId === undefined ? parsed : { ...parsed, gcId: Number(gcId) };
  return {
    gcEvent,
    key: `${gcId ?? ''}${part}${gcEvent.name}`,
    isAnnouncement: gcEvent.kind === 'other' && text.startsWith('Pause '),
    ...(cpu && { cpu }),
    idLength,
  };
}

function parseEvent(text: string, tags: string | undefined, hasId: boolean): GcEvent {
  // Most lines are details, so the expensive patterns run only on lines with a matching start.
  if (!hasId) {
    const stopped = stopIn(text);
    if (stopped) return stopped;
  } else if (text.startsWith('Pause ')) {
    const event = pauseFrom(text);
    // A summary that is cut short has no duration either.
    const beginsPause = event.kind === 'other' && (tags?.includes('start') ?? !/ \d/.test(text));
    return beginsPause ? { ...event, beginsPause } : event;
  } else if (text.startsWith('Concurrent ')) {
    const { name, durationMs } = splitDuration(text);
    if (durationMs !== undefined && !name.includes(':')) {
      return createEvent('concurrent', name, {
        text,
        durationMs,
        isDetail: tags !== undefined && tags.trim() !== 'gc',
      });
    }
  } else if (text.includes('->')) {
    const { name, cause } = CYCLE.exec(text)?.groups ?? {};
    if (name !== undefined) {
      const { durationMs } = splitDuration(text);
      return createEvent('concurrent', name, { text, durationMs, cause });
    }
  }
  const stalled = text.includes(' Stall (') ? STALLED.exec(text)?.groups : undefined;
  if (stalled) {
    const { name = '', ms = '' } = stalled;
    return createEvent('other', name, {
      text,
      durationMs: parseDecimal(ms),
      isDetail: name.startsWith('Relocation'),
    });
  }
  const isTrouble = TROUBLE.test(text);
  return createEvent('other', text, { text, isDetail: !isTrouble });
}

/**
 * Splits `Concurrent Mark 12.345ms` into name and milliseconds. Without a duration, the whole text is the
 * name.
 */
function splitDuration(text: string): { name: string; durationMs: number | undefined } {
  const [before, last] = lastWord(text);
  const { amount, unit } = DURATION.exec(last)?.groups ?? {};
  if (before === '' || amount === undefined) return { name: text, durationMs: undefined };
  const [name, change] = lastWord(before);
  return {
    name: name !== '' && CHANGE.test(change) ? name : before,
    durationMs: parseDecimal(amount) * (unit === 's' ? 1000 : 1),
  };
}

/** Splits off the last word of `text`, which must not end in a space. */
function lastWord(text: string): [before: string, word: string] {
  const blank = text.lastIndexOf(' ');
  return [text.slice(0, Math.max(0, blank)).trimEnd(), text.slice(blank + 1)];
}

/** Parses a pause's announcement, or its summary if it has a duration. */
function pauseFrom(text: string): GcEvent {
  const { name: printedName, durationMs } = splitDuration(text);
  const parentheses = [...printedName.matchAll(PARENTHESIS)].map(([, inside = '']) => inside);
  let name = printedName.replace(PARENTHESIS, '').trim();
  let cause: string | undefined;
  const remarks: string[] = [];
  for (const inside of parentheses) {
    if (YOUNG_KIND.test(inside)) {
      name += ` (${inside})`;
      if (inside !== 'Normal' && inside !== 'Mixed') remarks.push(inside.toLowerCase());
    } else if (/^Evacuation Failure/.test(inside)) remarks.push('evacuation failure');
    else if (PAUSE_WITHOUT_CAUSE.test(printedName)) name += ` (${inside})`;
    else cause ??= inside;
  }
  const isFull = name.startsWith('Pause Full');
  return createEvent(durationMs === undefined ? 'other' : 'pause', name, {
    text,
    durationMs,
    cause,
    remarks,
    isFull,
  });
}

interface MessageDetails {
  readonly text: string;
  readonly durationMs?: number | undefined;
  readonly cause?: string | undefined;
  readonly remarks?: readonly string[];
  readonly isFull?: boolean;
  /** Defaults to true for the kind `other`. */
  readonly isDetail?: boolean;
}

function createEvent(kind: GcEventKind, name: string, parts: MessageDetails): GcEvent {
  const { text, durationMs, cause, isFull = false } = parts;
  const heap = lastHeapChange(text) ?? heapChangeWithPercentages(text);
  return {
    kind,
    name,
    title: titleOf(name),
    ...(cause !== undefined && { cause }),
    remarks: parts.remarks ?? [],
    isFull,
    ...(isFull && { collectsWholeHeap: true }),
    ...(durationMs !== undefined && { durationMs: Math.round(durationMs * 1e6) / 1e6 }),
    ...(heap && { heap }),
    generations: [],
    timestampMarks: 'end',
    isDetail: parts.isDetail ?? kind === 'other',
  };
}

/** Parses `68M(71%)->18M(19%)`, which does not give the heap's capacity. */
function heapChangeWithPercentages(text: string): HeapChange | undefined {
  const { before, after } = HEAP_PERCENTAGES.exec(text)?.groups ?? {};
  if (before === undefined || after === undefined) return undefined;
  return { beforeKb: parseKilobytes(before), afterKb: parseKilobytes(after) };
}

/**
 * Returns `Full GC` for `Pause Full`, and `Young GC` for `Pause Young (Normal)`. Other events keep their
 * name.
 */
function titleOf(name: string): string {
  if (name.startsWith('Pause Degenerated GC')) return name.slice('Pause '.length);
  const [, kind, extra] = /^Pause (Young|Mixed|Full)(?: \((.*)\))?$/.exec(name) ?? [];
  if (kind === undefined) return name;
  return extra === 'Mixed' ? 'Mixed GC' : `${kind} GC`;
}

function stopIn(text: string): GcEvent | undefined {
  if (!text.startsWith('Safepoint "') && !text.startsWith('Total time')) return undefined;
  const cause = SAFEPOINT.exec(text)?.groups?.['name'];
  if (cause !== undefined) {
    const [reaching, reachNs] = REACHING.exec(text) ?? [];
    const totalNs = reaching && TOTAL.exec(text.slice(text.indexOf(reaching) + reaching.length))?.[1];
    if (totalNs === undefined) return undefined;
    return { ...createStop(Number(totalNs) / 1e6, Number(reachNs) / 1e6), cause };
  }
  const [, total, reach] = STOPPED.exec(text) ?? [];
  if (total === undefined) return undefined;
  return createStop(parseDecimal(total) * 1000, reach === undefined ? undefined : parseDecimal(reach) * 1000);
}

function createStop(totalMs: number, timeToSafepointMs: number | undefined): GcEvent {
  const round = (ms: number): number => Math.round(ms * 1e6) / 1e6;
  return {
    kind: 'stop',
    name: 'Stop',
    title: t('All threads stopped'),
    remarks: [],
    isFull: false,
    durationMs: round(totalMs),
    ...(timeToSafepointMs !== undefined && { timeToSafepointMs: round(timeToSafepointMs) }),
    generations: [],
    timestampMarks: 'end',
    isDetail: false,
  };
}

function cpuIn(text: string): CpuTimes | undefined {
  if (!text.startsWith('User=')) return undefined;
  const [, user, sys, real] = CPU.exec(text) ?? [];
  if (user === undefined || sys === undefined || real === undefined) return undefined;
  return { userS: parseDecimal(user), sysS: parseDecimal(sys), realS: parseDecimal(real) };
}
