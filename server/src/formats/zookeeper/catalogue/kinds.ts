import type { SCANNED_EXCEPTIONS, subjects } from './index.ts';

type AnyCatalogueRow = (typeof subjects)[number]['rows'][number];

/** The `kind` of any row in the catalogue. */
export type MessageKind = AnyCatalogueRow['kind'];

/**
 * The kinds whose rows all have `scan`. Only these are searched for in the whole log, however large it is.
 */
export type ScannedKind = Exclude<MessageKind, Exclude<AnyCatalogueRow, { readonly scan: unknown }>['kind']>;

/** An exception text that is searched for in the whole log. */
export type ScannedException = (typeof SCANNED_EXCEPTIONS)[number];
