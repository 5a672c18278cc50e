// The manifest of a zip that `log-lens share` wrote. Users store it, so a later release must read every version.
import { t } from '#translate';
import { formatCount } from '../protocol/units.ts';

export const SHARE_MANIFEST_NAME = 'log-lens-share.json';
export const SHARE_FORMAT = 'log-lens share';

const FIRST_NAME_AT = 30;
export const SHARED_START_BYTES = FIRST_NAME_AT + SHARE_MANIFEST_NAME.length;

/** Whether the first file of a zip is the manifest. */
export const beginsAsShared = (start: Buffer): boolean =>
  start.toString('latin1', FIRST_NAME_AT, SHARED_START_BYTES) === SHARE_MANIFEST_NAME;

/** Says what each kind of cut left out, from its count. */
const CUT_TEXTS = {
  linesOutsidePeriod: (count) => t('{0} lines of server and GC logs that are far from the findings', count),
  dataFiles: (count) => (count === '1' ? t('1 file with znodes') : t('{0} files with znodes', count)),
  captures: () => t('packet contents, and packets far from the findings'),
  tcpmon: () => t('tcpmon samples of other ports and times'),
  otherLines: (count) => (count === '1' ? t('1 unknown line') : t('{0} unknown lines', count)),
  otherFiles: (count) => (count === '1' ? t('1 other file') : t('{0} other files', count)),
  unread: () => t('what was not collected or could not be read'),
} as const satisfies Record<string, (count: string) => string>;

/** Counts what was left out. `captures` and `tcpmon` count files, and `unread` counts reasons. */
export type Cuts = Partial<Record<keyof typeof CUT_TEXTS, number>>;

/** A finding as the sender saw it. Times are in ISO 8601. */
export interface SharedFinding {
  readonly cause: string;
  readonly certainty: string;
  /** By myid, or else by name. */
  readonly servers: readonly string[];
  readonly from: string;
  readonly to: string;
}

/** What the reader uses of a manifest. */
export interface Shared {
  readonly isAnonymised: boolean;
  readonly leftOut: Cuts;
}

export interface ShareManifest extends Shared {
  readonly format: typeof SHARE_FORMAT;
  readonly version: 1;
  /** The release of Log Lens. */
  readonly writtenBy: string;
  readonly files: readonly { readonly path: string; readonly leftOut: Cuts }[];
  readonly findings: readonly SharedFinding[];
}

/** Returns undefined unless the text is a manifest. Its content is untrusted, so only numbers are taken from it. */
export function parseShareManifest(text: string): Shared | undefined {
  try {
    const { format, isAnonymised, leftOut } = JSON.parse(text) as Partial<
      Record<keyof ShareManifest, unknown>
    >;
    if (format !== SHARE_FORMAT) return undefined;
    const counts = Object.entries(leftOut ?? {}).filter(([, count]) => Number.isSafeInteger(count));
    return { isAnonymised: isAnonymised === true, leftOut: Object.fromEntries(counts) };
  } catch {
    return undefined;
  }
}

/** Lists what was left out. Empty if nothing was. */
export const cutsText = (cuts: Cuts): string =>
  Object.entries(CUT_TEXTS)
    .flatMap(([kind, describe]) => {
      const count = cuts[kind as keyof Cuts] ?? 0;
      return count > 0 ? describe(formatCount(count)) : [];
    })
    .join(t('; '));

/** Tells the recipient what these logs lack. */
export function sharedNote({ isAnonymised, leftOut }: Shared): string {
  const origin = isAnonymised ? t('These logs are anonymised.') : t('These logs were shared with Log Lens.');
  const cuts = cutsText(leftOut);
  return cuts === '' ? origin : t('{0} {1}', origin, t('Left out: {0}.', cuts));
}
