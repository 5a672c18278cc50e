// The rule for a process that fails as it starts: the restart only exposed an edit that may be weeks old.
import { editedFile } from '../../log/commands.ts';
import { MINUTE_MS } from '../../protocol/units.ts';
import { type Action, SAME_ACTION_MS, SLACK_MS } from './action.ts';
import type { HostActions } from './hostActions.ts';

/** A process that failed, as far as units and files can be told to be its own. */
export interface FailedProcess {
  readonly host: string;
  /** The names of its program. */
  readonly names: readonly string[];
  /** What it logged about the failure, which may name another program whose configuration it reads. */
  readonly messages: readonly string[];
  /** When it failed or, with `wasStopped`, when it was stopped before the start that failed. */
  readonly at: number;
  readonly wasStopped: boolean;
}

export interface Edit {
  readonly action: Action;
  readonly path: string;
  readonly start: Action;
}

/** A process that fails this soon failed at its start. */
const START_MS = MINUTE_MS;

const CONFIG_FILE =
  /(?:\.(?:cfg|conf|properties|xml|ya?ml|env|jks|p12|keytab|sh)|(?:^|\/)myid|\/(?:default|sysconfig)\/[\w-]+)$/;
/** Words in the names of units that only work on a program. */
const JOB_WORD =
  /^(?:backup|snap|dump|clean|purge|prune|(?:log)?rotat|export|report|(?:health)?check|monitor|metric|watchdog|restart|upgrade|patch|maintenance|compact|archiv|(?:re)?balanc)/;
/** Words that the files and messages of any program may have. */
const COMMON_WORD =
  /^(?:conf|config|file|data|default|sysconfig|server|service|client|site|local|home|java|apache|main|properties)$/;

const wordsIn = (text: string): string[] =>
  (
    text
      .toLowerCase()
      .replaceAll(/\bz(?:oo|k)\b/g, 'zookeeper')
      .match(/[a-z]{4,}/g) ?? []
  ).filter((word) => !COMMON_WORD.test(word));

const sharesWord = (text: string, words: readonly string[]): boolean =>
  wordsIn(text).some((word) => words.includes(word));

/** Lists the starts and stops of the unit that runs one of some programs. `zookeeper-backup` does not run ZooKeeper. */
export function ownUnitActions(actions: readonly Action[], names: readonly string[]): Action[] {
  const words = names.flatMap(wordsIn);
  const otherWords = (unit: string): string[] => wordsIn(unit).filter((word) => !words.includes(word));
  const ofUnits = actions.filter(({ kind }) => kind === 'start' || kind === 'stop');
  const similar = [...new Set(ofUnits.map(({ what }) => what))].filter(
    (unit) => sharesWord(unit, words) && !otherWords(unit).some((word) => JOB_WORD.test(word)),
  );
  const exact = similar.filter((unit) => otherWords(unit).length === 0);
  const own = new Set(exact.length > 0 ? exact : similar);
  return ofUnits.filter(({ what }) => own.has(what));
}

/** Finds the edit of the one configuration file of a process that changed since the start before its failed one. */
export function editBeforeStart(failed: FailedProcess, { byHost, readMs }: HostActions): Edit | undefined {
  const actions = byHost.get(failed.host) ?? [];
  const starts = ownUnitActions(actions, failed.names).filter(
    ({ kind, isRepeat }) => kind === 'start' && !isRepeat,
  );
  const start = failed.wasStopped
    ? starts.find(({ at }) => at >= failed.at - SAME_ACTION_MS)
    : starts.findLast(({ at }) => at <= failed.at + SLACK_MS && failed.at - at <= START_MS);
  if (!start) return undefined;
  const previous = starts.findLast(({ what, at }) => what === start.what && at < start.at);
  // Before its log begins, there may have been another start.
  const since = Math.max(previous?.at ?? start.loggedSince - 1, failed.at - readMs);
  const words = [
    ...[start.what, ...failed.names].flatMap(wordsIn),
    // The messages of every client name ZooKeeper, whose server may run on the same host.
    ...failed.messages.flatMap(wordsIn).filter((word) => word !== 'zookeeper'),
  ];
  const edits = actions.flatMap((action): Edit[] => {
    const path =
      since < action.at && action.at < start.at && action.kind === 'command' && editedFile(action.what);
    return path && CONFIG_FILE.test(path) && sharesWord(path, words) ? [{ action, path, start }] : [];
  });
  return new Set(edits.map(({ path }) => path)).size === 1 ? edits.at(-1) : undefined;
}
