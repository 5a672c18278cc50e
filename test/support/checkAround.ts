import assert from 'node:assert/strict';
import { fileURLToPath } from 'node:url';
import { correlateLogs } from '../../server/src/correlation/correlateLogs.ts';
import { LogCatalogue } from '../../server/src/files/catalogue.ts';
import { isLog, type LogFile, type Unusable } from '../../server/src/files/logFile.ts';
import type { Instant } from '../../server/src/log/instant.ts';
import { formatTime } from '../../server/src/log/zone.ts';
import type { CorrelateOptions, Correlation, LogHits } from '../../server/src/protocol/correlation.ts';
import { formatDelta } from '../../server/src/protocol/spans.ts';
import { DEFAULT_SETTINGS, type Settings } from '../../server/src/workspace/settings.ts';
import { logLiteral, LogFolder } from './logFolder.ts';
import { relativePath } from './platform.ts';
import { scopeOf } from './workspace.ts';

/** The options of a test correlation. */
export interface AroundOptions {
  /** The time to correlate around, with its UTC offset. Defaults to the line that `<|>` marks. */
  readonly time?: string;
  readonly options?: CorrelateOptions;
  readonly settings?: Partial<Settings>;
  /** Runs after the logs are opened and before they are queried. */
  readonly beforeQuery?: (folder: LogFolder, logs: readonly LogFile[]) => void | Promise<void>;
  /** The server of each log, by file name. */
  readonly nodes?: Readonly<Record<string, string>>;
  /** Adds each log's time zone, and the reason for it, to the text that is compared. */
  readonly zones?: boolean;
}

/**
 * Writes the logs in `text` to a folder, and correlates around the `<|>` mark or `setup.time`. See
 * {@link logLiteral} for the format of `text`.
 */
export async function correlateAround(
  text: string,
  setup: AroundOptions = {},
): Promise<{ answer: Correlation; folder: LogFolder }> {
  const { files, formats, cursor } = logLiteral(text);
  const folder = new LogFolder(files);
  const catalogue = new LogCatalogue();
  const opened = await Promise.all([...files.keys()].map((name) => catalogue.find(folder.uri(name))));
  const logs = opened.filter(isLog);
  for (const log of logs) {
    const name = relativePath(folder.path, log.path ?? '');
    assert.equal(log.recognition.format.id, formats.get(name), name);
  }
  await setup.beforeQuery?.(folder, logs);
  const settings = { ...DEFAULT_SETTINGS, ...setup.settings };
  const unusable = opened.filter((file): file is Unusable => !isLog(file));
  const servers =
    setup.nodes && new Map(Object.entries(setup.nodes).map(([name, node]) => [folder.uri(name), node]));
  const scope = scopeOf(logs, settings, { unusable, servers });
  const pivot = logs.find(({ uri }) => cursor && uri === folder.uri(cursor.name));
  const start = setup.time === undefined ? { log: pivot!, line: cursor!.line } : { time: setup.time };
  return { answer: await correlateLogs(start, scope, setup.options), folder };
}

/**
 * Checks the correlation around the `<|>` mark in `text`. `expected` has the starting line, then each log with
 * the position of its nearest record (such as `before`) and its hits. A hit has its time difference, 1-based
 * line, level and text. A dot marks the nearest hit.
 */
export async function checkAround(text: string, expected: string, setup: AroundOptions = {}): Promise<void> {
  const { answer, folder } = await correlateAround(text, setup);
  assert.equal(`\n${render(answer, folder, setup.zones)}\n`, expected);
}

function render({ pivot, logs }: Correlation, folder: LogFolder, zones = false): string {
  const nameOf = (uri: string): string => relativePath(folder.path, fileURLToPath(uri));
  const location = pivot.uri === undefined ? '' : `${nameOf(pivot.uri)}:${pivot.line! + 1} `;
  const reason = pivot.reason === undefined ? '' : ` (${pivot.reason})`;
  const lines = [
    `at ${location}${formatTime(pivot.instant as Instant, pivot.zone.name)}: ${pivot.text}${reason}`,
  ];
  for (const log of logs) lines.push(...renderLog(log, nameOf(log.uri), zones));
  return lines.join('\n');
}

function renderLog(log: LogHits, name: string, zones: boolean): string[] {
  const { zone, nearest } = log;
  const clock = zones ? [`  ${zone.name} ${zone.reason}${zone.assumed ? ' (assumed)' : ''}`] : [];
  const hits = log.hits.map((hit) => {
    const mark = hit.byteOffset === nearest?.byteOffset ? '·' : ' ';
    return `  ${mark} ${formatDelta(hit.deltaMs)} :${hit.line! + 1} ${hit.level ?? '-'} ${hit.text}`;
  });
  const more = log.more === 0 ? [] : [`    and ${log.more} more`];
  return [`${name} ${log.landing}: ${log.explanation}`, ...clock, ...hits, ...more];
}
