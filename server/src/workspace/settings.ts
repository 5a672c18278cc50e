import { localPath } from '../files/fileUris.ts';
import type { LogFile } from '../files/logFile.ts';
import { canonicalZone } from '../log/zone.ts';
import { parseBundleUri } from '../protocol/documentUris.ts';
import { parseLevel } from '../protocol/merged.ts';

/** The user's settings, parsed and with defaults applied. */
export interface Settings {
  readonly scope: 'open' | 'workspace';
  /** Half the width of a correlation's window, in ms. */
  readonly windowMs: number;
  readonly maxPerLog: number;
  /** Time zones by server name, path suffix or glob. */
  readonly zones: readonly NodeSetting<string>[];
  /** How many ms a server's clock is ahead, by the same patterns as `zones`. */
  readonly offsets: readonly NodeSetting<number>[];
  /** The myid or name of each file's server, by the same patterns. It overrides every inference. */
  readonly servers: readonly NodeSetting<string>[];
  /** The entries of those three whose values cannot be read, each with the name of its setting. */
  readonly invalid: readonly NodeSetting<string>[];
  /** Whether proven clock offsets and steps are corrected. */
  readonly correctsClocks: boolean;
  /** Whether secrets are masked in output that is meant to be shared. */
  readonly masksSecrets: boolean;
  readonly lenses: boolean;
  /** Whether correlations include the logs of other programs. */
  readonly otherLogs: boolean;
  /** The tcpmon fields that the timeline shows as charts. */
  readonly charted: readonly string[];
}

export interface NodeSetting<Value> {
  /** As written: `node8`, `zk-8/zookeeper.log`, `zk-8*`. */
  readonly pattern: string;
  readonly value: Value;
}

export const DEFAULT_SETTINGS: Settings = {
  scope: 'workspace',
  windowMs: 5_000,
  maxPerLog: 20,
  zones: [],
  offsets: [],
  servers: [],
  invalid: [],
  correctsClocks: true,
  masksSecrets: true,
  lenses: false,
  otherLogs: true,
  charted: ['RetransTotal'],
};

/**
 * Parses the `logLens` section of a client's configuration. Missing or invalid values keep their defaults.
 */
export function parseSettings(section: unknown): Settings {
  const root = asRecord(section);
  const correlate = asRecord(root['correlate']);
  const fields = asRecord(root['timeline'])['fields'];
  const windowSeconds = Number(correlate['windowSeconds']);
  const maxPerLog = Number(correlate['maxPerLog']);
  const invalid: NodeSetting<string>[] = [];
  const entriesOf = <Value>(
    name: string,
    parse: (stored: unknown) => Value | undefined,
  ): NodeSetting<Value>[] =>
    Object.entries(asRecord(root[name])).flatMap(([pattern, stored]) => {
      const value = parse(stored);
      if (value !== undefined) return { pattern, value };
      invalid.push({ pattern, value: `logLens.${name}` });
      return [];
    });
  return {
    scope: correlate['scope'] === 'open' ? 'open' : 'workspace',
    windowMs: windowSeconds > 0 ? windowSeconds * 1000 : DEFAULT_SETTINGS.windowMs,
    maxPerLog: maxPerLog >= 1 ? Math.floor(maxPerLog) : DEFAULT_SETTINGS.maxPerLog,
    zones: entriesOf('zones', (name) => (typeof name === 'string' ? canonicalZone(name) : undefined)),
    offsets: entriesOf('clockOffsets', (text) => parseOffset(String(text))),
    servers: entriesOf('servers', parseServer),
    invalid,
    correctsClocks: root['correctClocks'] !== false,
    masksSecrets: root['maskSecrets'] !== false,
    lenses: asRecord(root['codeLens'])['enabled'] === true,
    otherLogs: correlate['otherLogs'] !== false,
    charted: Array.isArray(fields)
      ? fields.filter((name) => typeof name === 'string')
      : DEFAULT_SETTINGS.charted,
  };
}

function parseServer(stored: unknown): string | undefined {
  const name = typeof stored === 'string' || typeof stored === 'number' ? String(stored).trim() : '';
  return name === '' ? undefined : name;
}

/** Parses `+120ms`, `-47.5s` or a bare number as milliseconds. Undefined for anything else. */
export function parseOffset(text: string): number | undefined {
  const match = /^([+-]?\d+(?:\.\d+)?)\s*(ms|s|min|h)?$/.exec(text.trim());
  if (!match) return undefined;
  return Number(match[1]) * (UNITS[match[2] ?? 'ms'] ?? 1);
}

const UNITS: Record<string, number> = { ms: 1, s: 1000, min: 60_000, h: 3_600_000 };

/**
 * Finds the setting whose pattern matches a log most specifically. The order is: the whole path, the longest
 * path suffix, the server or a folder, a glob, `*`. The last one wins a tie.
 */
export function settingFor<Value>(
  settings: readonly NodeSetting<Value>[],
  path: string,
  node: string | undefined,
): NodeSetting<Value> | undefined {
  let best: NodeSetting<Value> | undefined;
  let bestSpecificity = 0;
  for (const setting of settings) {
    const specificity = specificityOf(
      comparable(setting.pattern),
      comparable(path),
      node && comparable(node),
    );
    if (specificity > 0 && specificity >= bestSpecificity) [best, bestSpecificity] = [setting, specificity];
  }
  return best;
}

export type NamedFile = Pick<LogFile, 'uri' | 'path' | 'stated' | 'sharedFile'>;

/** Returns the path that a log in a shared file has if its host runs only one program. Any other keeps its own. */
export function hostPathOf({ uri, path = uri, stated, sharedFile }: NamedFile): string {
  const file = sharedFile?.();
  return file ? `${file.path ?? file.uri}!/${stated?.host}/zookeeper.log` : path;
}

/**
 * Finds the setting of a log. One in a shared file also has the setting of that file, and that of its
 * {@link hostPathOf}. One in an archive or a converted export has that of the file on disk. The rules are those of {@link settingFor}.
 */
export function settingOfLog<Value>(
  settings: readonly NodeSetting<Value>[],
  log: NamedFile,
  node: string | undefined,
): NodeSetting<Value> | undefined {
  const own = settingFor(settings, log.path ?? log.uri, node);
  if (settings.length === 0 || (own && !own.pattern.includes('*'))) return own;
  const exact = settings.filter(({ pattern }) => !pattern.includes('*'));
  const container = localPath(parseBundleUri(log.uri)?.file ?? '');
  const ofContainer = container === undefined ? undefined : settingFor(exact, container, undefined);
  const file = log.sharedFile?.();
  if (!file) return ofContainer ?? own;
  const filePath = file.path ?? file.uri;
  return (
    exact.findLast(({ pattern }) => listsLabelsOf(pattern, log)) ??
    settingFor(exact, hostPathOf(log), undefined) ??
    settingFor(exact, filePath, undefined) ??
    ofContainer ??
    (own?.pattern === '*' ? undefined : own) ??
    settingFor(settings, filePath, undefined)
  );
}

/** Whether a key names a log by its labels, as 1.7 and earlier named those of logcli: `server.out zk1`, `info zk1`. */
function listsLabelsOf(key: string, { stated }: NamedFile): boolean {
  if (!stated?.host || !key.includes(' ')) return false;
  const words = key.split(/[ /]/);
  const program = stated.file?.split('/').at(-1) ?? stated.program;
  const namesNoProgram = words.every((word) => word === stated.host || parseLevel(word) !== undefined);
  return words.includes(stated.host) && (program === undefined || words.includes(program) || namesNoProgram);
}

/** Returns the server that the user assigned a file to. The editor names a file in an archive by its URI. */
export const assignmentOf = (
  file: NamedFile,
  name: string | undefined,
  { servers }: Settings,
): string | undefined =>
  (servers.find(({ pattern }) => pattern === file.uri) ?? settingOfLog(servers, file, name))?.value;

/** Spells a path with slashes, and without a leading `./` or `../`. Windows and macOS ignore letter case. */
function comparable(path: string): string {
  const slashed = path.replaceAll('\\', '/').replace(/^(?:\.\.?\/)+|\/$/g, '');
  return process.platform === 'win32' || process.platform === 'darwin' ? slashed.toLowerCase() : slashed;
}

/** Scores how specifically a pattern matches. 0 means no match. */
function specificityOf(pattern: string, path: string, node: string | undefined): number {
  if (pattern === path) return Infinity;
  if (pattern === '*') return 1;
  if (pattern.includes('*')) {
    const expression = globExpression(pattern);
    return expression.test(path) || (node !== undefined && expression.test(node)) ? 2 : 0;
  }
  if (path.endsWith(`/${pattern}`)) return 4 + pattern.length;
  return pattern === node || `/${path}`.includes(`/${pattern}/`) ? 3 : 0;
}

function globExpression(glob: string): RegExp {
  const source = glob.split(/(\*+)/).map(globPartSource).join('');
  return new RegExp(`(?:^|/)${source}$`);
}

function globPartSource(part: string): string {
  if (part.startsWith('**')) return '.*';
  if (part === '*') return '[^/]*';
  return part.replace(/[.+?^${}()|[\]\\]/g, '\\$&');
}

const asRecord = (value: unknown): Record<string, unknown> =>
  typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {};
