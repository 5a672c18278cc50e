// Reads what Compose and Docker say about containers. All names are untrusted text.
import { plainText } from '../../log/copiedText.ts';

/** What one line or one JSON object says about a container. */
export interface ContainerStatement {
  /** An `event` is printed between the logs, as it happens. A `state` is the latest one. */
  readonly kind: 'event' | 'state';
  readonly name: string;
  /** Set if `name` is known to include the project. Compose 2 leaves that out of some lines. */
  readonly hasWholeName?: boolean;
  /** The other words that identify it: its service, host name or short id. */
  readonly aliases: readonly string[];
  readonly service?: string | undefined;
  /** 0-based. */
  readonly line: number;
  /** The part of the line that may be quoted. The rest can have passwords. */
  readonly text: string;
  /** Absent if the container has not ended. */
  readonly exitCode?: number | undefined;
  /** Set if Docker starts it again, or has done so. */
  readonly isRestarted?: boolean;
  /** Set if an earlier line may report the same exit. */
  readonly isEcho?: true;
  readonly isOomKilled?: boolean;
  readonly isUnhealthy?: boolean;
  readonly restarts?: number | undefined;
  readonly memoryBytes?: number | undefined;
  /** When its last process started and ended, in ms. */
  readonly startedAt?: number | undefined;
  readonly finishedAt?: number | undefined;
}

/** Every line that {@link statementOn} accepts has one of these texts. */
export const STATEMENT_TEXTS = [
  ' exited with code ',
  ' exited (',
  'unhealthy',
  ' Exited (',
  ' Restarting (',
  ' Exit ',
  'Container ',
  ' ... ',
];

const EXIT = /^([\w.-]{1,250}) exited with code (\d{1,3})( \(restarting\))?$/;
const FAILED_DEPENDENCY = /^(?:dependency failed to start: )?container ([\w.-]{1,250}) exited \((\d{1,3})\)$/;
/** The progress of `up`, which has the whole name. */
const LAUNCH =
  /^\W{0,4}(?:Container ([\w.-]{1,250}) {1,80}(?:Creat|Recreat|Start|Running)|(?:Creat|Recreat|Start)ing ([\w.-]{1,250}) {1,80}\.\.\. )/;
const UNHEALTHY =
  /^(?:dependency failed to start: )?container (?:for service )?"?([\w.-]{1,250})"? is unhealthy$/;
/** The column STATUS of `docker compose ps` and `docker ps`, or State of `docker-compose ps`. */
const STATUS = /^(?:(Exited|Restarting) \((\d{1,3})\)|Exit (\d{1,3})$|Up .{0,40}(\(unhealthy\)))/;
const MAX_LINE_LENGTH = 1_000;

/** Reads a line that Compose prints between the logs, or a row of `ps`. */
export function statementOn(raw: string, line: number): ContainerStatement | undefined {
  const text = plainText(raw.slice(0, MAX_LINE_LENGTH)).trim();
  const [, exited, code, restarting] = EXIT.exec(text) ?? [];
  const event = { kind: 'event', aliases: [], line, text } as const;
  // Compose 1 numbers its containers with an underscore, and reports them by their whole names.
  if (exited)
    return {
      ...event,
      name: exited,
      hasWholeName: /_\d{1,4}$/.test(exited) && exited.split('_').length > 2,
      exitCode: Number(code),
      isRestarted: Boolean(restarting),
    };
  const [, dependency, dependencyCode] = FAILED_DEPENDENCY.exec(text) ?? [];
  if (dependency)
    return { ...event, name: dependency, hasWholeName: true, exitCode: Number(dependencyCode), isEcho: true };
  const [, launched, launchedByCompose1] = LAUNCH.exec(text) ?? [];
  const name = launched ?? launchedByCompose1;
  if (name) return { ...event, name, hasWholeName: true };
  const unhealthy = UNHEALTHY.exec(text)?.[1];
  if (unhealthy)
    return { ...event, name: unhealthy, hasWholeName: !text.includes(' for service '), isUnhealthy: true };
  return labelOn(text) === undefined ? statementInRow(text, line) : undefined;
}

function statementInRow(row: string, line: number): ContainerStatement | undefined {
  const cells = row.split(/ {2,}/);
  const status = cells.slice(2).find((cell) => STATUS.test(cell));
  const [first = ''] = cells;
  const id = /^[\da-f]{12}(?=$|[\da-f]{52}$)/.exec(first)?.[0];
  const name = id ? cells.at(-1) : first;
  if (!status || !name || !/^[\w.-]+$/.test(name)) return undefined;
  const [, verb, code, oldCode, unhealthy] = STATUS.exec(status) ?? [];
  // Only `docker compose ps` has the column SERVICE, after NAME, IMAGE and COMMAND.
  const service = name === first && cells.indexOf(status) > 3 ? cells[3] : undefined;
  return {
    kind: 'state',
    name,
    hasWholeName: true,
    aliases: [id ?? first],
    service,
    line,
    text: `${name} ${status}`,
    exitCode: unhealthy ? undefined : Number(code ?? oldCode),
    isRestarted: verb === 'Restarting',
    isUnhealthy: unhealthy !== undefined,
  };
}

const PROGRESS =
  /^\W{0,4}(?:(?:Container|Network|Volume|Image) \S{1,250} {1,80}[A-Z]|(?:Attaching to|Creating (?:network|volume)|(?:Creat|Recreat|Start|Stopp)ing \S{1,250} {1,80}\.\.\.) |[\da-f]{12} (?:Pull|Download|Extract|Wait|Verify|Already))/;

/** Whether Compose printed a line itself, as `up` does before and between the logs. */
export function isLineOfCompose(line: string): boolean {
  const text = plainText(line.slice(0, MAX_LINE_LENGTH)).trim();
  return PROGRESS.test(text) || EXIT.test(text) || FAILED_DEPENDENCY.test(text) || UNHEALTHY.test(text);
}

/** Whether a host name is the short id that a container gets if it is given none. */
export const isContainerId = (host: string): boolean => /^[\da-f]{12}$/.test(host);

/** Returns the name that Compose put before a line: `zoo1-1` in `zoo1-1  | …`. */
export const labelOn = (line: string): string | undefined =>
  /^[\s>]{0,20}([a-z\d][\w.-]{0,250}) {1,80}\|(?: |$)/i.exec(plainText(line))?.[1];

/** A prompt and Compose's warnings take at most this many lines above the output of a command. */
const MAX_LINES_ABOVE = 10;
/** A prompt may begin with a bracket too. */
const JSON_START = /^(?:\[$|\[? ?\{ ?(?:"|$))/;
const TABLE_HEADER = /^(?:NAME|CONTAINER ID) +IMAGE +COMMAND .{0,300}STATUS|^ *Name +Command +State /;

/** Finds the line on which the JSON of a description begins. Negative if there is none. */
export const findJsonStart = (lines: readonly string[]): number =>
  lines.slice(0, MAX_LINES_ABOVE + 1).findIndex((line) => JSON_START.test(line.trim()));

/** Whether a text begins like the output of `docker inspect`, the engine's `config.v2.json`, or a table of `ps`. */
export function describesContainers(head: string): boolean {
  const lines = head.split('\n', MAX_LINES_ABOVE + 1);
  if (lines.some((line) => TABLE_HEADER.test(line))) return true;
  return findJsonStart(lines) >= 0 && /"Restarting": ?\w{4,5},\s{0,40}"OOMKilled":/.test(head);
}
