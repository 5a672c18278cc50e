import { t } from '#translate';
import type { FileRequest } from '../facts/attachments/missingFiles.ts';
import type { Server } from '../facts/cluster.ts';
import type { Container } from '../facts/containers/containers.ts';
import type { LogSource, Risk, Suspect } from '../protocol/incidents.ts';
import type { PodName } from '../zookeeper/kubernetes/podNames.ts';
import type { Deployment } from './deployment.ts';

export type LaunchVerb = 'start' | 'stop' | 'restart';

/** Where a client runs. It is a host if both are absent. */
export interface ClientPlace {
  readonly pod?: PodName | undefined;
  readonly container?: Container | undefined;
}

/** One thing for the operator to do. We print commands and never run them. */
export interface AdviceStep {
  /** Whole sentences that make sense without the command. Log text in them is quoted with `quoteLog`. */
  readonly text: string;
  /** The command for a POSIX shell on a host, which `places.ts` adapts. Every value from a log has passed through `shell.ts`. */
  readonly command?: string | undefined;
  /** The command for PowerShell. If it is absent, no command is shown for Windows. */
  readonly powershell?: string | undefined;
  /** What the step puts at risk. Its text must say so too. */
  readonly risk?: Risk | undefined;
  /** Set if the command does not fix anything, but collects evidence in case the fault happens again. */
  readonly forNextTime?: true;
  /** Set if the step is about future logs. For a short paste it is left out, since existing logs come first. */
  readonly needsNewLogs?: true;
  /** Set if the step asks for files that `log-lens collect` fetches. The first such step gets that command. */
  readonly asksForLogs?: true;
  /** With `asksForLogs`: the servers whose files are missing. Without it, the step is about all. */
  readonly logsOf?: readonly Server[] | undefined;
  /** Set on the step that got that command. */
  readonly collectsLogs?: LogSource;
  /** Whether the step starts or restarts its servers. */
  readonly isStart?: boolean;
  /** Set if the command starts, stops or restarts the servers. Containers then get one of Docker. */
  readonly launch?: LaunchVerb | undefined;
  /** Set if the command is for the machine of a client, with its pod or container if that is known. */
  readonly client?: ClientPlace;
  /** Set on the comparison of the servers' data. Whatever can lose data comes after it. */
  readonly isComparison?: true;
  /** Set on a later check that can still show that the repair is not needed. */
  readonly isFaultCheck?: true;
  /** Set if the step repairs another finding, whose cause is not proven. */
  readonly restsOnGuess?: true;
  /** Set on the check that servers are available, which says nothing about their data. */
  readonly isServingCheck?: true;
  /** Set on the check that one server can connect to a port. */
  readonly isPortCheck?: true;
  /** Set if the command shows the present state of a link better than a plain ping does. */
  readonly testsLink?: true;
  /** Set if the step changes a client's session timeout, so that no other step names it again. */
  readonly isAboutSessionTimeout?: true;
  /** For a step that asks for the unusual lines: its text without the command. */
  readonly linkToUnusual?: string;
  /** Set if the step only asks what ran just before. The answer replaces it, if the host's logs have one. */
  readonly asksWhatRan?: true;
  /** Set if the step only says that nothing is to be done. */
  readonly isNothingToDo?: true;
  /** Set if the step is only for the JSON. */
  readonly isHidden?: true;
  /** The suspected cause that the step looks into. */
  readonly suspect?: Suspect;
  /** The servers on which to perform the step, in this order. */
  readonly servers?: readonly Server[] | undefined;
}

/** A nested list of steps. A string is a step without a command, and `false` and `undefined` are skipped. */
export type Steps = AdviceStep | string | false | undefined | readonly Steps[];

/**
 * Builds the steps that fix a finding. `servers` are all servers with this cause in one incident or problem.
 */
export type Advice = (deployment: Deployment, servers: readonly Server[]) => Steps;

/** Builds a step that only asks what ran just before. */
export const askWhatRan = (text: string): AdviceStep => ({ text, asksWhatRan: true });

/** Builds a step that asks for missing logs, if any are missing. */
export function askForLogs(request: string | FileRequest | undefined): AdviceStep | undefined {
  if (request === undefined) return undefined;
  return { ...(typeof request === 'string' ? { text: request } : request), asksForLogs: true };
}

export function flatSteps(steps: Steps): AdviceStep[] {
  if (!steps) return [];
  if (typeof steps === 'string') return [{ text: steps }];
  return 'text' in steps ? [steps] : steps.flatMap(flatSteps);
}

/** Sentences in order. `false` and `undefined` stand for those that do not apply. */
export type Sentences = readonly (string | false | undefined)[];

/** Returns the sentences that apply. */
export const presentSentences = (all: Sentences): string[] => all.flatMap((sentence) => sentence || []);

/** Joins sentences, and leaves out those that do not apply. */
export const sentences = (...all: Sentences): string =>
  presentSentences(all).reduce((text, next) => (text === '' ? next : t('{0} {1}', text, next)), '');
