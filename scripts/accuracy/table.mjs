/**
 * The result of one measure: its label, the measured figure, the threshold (`bound`), and whether that was
 * met. `notes` list the failures and the missing input.
 * @typedef {{ label: string, measured: string, bound: string, met: boolean, notes: string[] }} Row
 */

/** The maximum number of notes printed for one row. */
const MAX_NOTES = 60;

/**
 * Formats the rows as a Markdown table, with their notes below.
 * @param {(Row & {folder: string})[]} rows
 */
export function asMarkdown(rows) {
  const cells = [
    ['what', 'measured', 'bound', 'met'],
    ...rows.map(({ label, measured, bound, met }) => [label, measured, bound, met ? 'yes' : '**no**']),
  ];
  const widths = cells[0].map((_, column) => Math.max(...cells.map((row) => row[column].length)));
  const line = (row) => `| ${row.map((cell, column) => cell.padEnd(widths[column])).join(' | ')} |\n`;
  const [header, ...body] = cells;
  const table = [line(header), line(widths.map((width) => '-'.repeat(width))), ...body.map(line)].join('');
  const notes = rows
    .filter((row) => row.notes.length > 0)
    .map(({ label, notes: all }) => {
      const listed = all.slice(0, MAX_NOTES).map((note) => `- ${note}\n`);
      const rest = all.length > MAX_NOTES ? [`- and ${all.length - MAX_NOTES} more\n`] : [];
      return `\n${label}:\n\n${[...listed, ...rest].join('')}`;
    });
  return table + notes.join('');
}

/**
 * Formats a share such as `185 of 185 (100 %)`. Rounds down, so that 100 % means all.
 * @param {number} part
 * @param {number} whole
 */
export function formatShare(part, whole) {
  if (whole === 0) return 'none';
  const percent = Math.floor((1000 * part) / whole) / 10;
  return `${part} of ${whole} (${percent} %)`;
}
