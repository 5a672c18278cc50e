import type { KnownBug } from './knownBug.ts';
import type { LineLocation } from './lineLocation.ts';

export interface ServerName {
  node: string;
  myid?: number;
}

/** How strongly the logs support a cause. */
export type Certainty = 'proven' | 'likely' | 'possible';

export type CauseCategory =
  | 'jvm-pause'
  | 'frozen'
  | 'cpu-starved'
  | 'ended'
  | 'memory'
  | 'disk'
  | 'data-damaged'
  | 'epoch'
  | 'network'
  | 'dns'
  | 'unreachable-port'
  | 'bind-address'
  | 'config-mismatch'
  | 'duplicate-id'
  | 'sync-timeout'
  | 'tls'
  | 'auth'
  | 'file-limit'
  | 'connection-limit'
  | 'packet-too-large'
  | 'newer-zxid'
  | 'overload'
  | 'slow-ping'
  | 'clock'
  | 'probes'
  | 'client-gc'
  | 'client-frozen'
  | 'client-link'
  | 'client-ended'
  | 'client-silent'
  | 'client-request'
  | 'server-paused'
  | 'quorum-lost'
  // The session was closed normally, and did not expire.
  | 'closed-in-order'
  | 'session-churn'
  | 'internal-error'
  | 'unknown';

/**
 * The cause of an incident or problem. In any text of an incident, problem or cause, quoted log text is
 * enclosed in “ and ”.
 */
export interface IncidentCause {
  /** `category/detail`, stable: `dns/peer-unresolved`. docs/reference/causes.md lists them. */
  id: string;
  certainty: Certainty;
  /** The servers on which the operator has to act. May be empty. */
  servers: ServerName[];
  /** For a partition: the servers that reached only each other, and those that had a quorum without them. */
  sides?: { cutOff: ServerName[]; quorum: ServerName[] };
  /** What to do or check next: the text of all `steps`. Absent only if nothing is wrong. */
  fix?: string;
  /** The same advice as ordered steps, with commands and risks. */
  steps?: Step[];
  /** A coarser grouping than the category in `id`. `stood-still` is a freeze, and `ended` a stop or kill. */
  kind: 'stood-still' | 'jvm-pause' | 'ended' | 'crashed' | 'disk' | 'network' | 'clients' | 'unknown';
  /** A short description: `Full GC (Ergonomics) lasting 12.9 s`. */
  words: string;
  at?: LineLocation;
  /** Present if the fault no longer showed from this time on. If only a join shows that, `steps` keeps the repair. */
  fixedAt?: number;
  /** A ZooKeeper bug that matches the logs and the version. */
  knownBug?: KnownBug;
}

/** What a step puts at risk: data, availability or security. */
export type Risk = 'data' | 'outage' | 'security';

/** One step of the advice for a cause. */
export interface Step {
  words: string;
  /**
   * For a shell on the server's host, or for PowerShell if it runs Windows. Capitals such as `CLIENT_PORT` are
   * placeholders.
   */
  command?: string;
  risk?: Risk;
  /** Set on the step that captures the next occurrence. It is shown once, at the end. */
  forNextTime?: true;
  /** For a step that asks for the unusual lines: its words without the command, to be shown as a link. */
  linkToUnusual?: string;
  /** Set if the step only asks what ran just before. The answer replaces it, if the host's logs have one. */
  asksWhatRan?: true;
  /** Set if the step's command collects the logs that it asks for. Not part of the terminal's JSON. */
  collectsLogs?: LogSource;
  /** Set on the step which says that nothing is to be done. Only the JSON has that step, without this field. */
  isHidden?: true;
  /** Set on a final check: that its servers are serving, or can connect to a peer. */
  verifies?: 'serving' | 'connection';
  /** Set if the step checks an action that can cause the fault. Not part of the terminal's JSON. */
  checksAction?: true;
  /** Set on the repair of a cause that is not proven, which short outputs leave out. Not part of the terminal's JSON. */
  awaitsProof?: true;
  /** The suspected cause that the step looks into. A recurrence that rules it out does not have the step. */
  suspect?: Suspect;
  /** The servers to do it on, in this order. */
  servers?: ServerName[];
}

export type Suspect = 'gc' | 'disk' | 'mtu';

/** Where `log-lens collect` fetches logs, and from which day on. */
export interface LogSource {
  /** Empty if they are not known. */
  hosts: string[];
  isNamespace: boolean;
  since?: string;
}
