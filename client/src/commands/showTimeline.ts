import { t } from '@vscode/l10n';
import type { ChartedMessage, EnsembleChoice } from '#protocol';
import type { Services } from '../services.ts';
import type { IncidentBranch } from '../views/incidents/branches.ts';
import { TimelinePanel } from '../views/timeline/panel.ts';
import type { TimelineTarget } from '../webview/messages.ts';
import { showAllLogs } from './allLogs.ts';
import { correlateAndPick } from './correlate.ts';
import { type LineArgument, requestLogLine } from './logLine.ts';
import { saveReportAbout } from './saveReport.ts';

/** Opens the timeline, at an incident if one is given. */
export function showTimeline(services: Services, branch: IncidentBranch | undefined): Promise<void> {
  const incident = branch?.kind === 'incident' ? branch.incident : undefined;
  openPanel(services, incident && { type: 'incident', incidentStart: incident.from, text: incident.words }, {
    ensemble: incident?.ensemble,
  });
  return Promise.resolve();
}

/** Opens the timeline at the time of a line, with a lane for the lines like it. */
export async function showInTimeline(services: Services, argument: LineArgument): Promise<void> {
  const { instant, node, uri, template } = await requestLogLine(services, argument);
  if (instant === undefined) throw new Error(t('This line has no timestamp.'));
  openPanel(services, { type: 'instant', instant, node }, { uri }, { template, uri });
}

function openPanel(
  services: Services,
  target: TimelineTarget | undefined,
  choice: EnsembleChoice,
  message?: ChartedMessage,
): void {
  const actions = {
    correlate: (from: number, to: number) =>
      correlateAndPick(
        services,
        { time: new Date((from + to) / 2).toISOString(), windowMs: Math.max(1, (to - from) / 2) },
        undefined,
      ),
    merge: (around: number) => showAllLogs(services, { around }),
    report: (from: number, to: number) => saveReportAbout(services, { from, to }),
  };
  TimelinePanel.show(services, services.dist, actions, target, choice).addMessage(message);
}
