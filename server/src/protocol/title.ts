/** The title of a finding, and its parts. */
export interface Title {
  /** Cause first: `Full GC 15.7 s · server 4`. */
  title: string;
  /** The cause without a length or count: `Full GC`. */
  label: string;
  /** The cause with its length or count, if the title has one: `Full GC 15.7 s`. */
  fullLabel?: string;
  /** Whom it concerns: `server 4`, `3 servers`, or the name of a client. */
  subject?: string;
  /** The servers that `subject` only counts. */
  myids?: number[];
  /** Present if the title goes on after its subject. Not part of the terminal's JSON. */
  titleParts?: TitleParts;
}

/** A title in two parts, for a view that begins with whom it concerns. */
export interface TitleParts {
  subject?: string | undefined;
  /** The title without its subject: `Full GC · 7×`. */
  rest: string;
}

/** Joins a cause and whom it concerns into a title. */
export const titleFrom = (label: string, subject?: string, fullLabel = label): Title => ({
  title: subject ? `${fullLabel} · ${subject}` : fullLabel,
  label,
  ...(fullLabel !== label && { fullLabel }),
  ...(subject && { subject }),
});

/** Makes the title of a finding that recurs: `Full GC · server 8 · 7×`. */
export const countedTitle = (
  label: string,
  subject: string | undefined,
  count: number,
): Pick<Title, 'title' | 'titleParts'> => ({
  title: `${titleFrom(label, subject).title} · ${count}×`,
  titleParts: { subject, rest: `${label} · ${count}×` },
});

/** Copies the title and its parts out of a finding. */
export const titleIn = ({ title, label, fullLabel, subject }: Title): Title => ({
  ...titleFrom(label, subject, fullLabel),
  title,
});
