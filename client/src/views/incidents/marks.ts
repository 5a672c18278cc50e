import {
  type IncidentLine,
  type IncidentsWithUnassigned,
  isStopOrKill,
  type LineLocation,
  type ListedFinding,
  type PageTarget,
  pageTargetOf,
} from '#protocol';

/** A cause as the Problems panel shows it, on one line of one file. */
export interface CauseMark {
  readonly at: LineLocation & Partial<Pick<IncidentLine, 'level' | 'text'>>;
  /** The id of the rule. */
  readonly id: string;
  readonly severity: 'error' | 'warning' | 'information';
  readonly title: string;
  readonly page: PageTarget;
  /** How many incidents have this cause on these servers. */
  readonly occurrences: number;
  readonly related: readonly IncidentLine[];
}

const CONFIG_FILE = /(?:\.cfg(?:\.dynamic[^/]*)?|\/zookeeper\.properties)$/;

/**
 * Returns a mark for each cause, on a line of its latest occurrence. A cause with evidence in zoo.cfg gets a second
 * mark there. Decoded files get no mark and no link, because the panel would open them at their first line.
 */
export function causeMarksOf({
  incidents,
  problems,
  decodedFiles = [],
}: IncidentsWithUnassigned): CauseMark[] {
  const isText = ({ uri }: LineLocation): boolean => !decodedFiles.includes(uri);
  const byCause = new Map<string, { entry: ListedFinding; occurrences: number }>();
  for (const entry of [...incidents, ...problems]) {
    const { id, servers } = entry.cause;
    const key = JSON.stringify([entry.ensemble, id, servers]);
    byCause.set(key, { entry, occurrences: (byCause.get(key)?.occurrences ?? 0) + 1 });
  }
  return [...byCause.values()].flatMap(({ entry, occurrences }) => {
    const { cause, title } = entry;
    const lines = entry.lines.filter(isText);
    const causeLine = chooseLine(cause, lines, cause.at && isText(cause.at) ? cause.at : undefined);
    const settingLine = lines.find((line) => line !== causeLine && CONFIG_FILE.test(line.uri));
    return [causeLine, settingLine].flatMap((at) =>
      at
        ? {
            at,
            id: cause.id,
            severity: severityOf(entry),
            title,
            page: pageTargetOf(entry),
            occurrences,
            related: lines.filter((line) => line !== at),
          }
        : [],
    );
  });
}

/**
 * Chooses a line of a server at fault, because the Explorer colours the marked file and its folders. Only if those
 * servers have no line is another file marked.
 */
function chooseLine(
  { servers }: ListedFinding['cause'],
  lines: readonly IncidentLine[],
  causeAt: LineLocation | undefined,
): CauseMark['at'] | undefined {
  const causeLine = lines.find(({ uri, line }) => uri === causeAt?.uri && line === causeAt.line) ?? causeAt;
  const atFault = lines.filter((line) => servers.some(({ node }) => node === line.node));
  const isCauseAtFault = atFault.some(({ uri }) => uri === causeAt?.uri);
  if (isCauseAtFault || atFault.length === 0) return causeLine ?? lines[0];
  const showsTrouble = ({ role, uri }: IncidentLine): boolean => role !== 'end' && !CONFIG_FILE.test(uri);
  return atFault.find(showsTrouble) ?? atFault[0];
}

/**
 * Returns `error` for an incident that is ongoing or stopped writes, and `information` for a deliberate stop.
 */
function severityOf(entry: ListedFinding): CauseMark['severity'] {
  if (entry.findingType === 'problem') return 'warning';
  if (entry.open ?? entry.noWritesMs > 0)
    return ['rolling-restart', 'planned-work'].includes(entry.kind) ? 'information' : 'error';
  return isStopOrKill(entry.cause) ? 'information' : 'warning';
}

/**
 * Returns the columns to underline: the level, else the separator before the message, else the first word of
 * the message. Timestamps, ids, tcpmon fields and GC pauses are avoided, so that the diagnostic does not push their hovers
 * out of view.
 */
export function underlineRange(
  { level, text = '' }: CauseMark['at'],
  line: string,
): readonly [start: number, end: number] {
  const written = level ?? /\b(?:INFO|WARN(?:ING)?|ERROR|FATAL)\b/.exec(line)?.[0];
  const exception = /\b[A-Z]\w{1,80}(?:Exception|Error)\b/.exec(line)?.[0];
  for (const word of [
    written,
    exception,
    /[:\]] (?![\d.,]{1,20}: )\[?/.exec(line)?.[0],
    text.split(' ', 1)[0],
  ]) {
    const start = word ? line.indexOf(word) : -1;
    if (word && start >= 0 && line[start + word.length] !== '=') return [start, start + word.length];
  }
  return [Math.max(0, line.length - 1), line.length];
}
