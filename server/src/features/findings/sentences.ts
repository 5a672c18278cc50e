import { t } from '@vscode/l10n';

/** Returns sentences both as a list and as a paragraph, without duplicates. */
export function sentenceFields(all: readonly (string | false | undefined)[]): {
  words: string;
  sentences: string[];
} {
  const sentences = [...new Set(all)].flatMap((sentence) => (sentence ? [sentence] : []));
  return { words: paragraph(sentences), sentences };
}

/** Joins sentences as the display language requires, without duplicates. */
export const paragraph = (sentences: readonly (string | false | undefined)[]): string =>
  [...new Set(sentences)].reduce<string>(
    (all, next) => (!next ? all : all === '' ? next : t('{0} {1}', all, next)),
    '',
  );

/** Formats a duration in one unit, for rates and estimates: `80 s`, `4 min`, `2 h`, `11 d`. */
export function formatRoughly(ms: number): string {
  const seconds = ms / 1000;
  if (seconds < 120) return `${seconds < 30 ? Math.round(seconds) : 5 * Math.round(seconds / 5)} s`;
  if (seconds < 7_200) return `${Math.round(seconds / 60)} min`;
  return seconds < 172_800 ? `${Math.round(seconds / 3_600)} h` : `${Math.round(seconds / 86_400)} d`;
}
