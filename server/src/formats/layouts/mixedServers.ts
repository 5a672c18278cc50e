import { LEVEL } from './loggerTextStart.ts';

// A collector may put the lines of several servers into one file without naming their source. `[myid:N]`
// still identifies each.

/**
 * The writer's myid in the layout, in a thread name, or in one of the few messages that state it. `SyncThread:0` is
 * no id, because every standalone server has that thread.
 */
const MYID =
  /(?:\[(?:myid[:=]|(?:SyncThread|CommitProcessor|FollowerRequestProcessor):|ProcessThread\(sid:)|[Mm]y id = {1,2}|quorum peer, myid=)([1-9]\d{0,18}|(?<=(?:myid[:=]|id = {1,2}))0)(?![\d.])/;
/** With fewer lines than this, the text is an excerpt, and its lines are attributed one by one. */
const MIN_LINES = 60;
/** The share of records that must have a myid, startup lines aside. Logback omits it on many threads. */
const MIN_SHARE = 0.98;
/** How often the myid may switch back to an earlier value before the log counts as several servers' logs. */
const MAX_RETURNS = 3;
/** A quick first check looks only at every eighth line. */
const SAMPLE_INTERVAL = 8;

export const myidOn = (line: string): string | undefined => MYID.exec(line)?.[1];

/**
 * Whether lines of several servers alternate, and nearly every record identifies its server. A myid that
 * changed at a restart still counts as one server.
 */
export function mixesServers(lines: readonly string[]): boolean {
  const sample = lines.filter((_, at) => at % SAMPLE_INTERVAL === 0);
  if (new Set(sample.map(myidOn).filter(Boolean)).size < 2) return false;
  const ids = lines
    .filter((line) => LEVEL.test(line) && (myidOn(line) !== undefined || !line.includes('[main:')))
    .map(myidOn);
  const presentIds = ids.filter((id) => id !== undefined);
  return presentIds.length >= Math.max(MIN_LINES, MIN_SHARE * ids.length) && alternate(presentIds);
}

/** Whether some myids, in the order of their lines, switch back and forth. */
export const alternate = (ids: readonly string[]): boolean =>
  ids.filter((id, at) => id !== ids[at - 1]).length > new Set(ids).size + MAX_RETURNS;

/** Whether lines of several servers alternate, however few identify their server. */
export const alternatesServers = (lines: readonly string[]): boolean =>
  alternate(lines.flatMap((line) => myidOn(line) ?? []));

/** Whether samples of a log state different myids. Each sample may be cut off within a line. */
export function namesSeveralServers(texts: readonly string[]): boolean {
  const wholeLines = texts.map((text) => text.slice(0, text.lastIndexOf('\n') + 1));
  const lastLines = wholeLines.at(-1)?.split('\n') ?? [];
  return new Set([...wholeLines, ...lastLines].flatMap((text) => myidOn(text) ?? [])).size > 1;
}

/** Finds the server of each line of a mixed log, oldest line first. */
export class ServerAttribution {
  /** The server of each line, such as `server-2`. Undefined for a line whose server is unknown. */
  readonly names: (string | undefined)[] = [];
  /**
   * The numbers of startup lines that have no server yet, by their logging call, such as
   * `[main:QuorumPeerConfig@174]`.
   */
  readonly #unclaimed = new Map<string, number[]>();
  /** For each server, the last line that shows it running. */
  readonly #lastRunning = new Map<string, number>();

  add(line: string): void {
    const at = this.names.length;
    const myid = myidOn(line);
    if (myid === undefined) {
      const isHeader = LEVEL.test(line);
      this.names.push(isHeader ? undefined : this.names.at(-1));
      const call = isHeader ? /\[main:[\w$.]{1,200}@\d{1,6}\]/.exec(line)?.[0] : undefined;
      if (call !== undefined)
        this.#unclaimed.set(call, [...(this.#unclaimed.get(call) ?? []).slice(-MAX_STARTING), at]);
      return;
    }
    const name = `server-${myid}`;
    this.names.push(name);
    if (line.includes('Starting quorum peer')) this.#claimStartupLines(name);
    else if (!line.includes('[main:')) this.#lastRunning.set(name, at);
  }

  /**
   * Assigns startup lines to a server, which logs them before it has read its myid. For each logging call,
   * the server gets the first unassigned line since it was last seen running.
   */
  #claimStartupLines(name: string): void {
    const since = this.#lastRunning.get(name) ?? -1;
    for (const lines of this.#unclaimed.values()) {
      const first = lines.findIndex((line) => line > since);
      if (first >= 0) for (const line of lines.splice(first, 1)) this.names[line] = name;
    }
  }
}

/** How many processes may start at the same time. */
const MAX_STARTING = 16;
