import type { Recognition } from '../log/format.ts';

/** A result of format detection that found a dialect, which is the parser for the file. */
export type Recognised = Recognition & { readonly dialect: NonNullable<Recognition['dialect']> };

/** The minimum confidence at which a file is accepted as a format. */
export const MIN_CONFIDENCE = 0.5;

export function isRecognised(recognition: Recognition): recognition is Recognised {
  return recognition.confidence >= MIN_CONFIDENCE && recognition.dialect !== undefined;
}

/** The format of a file, or each format's reason for rejecting it, the most confident first. */
export type FormatVerdict = { readonly found: Recognised } | { readonly refusals: readonly Recognition[] };
