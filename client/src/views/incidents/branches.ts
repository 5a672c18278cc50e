import {
  type Change,
  dayText,
  hasTimeline,
  type Incident,
  type IncidentsAnswer,
  type IncidentsWithUnassigned,
  type ListedFinding,
  otherNotes,
  type PageTarget,
  type Problem,
  type TitleParts,
} from '#protocol';

/** How the view formats times: in one time zone, and with the date if the logs span several days. */
export interface TimeFormat {
  readonly offsetMinutes: number;
  /** The day of all logs, as `2023-10-25`. Absent if they span several. */
  readonly onlyDay: string | undefined;
}

/** Incidents that share a row: an entry of the summary, or a recurrence. */
interface IncidentGroup {
  readonly title: string;
  readonly titleParts?: TitleParts;
  readonly words: string;
  readonly incidents: readonly number[];
}

/** A row of the "Incidents" view. */
export type IncidentBranch =
  | {
      readonly kind: 'incident';
      readonly incident: Incident;
      /** 1-based, as in the timeline and the report. */
      readonly number: number;
      readonly timeFormat: TimeFormat;
      /** Set if the logs come from several ensembles. */
      readonly showsEnsemble?: true;
    }
  | {
      readonly kind: 'problem';
      readonly problem: Problem;
      readonly timeFormat: TimeFormat;
      /** Whether data was lost or has diverged. */
      readonly harmsData: boolean;
      readonly showsEnsemble?: true;
    }
  | { readonly kind: 'summary' | 'allLogs' | 'timeline' | 'unusual' }
  | {
      readonly kind: 'recurrence';
      readonly recurrence: IncidentGroup;
      readonly target: PageTarget;
      readonly first: Incident;
      readonly incidents: readonly Incident[];
      readonly timeFormat: TimeFormat;
    }
  | { readonly kind: 'change'; readonly change: Change; readonly timeFormat: TimeFormat }
  /** Changes without a known effect, folded into one row. */
  | { readonly kind: 'changes'; readonly changes: readonly Change[]; readonly timeFormat: TimeFormat }
  | { readonly kind: 'reading' | 'znodes'; readonly count: number }
  | { readonly kind: 'files'; readonly unread: IncidentsAnswer['unread']; readonly notes: readonly string[] }
  /** All notes of one kind. */
  | { readonly kind: 'omission' | 'note' | 'timeNote'; readonly texts: readonly string[] }
  /** A log whose server is unknown, and the note that says why. */
  | { readonly kind: 'unassigned'; readonly uri: string; readonly note: string }
  | { readonly kind: 'error'; readonly text: string };

export type FindingBranch = Extract<IncidentBranch, { kind: 'incident' | 'problem' | 'recurrence' }>;

function findingsIn(row: FindingBranch): readonly ListedFinding[] {
  if (row.kind === 'recurrence') return row.incidents;
  return [row.kind === 'problem' ? row.problem : row.incident];
}

/** Returns the children of a row, or the top-level rows. */
export function children(
  branch: IncidentBranch | undefined,
  answer: IncidentsWithUnassigned,
): IncidentBranch[] {
  if (!branch) return rootRows(answer);
  if (branch.kind === 'changes') return branch.changes.map((change) => changeRow(change, branch.timeFormat));
  return branch.kind === 'recurrence'
    ? branch.recurrence.incidents.flatMap((index) => incidentRow(index, answer, branch.timeFormat))
    : [];
}

function rootRows(answer: IncidentsWithUnassigned): IncidentBranch[] {
  const {
    incidents,
    problems,
    ensembles,
    changes = [],
    omissions = [],
    unread,
    pending,
    servers,
    dataCopies,
  } = answer;
  const data: IncidentBranch[] = dataCopies ? [{ kind: 'znodes', count: dataCopies }] : [];
  // An empty view shows its welcome text, which says what to do.
  if (servers + incidents.length + problems.length + unread.length + pending.length === 0) return data;
  const timeFormat = timeFormatOf(answer);
  const groups = groupRows(answer, timeFormat);
  const all = [...incidents, ...problems];
  const places = new Map(answer.ranking?.map((position, place) => [all[position], place]));
  const placeOf = (row: FindingBranch): number =>
    Math.min(...findingsIn(row).map((finding) => places.get(finding) ?? 0));
  const recurringIndexes = new Set(groups.flatMap(({ recurrence }) => recurrence.incidents));
  const ensemble = ensembles.length > 1 && ({ showsEnsemble: true } as const);
  const tools = hasTimeline(answer)
    ? ([{ kind: 'allLogs' }, { kind: 'timeline' }, { kind: 'unusual' }] as const)
    : [];
  const findings = [
    ...groups,
    ...incidents.flatMap((_, index) =>
      recurringIndexes.has(index) ? [] : incidentRow(index, answer, timeFormat),
    ),
    ...problems.map((problem, index): FindingBranch => ({
      kind: 'problem',
      problem,
      timeFormat,
      harmsData: answer.summary.some((entry) => entry.problem === index && entry.harm === 'data'),
      ...ensemble,
    })),
  ].sort((a, b) => placeOf(a) - placeOf(b));
  const { unassigned = [], timeNotes = [] } = answer;
  const notes = otherNotes(answer).filter((text) => !unassigned.some(({ note }) => note === text));
  const caveats = notes.filter((text) => !timeNotes.includes(text));
  const hasFindings = findings.length > 0;
  return [
    ...(incidents.length + problems.length > 1 ? [{ kind: 'summary' } as const] : []),
    ...findings,
    ...foldedRow('omission', omissions),
    // Without a finding, the notes say how far the all-clear goes.
    ...(hasFindings ? [] : foldedRow('note', caveats)),
    ...changeRows(changes, timeFormat),
    ...(pending.length > 0 ? [{ kind: 'reading', count: pending.length } as const] : []),
    ...unassigned.map((log): IncidentBranch => ({ kind: 'unassigned', ...log })),
    ...foldedRow(
      'timeNote',
      notes.filter((text) => timeNotes.includes(text)),
    ),
    ...tools,
    ...data,
    { kind: 'files', unread, notes: hasFindings ? caveats : [] },
  ];
}

const MIN_GROUP_SIZE = 3;

/** Groups incidents as the summary does. An entry that joins several causes replaces their recurrences. */
function groupRows(
  { summary, recurrences, incidents }: IncidentsAnswer,
  timeFormat: TimeFormat,
): Extract<IncidentBranch, { kind: 'recurrence' }>[] {
  const entries = summary
    .filter((entry) => entry.incidents.length >= MIN_GROUP_SIZE)
    .map((entry): IncidentGroup => {
      const recurrence = entry.recurrence === undefined ? undefined : recurrences[entry.recurrence];
      const isSame = recurrence?.incidents.length === entry.incidents.length;
      return isSame ? recurrence : { title: entry.sentences?.[0] ?? entry.words, ...entry };
    });
  const covered = new Set(entries.flatMap((entry) => entry.incidents));
  const others = recurrences.filter(
    (recurrence) => !recurrence.incidents.some((index) => covered.has(index)),
  );
  return [...entries, ...others].flatMap((group) => {
    const all = group.incidents.flatMap((index) => incidents[index] ?? []);
    const [first] = all;
    if (!first) return [];
    const target: PageTarget =
      'example' in group
        ? { is: 'recurrence', began: first.from, ensemble: first.ensemble }
        : { is: 'summary' };
    return { kind: 'recurrence', recurrence: group, target, first, incidents: all, timeFormat };
  });
}

const changeRow = (change: Change, timeFormat: TimeFormat): IncidentBranch => ({
  kind: 'change',
  change,
  timeFormat,
});

/** More changes without a known effect than this are folded. */
const MAX_UNFOLDED_CHANGES = 2;

function changeRows(changes: readonly Change[], timeFormat: TimeFormat): IncidentBranch[] {
  const unknown = changes.filter(({ verdict }) => verdict === 'unknown');
  if (unknown.length <= MAX_UNFOLDED_CHANGES) return changes.map((change) => changeRow(change, timeFormat));
  return [
    ...changes.filter(({ verdict }) => verdict !== 'unknown').map((change) => changeRow(change, timeFormat)),
    { kind: 'changes', changes: unknown, timeFormat },
  ];
}

function incidentRow(
  index: number,
  { incidents, ensembles }: IncidentsAnswer,
  timeFormat: TimeFormat,
): FindingBranch[] {
  const incident = incidents[index];
  if (!incident) return [];
  return [
    {
      kind: 'incident',
      incident,
      number: index + 1,
      timeFormat,
      ...(ensembles.length > 1 && { showsEnsemble: true }),
    },
  ];
}

/** Returns the time format for an answer. Without a time zone of its own, it uses that of this machine. */
export function timeFormatOf({ incidents, problems, zoneOffsetMinutes, span }: IncidentsAnswer): TimeFormat {
  const [first] = incidents;
  const from = span?.from ?? first?.from ?? 0;
  const offsetMinutes = zoneOffsetMinutes ?? -new Date(from).getTimezoneOffset();
  const instants = [
    ...[...incidents, ...problems].map((finding) => finding.from),
    ...(span ? [span.from, span.to] : []),
  ];
  const days = new Set(instants.map((instant) => dayText(instant, offsetMinutes)));
  return { offsetMinutes, onlyDay: days.size === 1 ? [...days][0] : undefined };
}

const foldedRow = (kind: 'omission' | 'note' | 'timeNote', texts: readonly string[]): IncidentBranch[] =>
  texts.length === 0 ? [] : [{ kind, texts }];
