import { t } from '#translate';
import { eachRecordOfLog } from '../files/eachRecordOfLog.ts';
import type { LogFile } from '../files/logFile.ts';
import { fileOf } from '../files/partAt.ts';
import type { LogRecord } from '../log/record.ts';
import { zoneLabel } from '../protocol/zoneTexts.ts';
import { chunksOf } from '../reading/records/eachRecord.ts';
import { incompleteLines } from '../workspace/partlyRead.ts';
import { type Arguments, UsageError } from './arguments.ts';
import { displayPath, warn } from './display.ts';
import { isPipe } from './expandPaths.ts';
import { logsWithClocks, openPaths, withNamedOtherPrograms } from './openPaths.ts';
import { OutputBuffer, type Print } from './outputBuffer.ts';
import { createRecordSerialiser } from './recordJson.ts';
import { RECORD_SCHEMA } from './recordSchema.ts';
import { type LogInput, openStream, STDIN_PATH } from './stream.ts';

/**
 * `log-lens records FILE…`: prints each record as one line of JSON. `--schema` prints their schema instead.
 */
export async function records(args: Arguments, print: Print): Promise<number> {
  if (args.schema) {
    if (args.paths.length > 0) throw new UsageError('records: --schema takes no files');
    await print(`${JSON.stringify(RECORD_SCHEMA, null, 2)}\n`);
    return 0;
  }
  if (args.paths.length === 0) throw new UsageError('records: specify a log file, or - for standard input');
  const streams = args.paths.filter((path) => path === STDIN_PATH || isPipe(path));
  const files = args.paths.filter((path) => !streams.includes(path));
  const offsets = args.settings.offsets.filter(({ pattern }) => pattern !== STDIN_PATH);
  const zones = args.settings.zones.filter(({ pattern }) => !streams.includes(pattern));
  let count = 0;
  for (const path of new Set(streams)) count += await printAll(await openStream(path, args), print);
  const opened = withNamedOtherPrograms(await openPaths(files, { ...args.settings, offsets, zones }), files);
  const { unusable } = opened;
  for (const { uri, reason } of unusable) warn(t('{0}: {1}', displayPath(uri), reason));
  if (opened.logs.length + unusable.length === 0)
    for (const { uri, reason, partly } of opened.unread)
      warn(t(partly ? '{0}: {1}' : '{0}: not read: {1}', displayPath(uri), reason));
  const datedLogs = await logsWithClocks(opened);
  const byFile = Map.groupBy(datedLogs, ({ log }) => fileOf(log.uri));
  const warnings = new Set<string>();
  for (const { log, clock } of datedLogs) {
    for (const text of clock.ambiguities ?? []) warn(t('{0}: {1}', displayPath(log.uri), text));
    if (clock.zone.assumed && log.dialect.timeBase === 'local') {
      const warning = t(
        '{0}: time zone {1} {2}',
        displayPath(log.uri),
        zoneLabel(clock.zone.name),
        clock.zone.reason,
      );
      if (!warnings.has(warning)) warn(warning);
      warnings.add(warning);
    }
    if (clock.zone.plusMinusMs !== undefined) warn(t('{0}: {1}', displayPath(log.uri), clock.zone.reason));
    if (clock.undated !== undefined)
      warn(t('{0}: the log has only JVM uptimes, and {1}', displayPath(log.uri), clock.undated));
    for (const note of (await log.decoded?.notes()) ?? []) warn(t('{0}: {1}', displayPath(log.uri), note));
    // Logs that share a file are printed together, when the first of them is reached.
    const inFile = byFile.get(fileOf(log.uri)) ?? [];
    if (inFile[0]?.log !== log) continue;
    const file = displayPath(log.uri);
    const sources = inFile.map((entry) => ({ file, log: entry.log, clock: entry.clock, node: entry.node }));
    count += await withInputs(sources, (inputs) => printAll(inputs, print));
  }
  for (const line of incompleteLines(opened.snapshot)) warn(line);
  if (unusable.length > 0) return 2;
  return count > 0 ? 0 : 1;
}

/** Keeps the logs of one file open for `use`. Each may have its own view of the file. */
function withInputs(
  [source, ...more]: readonly (LogInput['source'] & { readonly log: LogFile })[],
  use: (inputs: readonly LogInput[]) => Promise<number>,
): Promise<number> {
  if (!source) return use([]);
  return source.log.read((bytes) =>
    withInputs(more, (inputs) => use([{ source, chunks: chunksOf(bytes) }, ...inputs])),
  );
}

/**
 * Prints the records of one file's logs in file order, and returns their number. Stops when standard output
 * is closed.
 */
async function printAll(inputs: readonly LogInput[], print: Print): Promise<number> {
  const output = new OutputBuffer(print);
  let count = 0;
  for await (const lines of inFileOrder(inputs)) {
    for (const line of lines) {
      count++;
      if (output.add(line) && !(await output.print())) return count;
    }
  }
  await output.print();
  return count;
}

/** Yields the records of several logs as batches of JSON lines, in file order. */
async function* inFileOrder(inputs: readonly LogInput[]): AsyncGenerator<Iterable<string>> {
  const logs = inputs.map(({ source, chunks }) => ({
    json: createRecordSerialiser(source),
    batches: eachRecordOfLog(chunks, source.log),
    records: [] as readonly LogRecord[],
    index: 0,
    isDone: false,
  }));
  const [only, ...others] = logs;
  if (only && others.length === 0) {
    for await (const batch of only.batches) yield linesOf(batch, only.json);
    return;
  }
  for (;;) {
    for (const log of logs) {
      while (!log.isDone && log.index === log.records.length) {
        const next = await log.batches.next();
        log.isDone = next.done === true;
        log.records = next.done ? [] : next.value;
        log.index = 0;
      }
    }
    const remaining = logs.filter((log) => log.index < log.records.length);
    const lineOf = (log: (typeof logs)[number]): number => log.records[log.index]?.line ?? Infinity;
    const [first] = remaining.sort((a, b) => lineOf(a) - lineOf(b));
    if (!first) return;
    const nextOtherLine = Math.min(...remaining.filter((log) => log !== first).map(lineOf));
    const from = first.index;
    while (lineOf(first) <= nextOtherLine && first.index < first.records.length) first.index++;
    yield linesOf(first.records.slice(from, first.index), first.json);
  }
}

function* linesOf(records: readonly LogRecord[], json: (record: LogRecord) => string): Generator<string> {
  for (const record of records) yield json(record);
}
