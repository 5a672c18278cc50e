import { t } from '@vscode/l10n';
import { isUnknownCause } from '../../protocol/causeTraits.ts';
import type { Incident, IncidentCause, IncidentsAnswer } from '../../protocol/incidents.ts';
import { PAGE_COMMANDS, type PageSubject } from '../../protocol/page.ts';
import type { LinkedStep } from '../render/blocks.ts';
import { commandLink } from '../text/markdown.ts';

/** Makes a link to All Logs the first step for each incident whose cause is unknown. */
export function withAllLogsSteps<Subject extends PageSubject>(about: Subject): Subject {
  if ('incident' in about) return { ...about, incident: withStep(about.incident, about.incident) };
  if ('summary' in about) return { ...about, summary: withSteps(about.summary) };
  return 'answer' in about ? { ...about, answer: withSteps(about.answer) } : about;
}

function withSteps(answer: IncidentsAnswer): IncidentsAnswer {
  const { incidents, summary, recurrences } = answer;
  return {
    ...answer,
    incidents: incidents.map((incident) => withStep(incident, incident)),
    summary: summary.map((entry) => withStep(entry, incidents[entry.incidents[0] ?? -1])),
    recurrences: recurrences.map((recurrence) => withStep(recurrence, incidents[recurrence.example])),
  };
}

function withStep<Finding extends { readonly cause: IncidentCause }>(
  finding: Finding,
  incident: Incident | undefined,
): Finding {
  const { cause } = finding;
  if (!incident || !isUnknownCause(cause)) return finding;
  const step: LinkedStep = {
    words: t('Open All Logs to see what came just before.'),
    link: commandLink(PAGE_COMMANDS.allLogs, { around: incident.from }),
  };
  return {
    ...finding,
    cause: { ...cause, fix: cause.fix ?? step.words, steps: [step, ...(cause.steps ?? [])] },
  };
}
