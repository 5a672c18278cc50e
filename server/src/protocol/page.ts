import type { Finding, Incident, IncidentsAnswer, ListedFinding, ListRow, Problem } from './incidents.ts';

/** Asks for the diagnosis of some log lines, without other logs. */
export interface ExplainParams {
  text: string;
  /** Where the text comes from. Line numbers in the evidence are relative to the text. */
  source: 'selection' | 'clipboard';
}

/**
 * The argument of the client's command `logLens.showSummary`. It identifies a page so that it can be found
 * again in a newer answer. `is` is the kind of page, and `began` the start of its subject.
 */
export type PageTarget =
  | { readonly is: 'summary' }
  | FindingTarget
  | UnusualTarget
  | ZnodesTarget
  /** With `rotatedWith`, it lists the files that share a row with the file of that URI. */
  | { readonly is: 'files'; readonly rotatedWith?: string }
  | { readonly is: 'session'; readonly id: string }
  | { readonly is: 'lines'; readonly lines: ExplainParams };

export type FindingTarget =
  /** A recurrence is named by its first incident. */
  | { readonly is: 'incident' | 'recurrence'; readonly began: number; readonly ensemble: string }
  /** With `at`, the page is about the occurrence that began then. */
  | { readonly is: 'problem'; readonly began: number; readonly title: string; readonly at?: number };

/** What is unusual before one finding, or before all. */
export interface UnusualTarget {
  readonly is: 'unusual';
  readonly about?: FindingTarget;
  readonly isFurtherBack?: boolean;
}

/** The copies of the data, or a subtree of them. `copy` is the index of the one whose subtrees are listed. */
export interface ZnodesTarget {
  readonly is: 'znodes';
  readonly path?: string;
  readonly copy?: number;
}

export interface UnusualSubject {
  readonly target: UnusualTarget;
  /** The findings that the target is about. */
  readonly findings: readonly ListedFinding[];
}

export function pageTargetOf(finding: Finding): ListRow {
  if (finding.findingType !== 'problem' && finding.listedAs) return finding.listedAs;
  if (finding.findingType === 'incident' || finding.findingType === 'disruption')
    return { is: 'incident', began: finding.from, ensemble: finding.ensemble };
  return { is: 'problem', began: finding.from, title: finding.title };
}

/**
 * The subject of a page. The client sends its own data, so that the page agrees with the list that it shows.
 */
export type PageSubject =
  | { summary: IncidentsAnswer }
  /** `recurrence` is an index into `recurrences`. */
  | { answer: IncidentsAnswer; recurrence: number }
  | { incident: Incident }
  | { problem: Problem; at?: number }
  | { unusual: UnusualSubject }
  | { znodes: ZnodesTarget }
  /** `notes` are the caveats of the incidents, such as a missing log. */
  | { files: { rotatedWith?: string; notes?: string[] } }
  | { lines: ExplainParams }
  /** `decodeOnly` answers immediately with what the id encodes, for display while the logs are read. */
  | { session: string; decodeOnly?: boolean };

export interface PageParams {
  about: PageSubject;
  /**
   * The time zone to show, in minutes east of UTC. A session's page uses the time zone of its logs instead.
   */
  zoneOffsetMinutes?: number;
  /** True if the logs do not show that time zone. */
  zoneAssumed?: boolean;
  /** Answers with only the top of the page, for display while the logs are compared. */
  isDraft?: boolean;
  /** Makes a draft say that the comparison was cancelled. */
  isCancelled?: boolean;
  /** Receives the share of the logs that has been compared, from 0 to 1, as `$/progress`. */
  progressToken?: string;
}

/**
 * A page for an editor to show. All log text in it is escaped, and its only links are `command:` links of
 * {@link PAGE_COMMANDS}.
 */
export interface EditorPage {
  /** Plain text, for its tab. */
  title: string;
  /** HTML without a script. */
  body: string;
  /**
   * CSS whose colours are variables: `--text`, `--soft`, `--line`, `--page` and those of the timeline strip.
   */
  style: string;
}

/**
 * The client's commands that a page links to. Their arguments are `{uri, line}`, a {@link PageTarget},
 * `{text}`, `{around}`, `{ofPage}`, and a `FileSelection` for the last two.
 */
export const PAGE_COMMANDS = {
  openLine: 'logLens.openEvidence',
  showPage: 'logLens.showSummary',
  copy: 'logLens.copyText',
  allLogs: 'logLens.mergeAround',
  setClock: 'logLens.setClock',
  assignServer: 'logLens.assignServer',
} as const;
