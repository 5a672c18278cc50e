import { blockAt, recordOnLine } from '../files/blockCache.ts';
import { findLogOrDataFile } from '../files/captures/dataFilesAround.ts';
import { lineAt } from '../files/slices/sliceText.ts';
import { type Instant, shift } from '../log/instant.ts';
import type { LogRecord } from '../log/record.ts';
import type { IncidentLine, LineLocation } from '../protocol/incidents.ts';
import { isSameLine } from '../protocol/lineLocation.ts';
import { blocksWhere } from '../reading/indexing/findBlocks.ts';
import type { TaskControl } from '../reading/yielder.ts';
import type { RolePeriod } from '../workspace/nodes/roles.ts';
import type { Cluster, Server } from './cluster.ts';
import { logsThatMayOverlap } from './pauses/logSilences.ts';
import { configLine } from './setup/settings.ts';

/** A log line that supports a finding, with a title that says what it shows. */
export interface Evidence extends LineLocation {
  readonly title: string;
  readonly role?: NonNullable<IncidentLine['role']>;
  readonly isRoleChange?: true;
  readonly isTimeMark?: true;
  /** How many similar lines it represents, itself included. */
  readonly count?: number;
  /** The text of a line that is not a record, and its time if it has one. */
  readonly quote?: Pick<IncidentLine, 'text' | 'node' | 'myid'> & { readonly instant?: Instant };
  /** For a quote with only a rounded age: that age, and about when it was. */
  readonly estimate?: { readonly age: string; readonly instant: number };
}

/** Creates evidence from a line, if there is one. */
export const asEvidence = (at: LineLocation | undefined, title: string, count = 1): Evidence | undefined =>
  at && { uri: at.uri, line: at.line, title, ...(count > 1 && { count }) };

/** Creates evidence from a line whose time matters, but not its text. */
export function asTimeMark(at: LineLocation | undefined, title: string): Evidence | undefined {
  const evidence = asEvidence(at, title);
  return evidence && { ...evidence, isTimeMark: true };
}

/** Gives evidence its part in a finding. It keeps a role that it already has. */
export const withRole = (role: Evidence['role'], evidence: Evidence | undefined): Evidence | undefined =>
  evidence && role ? { role, ...evidence } : evidence;

export const lineLocationOf = ({ uri, line }: LineLocation): LineLocation => ({ uri, line });

/** Keeps the first piece of evidence for each line, with the first role that the line was given. */
export const distinctLines = (evidence: readonly (Evidence | undefined)[]): Evidence[] =>
  evidence.flatMap((line, index) => {
    if (!line || evidence.findIndex((other) => isSameLine(line, other)) !== index) return [];
    return withRole(evidence.find((other) => other?.role && isSameLine(line, other))?.role, line) ?? [];
  });

/** Finds the line that begins a role. */
export async function lineOfRole(
  { location }: RolePeriod,
  { logs }: Cluster,
): Promise<LineLocation | undefined> {
  if (!location) return undefined;
  const { uri, line, byteOffset } = location;
  if (line !== undefined) return { uri, line };
  const log = logs.find((datedLog) => datedLog.log.uri === uri)?.log;
  return log && { uri, line: await lineAt(log, await log.timeIndex(), byteOffset) };
}

/** Finds the last record of a server within one timeout before an instant. */
export async function lastLineUpTo(at: Instant, server: Server): Promise<LineLocation | undefined> {
  const span = { from: shift(at, -server.timeoutMs), to: at };
  let last: (LineLocation & { readonly ageMs: number }) | undefined;
  for (const { log, clock } of logsThatMayOverlap(server.logs, span)) {
    try {
      const from = clock.toStamp(span.from);
      const to = clock.toStamp(at);
      const timeIndex = await log.timeIndex();
      const blocks = blocksWhere(timeIndex, (min, max) => min <= to && max >= from);
      for (const index of blocks.reverse()) {
        if (to - (timeIndex.max[index] ?? to) >= (last?.ageMs ?? Infinity)) continue;
        const { stamps, headerLines, firstLine } = (await blockAt(log, index)).block;
        for (let recordIndex = stamps.length - 1; recordIndex >= 0; recordIndex--) {
          const ageMs = to - (stamps[recordIndex] ?? NaN);
          if (ageMs >= 0 && ageMs <= to - from && ageMs < (last?.ageMs ?? Infinity))
            last = { uri: log.uri, line: firstLine + (headerLines[recordIndex] ?? 0), ageMs };
        }
      }
    } catch {
      // An unreadable log is reported elsewhere.
    }
  }
  return last;
}

/** Reads the lines of some evidence, in time order. Rejects with the signal's reason. */
export async function readEvidence(
  evidence: readonly (Evidence | undefined)[],
  cluster: Cluster,
  control: TaskControl,
): Promise<IncidentLine[]> {
  const distinct = distinctLines(evidence);
  const lines = (await Promise.all(distinct.map((line) => readLine(line, cluster, control))))
    .flatMap((line) => (line ? cluster.ensemble.addresses.withNames(line) : []))
    .sort((a, b) => a.instant - b.instant);
  const instant = lines.at(-1)?.instant ?? cluster.span?.from ?? 0;
  for (const { uri, line, title, quote, estimate } of distinct) {
    const setting = quote?.instant === undefined && (quote ?? configLine({ uri, line }, cluster));
    if (setting) lines.push({ uri, line, title, instant, ...estimate, undated: true, ...setting });
  }
  return lines.map((line) => {
    const { role, isRoleChange, isTimeMark } = distinct.find((other) => isSameLine(line, other)) ?? {};
    return {
      ...line,
      ...(role && { role }),
      ...(isRoleChange && { isRoleChange }),
      ...(isTimeMark && { isTimeMark }),
    };
  });
}

/** Reads one line of evidence. Undefined if it cannot be read any more. */
async function readLine(
  { uri, line, title, count, quote }: Evidence,
  { logs, ensemble }: Cluster,
  control: TaskControl,
): Promise<IncidentLine | undefined> {
  if (quote)
    return quote.instant === undefined
      ? undefined
      : {
          uri,
          line,
          title,
          ...quote,
          instant: quote.instant,
          ...(count !== undefined && count > 1 && { count }),
        };
  const evidenceLog = findLogOrDataFile(logs, uri);
  if (!evidenceLog) return undefined;
  const node = ensemble.memberOf(uri)?.node;
  const { log, clock } = evidenceLog;
  try {
    await log.timeIndex(control);
    const record = await recordOnLine(log, line);
    if (!record || !Number.isFinite(record.stamp)) return undefined;
    return {
      uri,
      line,
      instant: clock.toInstant(record.stamp),
      ...(node && { node: node.name }),
      ...(node?.myid === undefined ? {} : { myid: node.myid }),
      ...(record.level === undefined ? {} : { level: record.level }),
      title,
      text: textOfRecord(record),
      ...(count !== undefined && { count }),
    };
  } catch {
    control.signal?.throwIfAborted();
    return undefined;
  }
}

const MAX_TEXT = 300;

/**
 * Returns a record's message followed by its exception, or by the root cause if the exception only wraps it.
 */
export function textOfRecord({ message, fields, causes }: LogRecord): string {
  const exception = fields['exception']?.toString();
  const root = causes?.at(-1);
  const parts = root === undefined || exception?.includes(root) ? [exception] : [`… Caused by: ${root}`];
  return [message.trim(), ...parts].filter(Boolean).join(' ').slice(0, MAX_TEXT);
}
