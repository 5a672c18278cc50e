import type { EnsembleChoice } from '#protocol';
import type { Services } from '../services.ts';
import type { IncidentBranch } from '../views/incidents/branches.ts';
import { TimelinePanel } from '../views/timeline/panel.ts';
import type { TimelineTarget } from '../webview/messages.ts';
import { correlateAndPick } from './correlate.ts';
import { type LineArgument, requestLineTime } from './lineTime.ts';
import { saveReportAbout } from './saveReport.ts';

/** Opens the timeline, at an incident if one is given. */
export function showTimeline(services: Services, branch: IncidentBranch | undefined): Promise<void> {
  const incident = branch?.kind === 'incident' ? branch.incident : undefined;
  openPanel(services, incident && { type: 'incident', incidentStart: incident.from, text: incident.words }, {
    ensemble: incident?.ensemble,
  });
  return Promise.resolve();
}

/** Opens the timeline at the time of a line. */
export async function showInTimeline(services: Services, argument: LineArgument): Promise<void> {
  const { instant, node, uri } = await requestLineTime(services.server, argument);
  openPanel(services, { type: 'instant', instant, node }, { uri });
}

function openPanel(services: Services, target: TimelineTarget | undefined, choice: EnsembleChoice): void {
  const actions = {
    correlate: (from: number, to: number) =>
      correlateAndPick(
        services,
        { time: new Date((from + to) / 2).toISOString(), windowMs: Math.max(1, (to - from) / 2) },
        undefined,
      ),
    merge: (from: number, to: number) => services.merged.show({ from, to, around: from }),
    report: (from: number, to: number) => saveReportAbout(services, { from, to }),
  };
  TimelinePanel.show(services, services.dist, actions, target, choice);
}
