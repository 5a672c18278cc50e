import { t } from '#translate';
import { type Cell, locationAndCount, type Quote } from './blocks.ts';

export interface Table {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly Cell[])[];
}

const hasRoles = (quotes: readonly Quote[]): boolean => quotes.some(({ role }) => role);

/** Lays out log lines as a table, with our explanation next to the log's own text. */
export const quoteTable = (quotes: readonly Quote[]): Table => ({
  columns: [...(hasRoles(quotes) ? [''] : []), t('Time'), t('Event'), t('Line'), t('Log text')],
  rows: quotes.map((quote) => [
    ...(hasRoles(quotes) ? [quote.role ?? ''] : []),
    { time: quote.time ?? '' },
    quote.note ?? '',
    { code: locationAndCount(quote) },
    { code: quote.text },
  ]),
});
