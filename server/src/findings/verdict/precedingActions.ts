// Names the action that came just before a fault. The words state only an order, because a job may coincide.
import { t } from '#translate';
import { maxLeadMsOf } from '../../diagnosis/onsets.ts';
import { type Action, SAME_ACTION_MS, SLACK_MS } from '../../facts/actions/action.ts';
import { type Edit, editBeforeStart } from '../../facts/actions/firstStart.ts';
import type { HostActions } from '../../facts/actions/hostActions.ts';
import { actionJustBefore, actionsAt, linksDownAt, type Onset } from '../../facts/actions/justBefore.ts';
import { KERNEL } from '../../facts/actions/linkCommands.ts';
import { formatNameList, serverName } from '../../facts/names.ts';
import { readAction } from '../../log/hostActivity.ts';
import type { IncidentLine, PrecedingAction, ServerName, Step } from '../../protocol/incidents.ts';
import { quoteLog } from '../../protocol/quoteLog.ts';
import { formatDuration } from '../../protocol/spans.ts';
import { truncatedToWidth } from '../../protocol/truncated.ts';
import { SECOND_MS } from '../../protocol/units.ts';
import type { Masker } from '../../workspace/masker.ts';
import type { FaultToExplain } from './faults.ts';
import { checkOf, endsProcess, type Fit, fitOf } from './fittingActions.ts';

/** An action, and the step that checks it if it fits the fault. */
export interface NamedAction {
  readonly action: PrecedingAction;
  readonly check: Step | undefined;
  readonly fit?: Fit | undefined;
}

interface Candidate {
  readonly action: Action;
  readonly fault: Extract<FaultToExplain, { onset: Onset }>;
  readonly fit: Fit | undefined;
}

const MAX_COMMAND_LENGTH = 100;
const MAX_TEXT_LENGTH = 400;
const MAX_NAMED_HOSTS = 4;
/** A shorter time would read as `0 s`. */
const MIN_LEAD_MS = 50;

/**
 * Finds what came just before some faults. An action that ran on several hosts at once is named once. One that fits
 * its fault wins over the others. `commandToShowCut` says which commands cut the link that failed.
 */
export function nameActions(
  faults: readonly FaultToExplain[],
  actions: HostActions,
  troubles: ReadonlyMap<string, readonly number[]>,
  mask: Masker,
  commandToShowCut: (command: string) => string | undefined = () => undefined,
): NamedAction[] {
  const quote = (action: Action): string =>
    quoteLog(
      truncatedToWidth(action.by === KERNEL ? action.what : maskedCommand(action, mask), MAX_COMMAND_LENGTH),
    );
  const candidates = faults.flatMap((fault) => {
    if (!('onset' in fault)) return [];
    const withFit = (action: Action): Candidate => ({
      action,
      fault,
      fit: fitOf(action, fault.sudden, commandToShowCut),
    });
    const fitting = [...linksDownAt(fault.onset, actions), ...actionsAt(fault.onset, actions)]
      .map(withFit)
      .find(({ action, fit }) => fit && !endsProcess(fit) && !action.isEcho);
    const unusual = actionJustBefore(fault.onset, actions, troubles, fault.names).map(withFit);
    return fitting && !unusual.some(({ action }) => action === fitting.action) ? [fitting] : unusual;
  });
  const fitted = new Set(candidates.flatMap(({ fault, fit }) => (fit ? fault.onset.hosts[0] : [])));
  const isRepeat = (candidate: Candidate): boolean =>
    candidate.action.by === KERNEL &&
    candidates.find(({ action }) => action.by === KERNEL && action.host === candidate.action.host) !==
      candidate;
  const found = candidates.filter((candidate) =>
    candidate.fit ? !isRepeat(candidate) : !fitted.has(candidate.fault.onset.hosts[0]),
  );
  const groups = Map.groupBy(found, ({ action }) =>
    found.find(
      ({ action: other }) =>
        other.what === action.what &&
        other.by === action.by &&
        Math.abs(other.at - action.at) < SAME_ACTION_MS,
    ),
  );
  const justBefore = [...groups].flatMap(([first, group]): NamedAction[] => {
    if (!first) return [];
    const all = [...new Set(group.map(({ action }) => action))];
    const hosts = [...new Set(all.map(({ hostName }) => hostName))].sort();
    const what = quote(first.action);
    const where = formatNameList(hosts, MAX_NAMED_HOSTS);
    const { onset, sudden, otherServer } = first.fault;
    const { fit } = first;
    const isDistant = onset.from - latestTimeOf(first.action) > maxLeadMsOf(sudden);
    // A kill does not say whom it hit, so only its time ties it to the fault.
    if (isDistant && (!fit || fit.kind === 'kill')) return [];
    // A rolling restart runs one command on each host in turn, which takes one check.
    const everywhere = found
      .filter(({ action }) => action.what === first.action.what)
      .map(({ action }) => action.hostName);
    const words = orderText(
      otherServer && nameOf(otherServer),
      onset,
      first.action,
      deedText(first.action, what, where),
    );
    return [
      {
        action: {
          form: 'just-before',
          words,
          hosts,
          lines: all.map(lineOfAction),
          ...(fit && { fitsFault: true }),
        },
        check: fit && checkOf(fit, what, formatNameList([...new Set(everywhere)].sort(), MAX_NAMED_HOSTS)),
        fit,
      },
    ];
  });
  const edits = faults.flatMap((fault) => {
    const edit = 'process' in fault && editBeforeStart(fault.process, actions);
    return edit ? nameEdit(edit, fault.otherServer) : [];
  });
  return [...justBefore, ...edits];
}

/** Masking can make a line unreadable. Its command is then masked alone, behind a prefix that marks it as one. */
const maskedCommand = ({ message, what }: Action, mask: Masker): string =>
  readAction(mask(message))?.what ?? mask(`COMMAND=${what}`).replace('COMMAND=', '');

/** Quotes a user's name that could hold a sentence. */
const actorOf = ({ by }: Action): string => (/^\w[\w.@\\$-]{0,31}$/.test(by) ? by : quoteLog(by));

export const lineOfAction = ({ uri, line, at, hostName, message }: Action): IncidentLine => ({
  uri,
  line,
  instant: at,
  node: hostName,
  text: message.slice(0, MAX_TEXT_LENGTH),
});

const nameOf = ({ node, myid }: ServerName): string => serverName({ node, myid });

function deedText(action: Action, what: string, where: string): string {
  const { kind } = action;
  if (action.by === KERNEL) return t('kernel logged {0} on {1}', what, where);
  const by = actorOf(action);
  if (kind === 'start') return t('{0} started {1} on {2}', by, what, where);
  if (kind === 'reload') return t('{0} reloaded {1} on {2}', by, what, where);
  if (kind === 'package') return t('{0} changed the package {1} on {2}', by, what, where);
  return by === 'Puppet'
    ? t('{0} applied {1} on {2}', by, what, where)
    : t('{0} ran {1} on {2}', by, what, where);
}

/** A log with whole seconds leaves the rest of that second open. */
const latestTimeOf = ({ at }: Action): number => (at % SECOND_MS === 0 ? at + SECOND_MS : at);

/** States an order only if both times are known closely enough to show it. */
function orderText(server: string | undefined, { from, to }: Onset, action: Action, deed: string): string {
  const { at } = action;
  const latest = latestTimeOf(action);
  const bound = formatDuration(Math.ceil(Math.max(to - at, latest - from, SLACK_MS) / 100) * 100);
  if (from - latest < MIN_LEAD_MS)
    return server
      ? t("{0}, within {1} of {2}'s outage.", deed, bound, server)
      : t('{0} at about the same time (±{1}).', deed, bound);
  const lead = from === to && latest === at ? formatDuration(from - at) : undefined;
  if (server) return t("{0}, {1} before {2}'s outage.", deed, lead ?? t('at most {0}', bound), server);
  return lead ? t('It began {0} after {1}.', lead, deed) : t('It began within {0} after {1}.', bound, deed);
}

function nameEdit({ action, path, start }: Edit, server: ServerName | undefined): NamedAction {
  const { hostName, at } = action;
  const by = actorOf(action);
  const file = quoteLog(path);
  const lead = formatDuration(start.at - at);
  const edited = t('{0} edited {1} on {2}, {3} earlier.', by, file, hostName, lead);
  const words = server
    ? t("{0} This was {1}'s first start since.", edited, nameOf(server))
    : t('{0} This was the first start since.', edited);
  return {
    action: { form: 'first-start', words, hosts: [hostName], lines: [lineOfAction(action)] },
    check: { words: t('Compare {0} on {1} with its earlier version.', file, hostName) },
  };
}
