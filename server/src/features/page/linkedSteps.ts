import { t } from '#translate';
import type { LinkedStep } from '../../output/blocks.ts';
import { isUnknownCause } from '../../protocol/causeTraits.ts';
import { commandLink } from '../../protocol/commandLink.ts';
import type { IncidentCause, IncidentsAnswer, ListedFinding } from '../../protocol/incidents.ts';
import { PAGE_COMMANDS, type PageSubject, pageTargetOf } from '../../protocol/page.ts';
import { linkToUnusual } from './unusualPage.ts';

/** Links the steps that send the reader to what is unusual. If the cause is unknown, All Logs comes first. */
export function withLinkedSteps<Subject extends PageSubject>(about: Subject): Subject {
  if ('incident' in about) return { ...about, incident: withLinks(about.incident, about.incident) };
  if ('problem' in about) return { ...about, problem: withLinks(about.problem, about.problem) };
  if ('summary' in about) return { ...about, summary: withAllLinks(about.summary) };
  return 'answer' in about ? { ...about, answer: withAllLinks(about.answer) } : about;
}

function withAllLinks(answer: IncidentsAnswer): IncidentsAnswer {
  // Excerpts do not show what came before.
  if (answer.fromExcerpts) return answer;
  const { incidents, problems, recurrences } = answer;
  return {
    ...answer,
    incidents: incidents.map((incident) => withLinks(incident, incident)),
    problems: problems.map((problem) => withLinks(problem, problem)),
    recurrences: recurrences.map((recurrence) => {
      const [first = recurrence.example] = recurrence.incidents;
      return withLinks(recurrence, incidents[recurrence.example], incidents[first]);
    }),
  };
}

/** A recurrence is shown by an example, and what started it came before its `first` incident. */
function withLinks<Holder extends { readonly cause: IncidentCause }>(
  holder: Holder,
  finding: ListedFinding | undefined,
  first = finding,
): Holder {
  if (!finding || !first || 'undated' in finding) return holder;
  const { cause } = holder;
  const steps = (cause.steps ?? []).map((step): LinkedStep => {
    const words = step.linkToUnusual;
    return words === undefined ? step : { words, link: linkToUnusual(pageTargetOf(first)) };
  });
  if (finding.findingType === 'incident' && isUnknownCause(cause))
    steps.unshift({
      words: t('Open All Logs to see what came just before.'),
      link: commandLink(PAGE_COMMANDS.allLogs, { around: finding.from }),
    });
  return steps[0] ? { ...holder, cause: { ...cause, fix: cause.fix ?? steps[0].words, steps } } : holder;
}
