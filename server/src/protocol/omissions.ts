// How every output shows what an answer lacks.
import { t } from '#translate';
import type { Correlation } from './correlation.ts';

/** Marks each omission of an answer, for display above its findings. */
export const incompleteTexts = ({ omissions = [] }: Pick<Correlation, 'omissions'>): string[] =>
  omissions.map((note) => t('Incomplete: {0}', note));

/** Returns the notes of a correlation without its omissions, which they repeat. */
export const windowNotes = ({ omissions = [], window }: Correlation): string[] =>
  (window.notes ?? []).filter((note) => !omissions.includes(note));
