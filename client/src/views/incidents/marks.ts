import {
  isStopOrKill,
  type Incident,
  type IncidentLine,
  type IncidentsAnswer,
  type LineLocation,
  type PageTarget,
  type Problem,
  type Step,
  targetOf,
} from '#protocol';

/** A cause as the Problems panel shows it, on one line of one file. */
export interface Mark {
  readonly at: LineLocation & Partial<Pick<IncidentLine, 'level' | 'text'>>;
  /** The id of the rule. */
  readonly id: string;
  readonly severity: 'error' | 'warning' | 'information';
  readonly title: string;
  readonly page: PageTarget;
  readonly steps: readonly Step[];
  /** How many incidents have this cause on these servers. */
  readonly times: number;
  readonly related: readonly IncidentLine[];
}

const CONFIGURATION = /(?:\.cfg(?:\.dynamic[^/]*)?|\/zookeeper\.properties)$/;

/**
 * Returns a mark for each cause on the deciding line of its latest occurrence, and another on its line in
 * zoo.cfg.
 */
export function marksOf({ incidents, problems }: IncidentsAnswer): Mark[] {
  const byCause = new Map<string, { found: Incident | Problem; times: number }>();
  for (const found of [...incidents, ...problems]) {
    const { id, servers } = found.cause;
    const key = JSON.stringify([found.ensemble, id, servers]);
    byCause.set(key, { found, times: (byCause.get(key)?.times ?? 0) + 1 });
  }
  return [...byCause.values()].flatMap(({ found, times }) => {
    const { cause, lines, title } = found;
    const deciding =
      lines.find(({ uri, line }) => uri === cause.at?.uri && line === cause.at.line) ?? cause.at ?? lines[0];
    const setting = lines.find((line) => line !== deciding && CONFIGURATION.test(line.uri));
    return [deciding, setting].flatMap((at) =>
      at
        ? {
            at,
            id: cause.id,
            severity: severityOf(found),
            title,
            page: targetOf(found),
            steps: cause.steps ?? [],
            times,
            related: lines.filter((line) => line !== at),
          }
        : [],
    );
  });
}

function severityOf(found: Incident | Problem): Mark['severity'] {
  if (!('kind' in found)) return 'warning';
  if (found.open ?? found.noWritesMs > 0) return found.kind === 'rolling-restart' ? 'information' : 'error';
  return isStopOrKill(found.cause) ? 'information' : 'warning';
}

/**
 * Returns the columns to underline: the level, else the separator after the timestamp, else the first word of
 * the message. Timestamps, ids and GC pauses are avoided, so that the diagnostic does not push their hovers
 * out of view.
 */
export function columnsOf(
  { level, text = '' }: Mark['at'],
  line: string,
): readonly [start: number, end: number] {
  for (const word of [level, /[:\]] /.exec(line)?.[0], text.split(' ', 1)[0]]) {
    const start = word ? line.indexOf(word) : -1;
    if (word && start >= 0) return [start, start + word.length];
  }
  return [Math.max(0, line.length - 1), line.length];
}
