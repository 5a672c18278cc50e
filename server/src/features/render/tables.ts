import { t } from '@vscode/l10n';
import { type Cell, locationAndCount, type Quote } from './blocks.ts';

export interface Table {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly Cell[])[];
}

/** Lays out log lines as a table, with our explanation next to the log's own text. */
export const quoteTable = (quotes: readonly Quote[]): Table => ({
  columns: [...(quotes[0]?.role ? [''] : []), t('Time'), t('Event'), t('Line'), t('Log text')],
  rows: quotes.map((quote) => [
    ...(quote.role ? [quote.role] : []),
    { time: quote.time ?? '' },
    quote.note ?? '',
    ...(quote.location ? [{ code: locationAndCount(quote) }, { code: quote.text }] : ['', '']),
  ]),
});
