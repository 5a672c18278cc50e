import type { Advice, Sentences } from '../advice/step.ts';
import type { Cluster, Server, ServerPause } from '../facts/cluster.ts';
import type { Evidence } from '../facts/evidence.ts';
import type { Sides } from '../facts/links/sides.ts';
import type { Disruption, KnownOutage } from '../facts/sessions/disruption.ts';
import type { History } from '../facts/state/history/history.ts';
import type { ServerOutage } from '../facts/state/outages/outages.ts';
import type { Instant, Interval, Span } from '../log/instant.ts';
import type { CauseCategory, Certainty, IncidentCause, LineLocation } from '../protocol/incidents.ts';

/** What holds for every finding of a rule. A trait that is not set does not hold. `traits.ts` reads them. */
export interface RuleTraits {
  /**
   * No server can join with this fault, so a later join shows its end. Not for a full heap or a slow sync,
   * which come back after a restart, nor for damage that a server takes over with its leader's snapshot.
   */
  readonly blocksJoining?: true;
  /** With `blocksJoining`: a process reads the faulty setting only at startup, so no repair lacks a restart. */
  readonly needsRestart?: true;
  /** With `blocksJoining`: the fault may only keep a server from one leader, and not from the next. */
  readonly dependsOnLeader?: true;
  /** The ensemble lost data. Not for damage that only stops one server, while the others still have the data. */
  readonly losesData?: true;
  /** It is never the same fault as another cause in its category. */
  readonly isDistinctFault?: true;
  /** Working clients were refused or lost their sessions. Not for a failed login, which may be a stray client. */
  readonly harmsClients?: true;
  /** It is part of ordinary life: a client that is gone needs no session, and applications expect NoNode. */
  readonly isOrdinaryForClients?: true;
  /** It says how the process ended (stopped, killed, crashed), but names no underlying fault. */
  readonly isOnlyProcessEnd?: true;
  /** A planned restart would leave the same lines. */
  readonly mayBePlanned?: true;
  /** It cannot account for the errors that a server logged at the time. Implied for an unknown cause. */
  readonly explainsNoErrors?: true;
  /** The root cause is still open, so it helps to list what was ruled out. Implied for an unknown cause. */
  readonly lacksRootCause?: true;
  /** It only turns another fault into an outage. Its `text` is a sentence, which the summary adds to that fault. */
  readonly isAggravating?: true;
  /** The cause is a time in which a process did not run. A `freeze` has no GC pause to explain it. */
  readonly stall?: 'freeze' | 'jvm-pause' | 'client-pause';
}

/**
 * One cause: how it is recognised, what it is called, and what to do about it. Each optional method answers
 * one question, and returns nothing if this cause does not apply.
 */
export interface Rule extends RuleTraits {
  /** Stable: it appears in JSON, and is the anchor in docs/reference/causes.md. */
  readonly id: `${CauseCategory}/${string}`;
  /** The coarser category that the JSON has had since its first release. */
  readonly kind: IncidentCause['kind'];
  /** The rule's section of docs/reference/causes.md, in Markdown. */
  readonly doc: {
    readonly title: string;
    readonly evidence: string;
    /**
     * The most similar other cause that produces the same lines, and how to distinguish the two. Required if
     * the rule can answer `likely`.
     */
    readonly lookalike?: string;
    readonly fix: string;
  };
  /** Why did the server stop being available? */
  whyDown?(outage: ServerOutage, cluster: Cluster): RuleResult<OutageFinding>;
  /** Why did it not join, or not come back? */
  whyNotJoined?(outage: ServerOutage, cluster: Cluster): RuleResult<OutageFinding>;
  /** Which cause do simultaneous outages share? Called once each has its own cause. */
  sharedCause?(outages: readonly DiagnosedOutage[], cluster: Cluster): RuleResult<SharedFinding>;
  /** Which fault explains a series of restarts that would otherwise look planned? */
  whyRestarted?(stops: readonly DiagnosedOutage[], cluster: Cluster): RuleResult<OutageFinding>;
  /** Why was one session disrupted? */
  whyDisrupted?(disruption: Disruption, cluster: Cluster, history: History): RuleResult<SessionFinding>;
  /** What is wrong although no server lost its role? */
  problems?(cluster: Cluster): Promise<ProblemFinding[]> | ProblemFinding[];
}

type RuleResult<Result> = Promise<Result | undefined> | Result | undefined;

/** The fields of every finding. Texts are translated, and quote log text only through `quoteLog`. */
interface BaseFinding {
  /**
   * `proven` if a line states the cause. `likely` if a second, independent line supports it, such as one that
   * shows the other side running. A quiet log is no such line. Otherwise `possible`, which needs a `guess`.
   */
  readonly certainty: Certainty;
  /** What is said instead if the cause is only `possible`. The engine removes it from all other findings. */
  readonly guess?: Guess | undefined;
  /** The texts that say "probably" or "possibly" themselves. If it is unproven, the engine adds that to the others. */
  readonly hedgedTexts?: readonly ('label' | 'text' | 'verbPhrase' | 'verbPhraseForAll' | 'sentences')[];
  /** Where the operator has to act. */
  readonly servers: readonly Server[];
  /** The cause in two or three words: `Disk full`. */
  readonly label: string;
  /** `label` without its length, if it has one. Findings with the same one are counted together. */
  readonly plainLabel?: string;
  /**
   * What to do or check next, built from the procedures in `advice/`. Called only for findings that are
   * shown.
   */
  readonly fix: Advice;
  /** The lines that support the finding, most decisive first. */
  readonly evidence: readonly (Evidence | undefined)[];
  /** The known bug that explains the finding. Set by the engine from `bugs/`, not by rules. */
  readonly knownBug?: NonNullable<IncidentCause['knownBug']>;
  /** Set if the logs show that the fault was fixed. `repairs.ts` sets it for faults that prevent joining. */
  readonly repair?: Repair | undefined;
  /** What is still worth doing after a repair. */
  readonly prevention?: Advice | undefined;
}

/**
 * The form of a finding whose cause nothing supports. Its texts state only what was observed, and its steps
 * only check. The fields that it lacks are those of the finding, which must then keep to the same limits.
 */
export interface Guess extends Partial<
  Pick<OutageFinding, 'label' | 'verbPhrase' | 'verbPhraseForAll' | 'text'>
> {
  /** The causes that fit, as a list of nouns: `a firewall, or a host that is down`. They follow the details. */
  readonly suspects?: string;
  /** The steps that tell the suspects apart. They replace `fix`. */
  readonly checks?: Advice;
}

/** Evidence that a fault was fixed. */
export interface Repair {
  /** The time by which the fault was gone. */
  readonly at: Instant;
  /** A sentence that reports the repair and its time. */
  readonly text: string;
  /** True if no line shows a repair, and the server merely joined. The advice then stays. */
  readonly isOnlyJoin?: true;
}

/** The cause of one outage. */
export interface OutageFinding extends BaseFinding {
  /** What the server did, as the words that follow its name: `ran out of disk space`. */
  readonly verbPhrase: string;
  /** The verb phrase for several servers, given all their findings. Defaults to `verbPhrase`. */
  readonly verbPhraseForAll?: (findings: readonly OutageFinding[]) => string;
  /** The cause without a subject: `fsync took 12 s`. Defaults to `verbPhrase`. */
  readonly text?: string;
  /** An extra sentence, shown after the one that states the cause. */
  readonly detail?: string;
  /** A sentence about a circumstance that is no fault itself, such as a tight timeout. */
  readonly remark?: string | undefined;
  /** Set if its server was cut off together with others. */
  readonly sides?: Sides | undefined;
  /** True if a CPU limit may explain it as well as the network does. */
  readonly mayBeThrottled?: true;
  /** True if the server still gets no answer to its votes, so that it may need a restart after the repair. */
  readonly hasUnansweredVotes?: true;
  /** Evidence that is costly to find. It is read only for incidents that are shown. */
  readonly moreEvidence?: () => Promise<(Evidence | undefined)[]>;
  /** When the fault began, if that was before the server noticed. */
  readonly since?: Instant;
  /** Overrides the rule's `kind`. */
  readonly kind?: IncidentCause['kind'];
  /** True if the server only lost its leader or its followers, so the fault is elsewhere. */
  readonly isEffect?: true;
  /** True if the finding only describes what happened. Any finding of a real cause wins over it. */
  readonly isSymptom?: true;
  /** True if it shows how the server failed, but not why. A likely cause wins over it, and a guess does not. */
  readonly isMechanism?: true;
  /** True if the finding is worth knowing beside the cause, but is no fault itself. */
  readonly isRemark?: true;
  /** When the fault held the server up, unless that is its `pause`. `explainsEffect.ts` compares it with the outage. */
  readonly stall?: Span;
  /** The pause or freeze that is the cause. */
  readonly pause?: ServerPause;
  /** A longer pause that followed it in the same outage. */
  readonly longerPause?: ServerPause;
  /**
   * Set if the process ended. Whether it was stopped on purpose, as in a rolling restart: `yes` for an orderly
   * stop, `maybe` if the logs do not show how it ended, and `no` for a failure.
   */
  readonly plannedRestart?: 'yes' | 'maybe' | 'no';
}

/** The cause of a session's disruption. Its `fix` has no steps if nothing is wrong. */
export interface SessionFinding extends Omit<OutageFinding, 'verbPhrase'> {
  /** One clause: `the client paused 56 s for GC`. */
  readonly text: string;
  /** A sentence on what may be wrong with the server. It is left out where that server's own lines say more. */
  readonly suspicion?: string;
  /** Findings of one rule are counted together only if this is equal. */
  readonly variant?: string;
  /** The outage that the client suffered from. Its incident's cause and steps are added to the finding. */
  readonly behind?: KnownOutage;
  /** True if no log shows why its servers were down. A problem of theirs at that time then adds its cause and steps. */
  readonly lacksServerLog?: true;
  /** Lines of the client that follow from this cause. A problem of these lines alone is not listed. */
  readonly accountsFor?: readonly LineLocation[];
  /** True if `label` says that the session expired. */
  readonly namesExpiry?: true;
}

/** A cause that several outages share. */
export interface SharedFinding extends OutageFinding {
  /** The outage that the cause explains directly. */
  readonly outage: DiagnosedOutage;
  /** The outages that are only side effects of that one. */
  readonly effects?: readonly DiagnosedOutage[];
  /** The outages whose servers had the same fault, each with its own finding. */
  readonly joined?: ReadonlyMap<DiagnosedOutage, OutageFinding>;
  /** True if the outage keeps its cause, and gains the `text`, evidence and advice of this finding. */
  readonly isAdditional?: true;
}

/** Harm or misconfiguration without an outage. Repeated occurrences are one problem with a count. */
export interface ProblemFinding extends BaseFinding, Interval {
  /** What is wrong. The first sentence is the headline, and a summary adds the second. */
  readonly sentences: Sentences;
  /** What the application did as a result. */
  readonly effects?: readonly string[];
  /** If its servers ended or could not start, the clause that says so to their clients: `server 1 was killed`. */
  readonly whyDown?: string;
  readonly count: number;
  /** True if only a part of large logs was counted. */
  readonly atLeast?: true;
  /** If it counts the stalls of a server: the longest, in ms. */
  readonly longestStallMs?: number;
  /** Who is affected, if not one of `servers`: for example, the address of a client. */
  readonly subject?: string;
  /** The lines that `count` counts, in time order. Correlate shows those around its own line. */
  readonly occurrences?: readonly (LineLocation & { readonly at: Instant; readonly text?: string })[];
  /** True if every occurrence is an event for other clients, as when a lock is released. */
  readonly affectsOthers?: true;
  /** Describes one of `occurrences`, if they differ in more than their time. */
  readonly describeOccurrence?: (
    index: number,
  ) => Promise<Pick<ProblemFinding, 'sentences' | 'effects' | 'fix' | 'evidence'>>;
}

/** A finding with the rule that made it. */
export type Diagnosed<Result> = Result & Pick<Rule, 'id' | 'kind'>;

/** An outage with its causes. `from` is when the fault began. */
export interface DiagnosedOutage extends ServerOutage {
  /** Why the outage began, or why the server never joined. */
  readonly cause: Diagnosed<OutageFinding>;
  /** Why the server did not rejoin, if that has a different cause. */
  readonly joinFailure?: Diagnosed<OutageFinding>;
  /** Replaces `joinFailure` if that only delayed the end of a long stop. */
  readonly lateFailure?: Diagnosed<ProblemFinding>;
  /** True if the server keeps failing to rejoin, and `joinFailure` is only a symptom. */
  readonly isStuck?: true;
  /** Other proven causes. */
  readonly alsoSeen: readonly Diagnosed<OutageFinding>[];
  /** True if the fault was with this server, and not with its leader or the others. */
  readonly isOwnFault: boolean;
}

/**
 * Picks the outage to blame among some that began together: the leader's if it was at fault, else the first
 * at fault, else the first.
 */
export function firstAtFault(outages: readonly DiagnosedOutage[]): DiagnosedOutage {
  const faults = outages.filter(({ isOwnFault }) => isOwnFault);
  const [earliest = outages[0] as DiagnosedOutage] = faults;
  const leader = faults.find(({ lostRole }) => lostRole.role === 'leading');
  return leader && leader.from <= earliest.from + leader.server.timeoutMs ? leader : earliest;
}
