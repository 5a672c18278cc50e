import { t } from '#translate';
import { type DocumentSymbol, SymbolKind } from 'vscode-languageserver-types';
import { endpointsIn, formatEndpoint } from '../../log/endpoint.ts';
import type { Dialect } from '../../log/format.ts';
import type { LineSource } from '../../log/lineSource.ts';
import { type LogRecord, weight } from '../../log/record.ts';
import { offsetMinutes } from '../../log/zone.ts';
import { type StepBack, StepSearch } from '../../passes/clockSteps.ts';
import { formatSpan } from '../../protocol/spans.ts';
import { truncated } from '../../protocol/truncated.ts';
import { visibleText } from '../../protocol/visibleText.ts';
import { type AddressBook, addressOwnerText } from '../../workspace/nodes/addressBook.ts';
import { recordsInDocument } from './recordsInDocument.ts';

const MAX_SYMBOLS = 5_000;
const MAX_NAME_LENGTH = 120;

/**
 * Builds the outline of a log: elections, role changes, exceptions, restarts, long pauses, retransmissions
 * and clock steps.
 *
 * A process contains its roles and elections, and these contain their events. A period extends to the line
 * before the next period of the same or a higher level, so that an editor can show the role at any line. An
 * event covers only its own lines. With `addresses`, servers are shown by id. Rejects with the signal's
 * reason.
 */
export async function documentSymbols(
  source: LineSource,
  dialect: Dialect,
  signal?: AbortSignal,
  addresses?: AddressBook,
): Promise<DocumentSymbol[]> {
  const landmarks: Landmark[] = [];
  const steps = dialect.messages && new StepSearch();
  for await (const records of recordsInDocument(source, dialect, signal)) {
    for (const record of records) {
      if (record.landmark !== undefined) landmarks.push(record);
      if (Number.isFinite(record.stamp)) steps?.add(record.stamp, record.line, record.byteOffset);
    }
    if (landmarks.length >= MAX_SYMBOLS) break;
  }
  landmarks.push(...(steps?.finish() ?? []).map(stepBackLandmark));
  landmarks.sort((a, b) => a.line - b.line);
  const roots: DocumentSymbol[] = [];
  const openPeriods: { readonly symbol: DocumentSymbol; readonly period: number }[] = [];
  const closePeriods = (period: number, line: number): void => {
    for (let last = openPeriods.at(-1); last && last.period >= period; last = openPeriods.at(-1)) {
      // A record that was interleaved with another may extend past the line on which the next one begins.
      last.symbol.range.end.line = Math.max(last.symbol.range.end.line, line);
      openPeriods.pop();
    }
  };
  for (const record of landmarks.slice(0, MAX_SYMBOLS)) {
    const { period } = record;
    if (period !== undefined) closePeriods(period, record.line - 1);
    const entry = toSymbol(addresses ? withServer(record, addresses) : record, dialect);
    const parent = openPeriods.at(-1)?.symbol;
    if (parent) (parent.children ??= []).push(entry);
    else roots.push(entry);
    if (period !== undefined) openPeriods.push({ symbol: entry, period });
  }
  closePeriods(0, (landmarks[MAX_SYMBOLS]?.line ?? source.lineCount) - 1);
  return roots;
}

/**
 * The fields of a record that an outline entry needs. `landmark` is the entry's label. `period` is 1 if the
 * record starts a run of the process, and 2 if it starts a role.
 */
type Landmark = Pick<
  LogRecord,
  'stamp' | 'line' | 'endLine' | 'landmark' | 'explanation' | 'period' | 'level' | 'detail'
>;

/** Replaces an address with its server (`Learner lost: server 8`), and moves the address to the detail. */
function withServer(record: Landmark, addresses: AddressBook): Landmark {
  const { landmark = '', explanation } = record;
  const [first] = endpointsIn(landmark);
  const server = first && addresses.serverAt(formatEndpoint(first.endpoint));
  if (!server) return record;
  const address = landmark.slice(first.start, first.end);
  return {
    ...record,
    landmark: `${landmark.slice(0, first.start)}${addressOwnerText(server)}${landmark.slice(first.end)}`,
    explanation: explanation === undefined ? address : `${address} · ${explanation}`,
  };
}

const stepBackLandmark = ({ line, from, to }: StepBack): Landmark => ({
  stamp: to,
  line,
  endLine: line,
  landmark: t('Timestamps jump back by {0}', formatSpan(to - from)),
  explanation: t(
    'The clock was changed, or daylight saving time ended. Time differences across this line are unreliable.',
  ),
  level: 'WARN',
});

function toSymbol(record: Landmark, dialect: Dialect): DocumentSymbol {
  const { line, endLine, explanation } = record;
  const landmark = visibleText(record.landmark ?? '');
  const detail = visibleText([timeOfDay(record, dialect), explanation].filter(Boolean).join(' · '));
  return {
    name: truncated(landmark, MAX_NAME_LENGTH),
    ...(detail === '' ? {} : { detail }),
    kind: kindOf(record),
    range: { start: { line, character: 0 }, end: { line: endLine, character: 0 } },
    selectionRange: { start: { line, character: 0 }, end: { line, character: 0 } },
  };
}

/** Returns the time as the log writes it (`14:17:48`), or undefined if the log only has uptime. */
function timeOfDay({ stamp }: Landmark, { timeBase, writtenOffset }: Dialect): string | undefined {
  if (!Number.isFinite(stamp) || (timeBase !== 'local' && timeBase !== 'utc')) return undefined;
  const minutes = timeBase === 'utc' && writtenOffset ? offsetMinutes(writtenOffset, stamp) : 0;
  const time = new Date(stamp + minutes * 60_000).toISOString().slice(11, 19);
  return timeBase === 'utc' && !writtenOffset ? `${time} UTC` : time;
}

function kindOf(record: Landmark): SymbolKind {
  if (record.period === 1) return SymbolKind.Module;
  if (record.period === 2) return SymbolKind.Namespace;
  return weight(record) >= 4 ? SymbolKind.Event : SymbolKind.Key;
}
