// The finding behind an entry of the summary.
import { t } from '@vscode/l10n';
import type {
  FindingVerdict,
  Incident,
  Problem,
  Recurrence,
  SummaryEntry,
} from '../../protocol/incidents.ts';
import { mostHarmful } from '../findings/harm.ts';
import { paragraph } from '../findings/sentences.ts';
import type { Findings } from './findings.ts';

export type Subject = Incident | Problem | Recurrence;

/** Returns the finding that an entry of the summary describes. */
export function subjectOf(entry: SummaryEntry, { incidents, problems, recurrences }: Findings): Subject {
  const all = entry.incidents.map((index) => incidents[index] as Incident);
  const withCause = all.filter(({ cause }) => cause.id === entry.cause.id);
  return (
    recurrences[entry.recurrence ?? -1] ??
    problems[entry.problem ?? -1] ??
    mostHarmful(withCause.length > 0 ? withCause : all)
  );
}

/** Begins an entry with its finding's verdict, if it is about one occurrence. */
export function withVerdict(
  entry: SummaryEntry,
  findings: Findings,
): SummaryEntry & { readonly verdict?: FindingVerdict } {
  const subject = subjectOf(entry, findings);
  if ('example' in subject || !subject.verdict || entry.incidents.length > 1) return entry;
  const { state, headline, covers, words } = subject.verdict;
  const [first, ...rest] = entry.sentences ?? [entry.words];
  // Lost data comes before the fault that it was seen with.
  if (('count' in subject && subject.count > 1) || (entry.harm === 'data' && first !== headline))
    return entry;
  const stated = state?.writes === 'yes' ? t('The quorum was kept.') : state?.words;
  const sentences = [words, ...rest.filter((sentence) => sentence !== stated && !covers?.includes(sentence))];
  return { ...entry, verdict: subject.verdict, sentences, words: paragraph(sentences) };
}
