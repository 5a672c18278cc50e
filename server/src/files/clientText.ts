import { isClientText } from '../formats/notes/clientText.ts';

/** Answers `logLens/clientText`. */
export const hasClientText = ({ texts }: { readonly texts: readonly string[] }): boolean =>
  texts.some(isClientText);
