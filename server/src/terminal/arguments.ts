import { parseArgs } from 'node:util';
import type { ContextSize } from '../features/allLogs/context.ts';
import { TRANSLATED, useLanguage } from '../language.ts';
import { canonicalZone } from '../log/zone.ts';
import { FILTER_LEVELS, type LogFilter, parseLevel, type TextPattern } from '../protocol/merged.ts';
import { DEFAULT_SETTINGS, parseOffset, type Settings } from '../workspace/settings.ts';

/** A usage error or unreadable input. It is reported as one line on stderr, with exit code 2. */
export class UsageError extends Error {
  override name = 'UsageError';
}

/** The parsed arguments after the command's name. */
export interface Arguments {
  readonly paths: readonly string[];
  readonly at?: string;
  readonly from?: string;
  readonly to?: string;
  /** The 1-based number of an incident. */
  readonly incident?: number;
  /** The `--path` option: the subtree that `znodes` is limited to. */
  readonly znode?: string;
  /** Whether `znodes` prints every znode. */
  readonly list?: true;
  /** The file to write. */
  readonly output?: string;
  /** Whether to print only the schema of the output. */
  readonly schema: boolean;
  /** Whether a correlation prints the lines of every log, and incidents print all details. */
  readonly all: boolean;
  /** The `--exit-code` option: whether the exit code says what was found. */
  readonly exitsWithResult?: true;
  /** The `--keep-names` option: whether `share` leaves names and addresses as they are. */
  readonly keepsNames?: true;
  /** The `--window` option: how far a correlation looks to each side, in ms. */
  readonly windowMs?: number;
  readonly format: 'text' | 'markdown' | 'json' | 'prompt';
  readonly usesCache: boolean;
  /** Whether to print the duration and the bytes read for each step. */
  readonly timings: boolean;
  /** The filter options of `merge`. Absent if none was given. */
  readonly filter?: LogFilter;
  readonly context?: ContextSize;
  readonly settings: Settings;
}

/** Parses a command's arguments. Throws {@link UsageError} with the mistake and the valid form. */
export function parseArguments(argv: readonly string[]): Arguments {
  const { values, positionals } = parseOptions(argv);
  if (values.language !== undefined && !useLanguage(values.language))
    throw new UsageError(`--language ${values.language}: use en or ${TRANSLATED.join(', ')}`);
  const format = values.json ? 'json' : (values.format ?? 'text');
  if (format !== 'text' && format !== 'markdown' && format !== 'json' && format !== 'prompt') {
    throw new UsageError(`--format ${format}: use text, markdown, json or prompt`);
  }
  return {
    paths: positionals,
    ...(values.at === undefined ? {} : { at: values.at }),
    ...(values.from === undefined ? {} : { from: values.from }),
    ...(values.to === undefined ? {} : { to: values.to }),
    ...(values.incident === undefined ? {} : { incident: parseIncidentNumber(values.incident) }),
    ...(values.output === undefined ? {} : { output: values.output }),
    ...(values.path === undefined ? {} : { znode: values.path }),
    ...(values.list ? { list: true } : {}),
    ...(values['exit-code'] ? { exitsWithResult: true } : {}),
    ...(values['keep-names'] ? { keepsNames: true } : {}),
    schema: values.schema ?? false,
    all: values.all ?? false,
    ...(values.window === undefined ? {} : { windowMs: parseWindow(values.window) }),
    format,
    usesCache: values['no-cache'] !== true,
    timings: values.timings ?? false,
    ...parseFilter(values),
    ...parseContext(values),
    settings: {
      ...DEFAULT_SETTINGS,
      zones: (values.zone ?? []).map(parseZoneOption),
      offsets: (values.offset ?? []).map(parseOffsetOption),
      servers: (values.assign ?? []).map(parseAssignOption),
      correctsClocks: values['no-clock-correction'] !== true,
      masksSecrets: values['no-masking'] !== true,
    },
  };
}

function parseOptions(argv: readonly string[]): {
  values: {
    at?: string;
    from?: string;
    to?: string;
    incident?: string;
    output?: string;
    format?: string;
    window?: string;
    zone?: string[];
    language?: string;
    offset?: string[];
    assign?: string[];
    'hide-routine'?: boolean;
    level?: string;
    server?: string[];
    grep?: string[];
    hide?: string[];
    context?: string;
    'before-context'?: string;
    'after-context'?: string;
    path?: string;
    list?: boolean;
    json?: boolean;
    schema?: boolean;
    all?: boolean;
    'exit-code'?: boolean;
    'keep-names'?: boolean;
    'no-clock-correction'?: boolean;
    'no-masking'?: boolean;
    'no-cache'?: boolean;
    timings?: boolean;
  };
  positionals: string[];
} {
  try {
    return parseArgs({
      args: escapeNegativeValues(argv),
      allowPositionals: true,
      options: {
        at: { type: 'string' },
        from: { type: 'string' },
        to: { type: 'string' },
        incident: { type: 'string' },
        output: { type: 'string' },
        format: { type: 'string' },
        window: { type: 'string' },
        zone: { type: 'string', multiple: true },
        language: { type: 'string' },
        offset: { type: 'string', multiple: true },
        assign: { type: 'string', multiple: true },
        'hide-routine': { type: 'boolean' },
        level: { type: 'string' },
        server: { type: 'string', multiple: true },
        grep: { type: 'string', multiple: true },
        hide: { type: 'string', multiple: true },
        context: { type: 'string', short: 'C' },
        'before-context': { type: 'string', short: 'B' },
        'after-context': { type: 'string', short: 'A' },
        path: { type: 'string' },
        list: { type: 'boolean' },
        json: { type: 'boolean' },
        schema: { type: 'boolean' },
        all: { type: 'boolean' },
        'exit-code': { type: 'boolean' },
        'keep-names': { type: 'boolean' },
        'no-clock-correction': { type: 'boolean' },
        'no-masking': { type: 'boolean' },
        'no-cache': { type: 'boolean' },
        timings: { type: 'boolean' },
      },
    });
  } catch (error) {
    const [problem = ''] = (error instanceof Error ? error.message : String(error)).split(/\.\s/);
    throw new UsageError(`${problem} (see --help)`);
  }
}

/**
 * Protects values that start with a minus, such as `--zone -05:00` or a negative session id, from being
 * parsed as options.
 */
function escapeNegativeValues(argv: readonly string[]): string[] {
  const args: string[] = [];
  for (const argument of argv) {
    const last = args.at(-1);
    if (
      /^-\d/.test(argument) &&
      last !== undefined &&
      /^--(?!json$|schema$|all$|list$|timings$)[a-z]+$/.test(last)
    )
      args[args.length - 1] = `${last}=${argument}`;
    else if (/^-\d{10,}$/.test(argument)) args.push(` ${argument}`);
    else args.push(argument);
  }
  return args;
}

function parseFilter(values: ReturnType<typeof parseOptions>['values']): Pick<Arguments, 'filter'> {
  const { 'hide-routine': hidesRoutine = false, server: servers = [], grep = [], hide = [] } = values;
  if (!hidesRoutine && values.level === undefined && servers.length + grep.length + hide.length === 0)
    return {};
  const level = parseLevel(values.level ?? 'trace');
  if (!level) throw new UsageError(`--level ${values.level}: use ${FILTER_LEVELS.join(', ').toLowerCase()}`);
  const toPattern = (text: string): TextPattern => ({ text, isRegExp: true });
  return { filter: { hidesRoutine, level, servers, grep: grep.map(toPattern), hide: hide.map(toPattern) } };
}

function parseContext(values: ReturnType<typeof parseOptions>['values']): Pick<Arguments, 'context'> {
  const { context, 'before-context': before = context, 'after-context': after = context } = values;
  for (const [option, text = '0'] of [
    ['-C', context],
    ['-B', before],
    ['-A', after],
  ])
    if (!/^\d{1,9}$/.test(text)) throw new UsageError(`${option} ${text}: expected a number of records`);
  return (before ?? after) ? { context: { before: Number(before ?? 0), after: Number(after ?? 0) } } : {};
}

function parseIncidentNumber(text: string): number {
  if (!/^[1-9]\d{0,8}$/.test(text))
    throw new UsageError(`--incident ${text}: expected a number from the output of log-lens incidents`);
  return Number(text);
}

function parseWindow(text: string): number {
  const ms = parseOffset(/[a-z]$/.test(text) ? text : `${text}s`);
  if (ms === undefined || ms <= 0)
    throw new UsageError(`--window ${text}: expected a duration such as 10s, 500ms or 2min`);
  return ms;
}

/** Returns the time zone of a `--zone` without a path. It also applies to entered and printed times. */
export const generalZone = ({ zones }: Settings): string | undefined =>
  zones.findLast(({ pattern }) => pattern === '*')?.value;

function parseZoneOption(text: string): { pattern: string; value: string } {
  const at = text.lastIndexOf('=');
  if (at === 0) throw new UsageError(`--zone ${text}: expected ZONE or PATH=ZONE, such as syslog=UTC`);
  const zone = canonicalZone(text.slice(at + 1));
  if (zone === undefined)
    throw new UsageError(
      `--zone ${text}: expected an IANA time zone such as Asia/Shanghai, or an offset such as +08:00`,
    );
  return { pattern: at < 0 ? '*' : text.slice(0, at), value: zone };
}

function parseOffsetOption(text: string): { pattern: string; value: number } {
  const [pattern, amount] = text.split('=');
  const value = parseOffset(amount ?? '');
  if (!pattern || value === undefined)
    throw new UsageError(`--offset ${text}: expected NODE=OFFSET, such as node8=+120ms`);
  return { pattern, value };
}

function parseAssignOption(text: string): { pattern: string; value: string } {
  const at = text.lastIndexOf('=');
  const value = text.slice(at + 1).trim();
  if (at < 1 || value === '')
    throw new UsageError(`--assign ${text}: expected PATH=SERVER with a myid or name, such as gc.log=8`);
  return { pattern: text.slice(0, at), value };
}
