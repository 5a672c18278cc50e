import { categoryOf, type Incident, type IncidentCause } from '#protocol';
import { clientsIn } from './clients.ts';
import { countBefore } from './counts.ts';
import type { ChartModel, TimelineModel } from './model.ts';
import { coveredFor, coversAll, isReadWhole } from './noData.ts';
import type { RowTest } from './rows.ts';
import { overlaps, type TimeSpan, withMargin } from './span.ts';

const HEAP_CHART = 'heap-after-gc';

/** The time range shown around an instant. */
export const CONTEXT_MS = 60_000;

/** Returns the view that shows an incident with some time around it. */
export function viewOfIncident(incident: Incident, bounds: TimeSpan): TimeSpan {
  // Evidence may precede the incident: a link is cut one timeout before anybody notices.
  const firstEvidence = Math.min(incident.from, ...incident.lines.map(({ instant }) => instant));
  const from = Math.max(firstEvidence, incident.from - CONTEXT_MS);
  const to = incident.endUnknown ? incident.to + CONTEXT_MS / 2 : incident.to;
  return withMargin({ from, to }, 0.3, bounds);
}

/** Returns the selected incident, while the view shows no other time than that around it. */
export function incidentInFocus(
  model: TimelineModel,
  index: number | undefined,
  view: TimeSpan,
): Incident | undefined {
  if (index === undefined) return undefined;
  const incident = model.incidents[index];
  if (!incident) return undefined;
  const { from, to } = viewOfIncident(incident, model);
  // Clamping a view may round its ends.
  return view.from >= from - 1 && view.to <= to + 1 ? incident : undefined;
}

/** Creates the test for the rows while no incident is selected. */
export function rowsOfAllTime(model: TimelineModel): RowTest {
  const causes = [...model.incidents.flatMap(causesOf), ...model.problems.map(({ cause }) => cause)];
  const showsHeap = involvesHeap(causes, model, model);
  return (kind, index) => kind !== 'chart' || showsHeap || model.charts[index]?.name !== HEAP_CHART;
}

const causesOf = ({ cause, outages }: Incident): Pick<IncidentCause, 'id'>[] => [
  cause,
  ...outages.flatMap(({ fault }) => fault ?? []),
];

/** Whether a cause is a pause or a lack of memory, or a GC paused a server within a span. */
const involvesHeap = (
  causes: readonly Pick<IncidentCause, 'id'>[],
  span: TimeSpan,
  { lanes }: TimelineModel,
): boolean =>
  causes.some((cause) => ['jvm-pause', 'memory'].includes(categoryOf(cause))) ||
  lanes.some(({ still }) => still.some((pause) => pause.cause === 'gc' && overlaps(pause, span)));

/** Creates the test for the rows that show something about an incident. Every server keeps its row. */
export function rowsAbout(incident: Incident, model: TimelineModel): RowTest {
  const span = viewOfIncident(incident, model);
  const clientCount = clientsIn(model, span).length;
  // The rows also say how many problems have none.
  const hasUnplacedProblems = model.problemRows.flat().length < model.problems.length;
  return (kind, index) => {
    switch (kind) {
      case 'problem':
        return (
          hasUnplacedProblems || (model.problemRows[index] ?? []).some((problem) => overlaps(problem, span))
        );
      case 'changes':
        return model.changes.some(({ instant }) => span.from <= instant && instant <= span.to);
      case 'clients':
      case 'client':
        return index < clientCount;
      case 'counted': {
        const times = model.counted[index]?.times;
        return times !== undefined && countBefore(times, span.to + 1) > countBefore(times, span.from);
      }
      case 'chart': {
        const chart = model.charts[index];
        return chart !== undefined && isChartAbout(chart, incident, span, model);
      }
      default:
        return true;
    }
  };
}

/** A chart that lacks data stays, because leaving it out would read as "none". So does one that the user chose. */
function isChartAbout(chart: ChartModel, incident: Incident, span: TimeSpan, model: TimelineModel): boolean {
  const { lanes } = model;
  if (chart.template !== undefined) return true;
  if (chart.name === HEAP_CHART && !involvesHeap(causesOf(incident), span, model)) return false;
  if (!isReadWhole(chart) || !lanes.every((lane) => coversAll(coveredFor(chart, lane), span))) return true;
  // A level is drawn as a line from the value before the span to that after it.
  const isLevel = !chart.isSum && chart.name !== 'silent';
  return chart.lines.some(({ times, values }) => {
    const first = countBefore(times, span.from) - Number(isLevel);
    const end = countBefore(times, span.to + 1) + Number(isLevel);
    return values.slice(Math.max(0, first), end).some((value) => value > 0);
  });
}
