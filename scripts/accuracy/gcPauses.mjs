import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { filesNamed } from './files.mjs';
import { recordsOf } from './logs.mjs';
import { formatShare } from './table.mjs';

/** The share of files that must match. It is higher where two reference parsers agree on the ground truth. */
const MIN_SHARE_AGREED = 0.97;
const MIN_SHARE_DISPUTED = 0.9;
/**
 * The relative tolerance for the sum, and the tolerance in seconds for the longest pause, which is printed in
 * microseconds.
 */
const SUM_TOLERANCE = 0.001;
const LONGEST_TOLERANCE = 1e-6;

/**
 * Compares the count, sum and longest of each GC log's pauses with expected-pauses.tsv.
 * @param {string[]} files
 */
export async function measureGcPauses(files) {
  /** @type {Record<'both' | 'others', { ok: number, all: number, notes: string[] }>} */
  const tallies = { both: { ok: 0, all: 0, notes: [] }, others: { ok: 0, all: 0, notes: [] } };
  for (const truth of filesNamed(files, 'expected-pauses.tsv')) {
    for (const row of readTruth(truth)) {
      const tally = row.trust === 'both' ? tallies.both : tallies.others;
      const log = path.join(path.dirname(truth), row.file);
      if (!existsSync(log)) {
        tally.notes.push(`${row.file}: absent`);
        continue;
      }
      const problem = compare(await recordsOf(log), row);
      tally.all++;
      if (problem === undefined) tally.ok++;
      else tally.notes.push(`${row.file}: ${problem}${row.note ? ` (${row.note})` : ''}`);
    }
  }
  return [
    resultRow(
      'GC: pauses, sum and longest pause, truth that two parsers share',
      tallies.both,
      MIN_SHARE_AGREED,
    ),
    resultRow('GC: the same, truth of one parser or disputed', tallies.others, MIN_SHARE_DISPUTED),
  ].filter((row) => row !== undefined);
}

function resultRow(label, { ok, all, notes }, bound) {
  if (all === 0 && notes.length === 0) return undefined;
  return {
    label,
    measured: formatShare(ok, all),
    bound: `≥ ${bound * 100} % of files`,
    met: ok >= bound * all,
    notes,
  };
}

/** @param {string} truth */
function readTruth(truth) {
  const [header = '', ...lines] = readFileSync(truth, 'utf8').trimEnd().split(/\r?\n/);
  const names = header.split('\t');
  return lines.map((line) => {
    const cells = line.split('\t');
    const cell = (name) => cells[names.indexOf(name)] ?? '';
    return {
      file: cell('file'),
      trust: cell('trust'),
      pauses: Number(cell('pauses')),
      sum: Number(cell('sum_s')),
      longest: Number(cell('max_s')),
      note: cell('note'),
    };
  });
}

/** Returns what differs, or undefined if everything matches. */
function compare(records, { pauses, sum, longest }) {
  // A log without a pause may not even be recognised as a GC log.
  const parsed = typeof records === 'string' ? [] : records;
  const seconds = parsed
    .filter(({ kind, fields }) => kind === 'pause' && fields.durationMs !== undefined)
    .map(({ fields }) => Number(fields.durationMs) / 1000);
  const total = seconds.reduce((a, b) => a + b, 0);
  const max = seconds.reduce((a, b) => Math.max(a, b), 0);
  const wrong = [
    ...(seconds.length === pauses ? [] : [`${seconds.length} pauses for ${pauses}`]),
    ...(Math.abs(total - sum) <= SUM_TOLERANCE * sum ? [] : [`${total} s in all for ${sum}`]),
    ...(Math.abs(max - longest) <= LONGEST_TOLERANCE ? [] : [`longest ${max} s for ${longest}`]),
  ];
  if (wrong.length === 0) return undefined;
  return typeof records === 'string' ? `not read: ${records}` : wrong.join(', ');
}
