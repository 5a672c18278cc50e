import { presentSentences, type Sentences, sentences } from '../advice/step.ts';

/** Returns sentences both as a list and as a paragraph, without duplicates. */
export const sentenceFields = (all: Sentences): { words: string; sentences: string[] } => ({
  words: paragraph(all),
  sentences: presentSentences([...new Set(all)]),
});

/** Joins sentences as the display language requires, without duplicates. */
export const paragraph = (all: Sentences): string => sentences(...new Set(all));

/** Formats a duration in one unit, for rates and estimates: `80 s`, `4 min`, `2 h`, `11 d`. */
export function formatRoughly(ms: number): string {
  const seconds = ms / 1000;
  if (seconds < 120) return `${seconds < 30 ? Math.round(seconds) : 5 * Math.round(seconds / 5)} s`;
  if (seconds < 7_200) return `${Math.round(seconds / 60)} min`;
  return seconds < 172_800 ? `${Math.round(seconds / 3_600)} h` : `${Math.round(seconds / 86_400)} d`;
}
