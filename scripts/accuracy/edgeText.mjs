import { readFileSync } from 'node:fs';
import { recordsOf } from './logs.mjs';
import { isSameValue, parseExportLine, seriesKey, seriesKeyOfRecord } from './exportLine.mjs';
import { retransmissionSteps } from './tcpmonSteps.mjs';

/**
 * Additional checks for each edge-case tcpmon export, by file name. They run after `checkLines` and
 * `checkSteps`, and return an error message or undefined.
 */
const extraChecks = {
  'crlf.txt': (lines, records) =>
    (lines.every((line) => line.endsWith('\r'))
      ? undefined
      : 'the file has lines without a carriage return') ??
    (records.some(({ message, fields }) => /\r/.test(message + JSON.stringify(Object.values(fields))))
      ? 'a carriage return is read as text'
      : undefined),
  'cut-last-line.txt': (lines, records) =>
    parseExportLine(lines.at(-1) ?? '')
      ? 'the last line is not cut'
      : records.some(({ line }) => line >= lines.length - 1)
        ? 'the cut line is read as a record'
        : undefined,
  'bom.txt': (lines, records) =>
    records[0]?.line === 0 && /^\w/.test(records[0].fields.measurement)
      ? undefined
      : 'the first line is lost',
  'blank-lines.txt': (lines) => (lines.includes('') ? undefined : 'the file has no blank line'),
  'mixed-2-hosts.txt': (lines, records) => expectHosts(2, records),
  'cat-3-hosts.txt': (lines, records) => expectHosts(3, records),
  'noise-2to1.txt': (lines) =>
    lines.every((line) => parseExportLine(line)) ? 'the file has no noise' : undefined,
  'grep-2888.txt': (lines, records) => expectOnly('tcp', records),
  'net-only.txt': (lines, records) => expectOnly('net', records),
  'starts-mid-record.txt': () => undefined,
  'hostname-odd.txt': (lines, records) =>
    records.every(({ fields }) => /[ ,=]/.test(fields.Hostname)) ? undefined : 'the host name is cut',
  'hostname-empty.txt': (lines, records) =>
    records.every(({ fields }) => fields.Hostname === '') ? undefined : 'the host name is not empty',
  'hostname-utf8.txt': (lines, records) =>
    records.every(({ fields }) => /[^\x20-\x7e]/.test(fields.Hostname))
      ? undefined
      : 'the host name is damaged',
  'one-line.txt': (lines, records) => (records.length === 1 ? undefined : `${records.length} records`),
  'ms-precision.txt': (lines) => expectDigits(13, lines),
  'ns-precision.txt': (lines) => expectDigits(19, lines),
  'sorted.txt': (lines) =>
    lines.every((line, at) => at === 0 || Buffer.compare(Buffer.from(lines[at - 1]), Buffer.from(line)) <= 0)
      ? undefined
      : 'the file is not sorted',
};

const expectHosts = (count, records) => {
  const hosts = new Set(records.map(({ fields }) => fields.Hostname));
  return hosts.size === count ? undefined : `${hosts.size} hosts`;
};
const expectOnly = (measurement, records) =>
  records.every(({ fields }) => fields.measurement === measurement) ? undefined : `not only ${measurement}`;
const expectDigits = (count, lines) =>
  lines.some((line) => parseExportLine(line)?.digits.length === count)
    ? undefined
    : `no stamp of ${count} digits`;

/** The complete check for each file name. Resolves to an error message, or undefined if the file passes. */
export const textChecks = Object.fromEntries(
  Object.entries(extraChecks).map(([name, check]) => [name, (file) => checkText(file, check)]),
);

async function checkText(file, check) {
  const records = await recordsOf(file);
  if (typeof records === 'string') return `not read: ${records}`;
  const text = readFileSync(file, 'utf8');
  const lines = text.replace(/\n$/, '').split('\n');
  return checkLines(lines, records) ?? checkSteps(lines, records) ?? check(lines, records);
}

/** Checks that exactly the intact lines have records, with the right values. */
function checkLines(lines, records) {
  const byLine = new Map();
  for (const record of records) byLine.set(record.line, [...(byLine.get(record.line) ?? []), record]);
  for (const [line, lineText] of lines.entries()) {
    const parsed = parseExportLine(lineText);
    const lineRecords = byLine.get(line) ?? [];
    if (!parsed) {
      if (lineRecords.length > 0) return `line ${line + 1} is no sample and was read as one`;
      continue;
    }
    const matching = lineRecords.find((record) => seriesKeyOfRecord(record) === seriesKey(parsed));
    if (!matching) return `line ${line + 1} was not read`;
    if (matching.fields.Hostname !== parsed.host)
      return `line ${line + 1}: Hostname "${matching.fields.Hostname}"`;
    for (const [name, value] of parsed.fields) {
      if (!isSameValue(matching.fields[name], value))
        return `line ${line + 1}: ${name} ${matching.fields[name]} for ${value}`;
    }
  }
  return undefined;
}

/** Checks that exactly the increases of RetransTotal are reported as retransmissions. */
function checkSteps(lines, records) {
  const expected = expectedSteps(lines);
  const actual = retransmissionSteps(records);
  const missing = [...expected].filter((step) => !actual.has(step));
  const wrong = [...actual].filter((step) => !expected.has(step));
  if (missing.length > 0) return `step not reported: ${missing[0]}`;
  return wrong.length > 0 ? `false step: ${wrong[0]}` : undefined;
}

function expectedSteps(lines) {
  const series = new Map();
  for (const line of lines) {
    const parsed = parseExportLine(line);
    const total = parsed?.fields.find(([name]) => name === 'RetransTotal')?.[1];
    if (total === undefined) continue;
    const key = `${parsed.host}\n${parsed.local}>${parsed.peer}`;
    const seconds = series.get(key) ?? new Map();
    series.set(key, seconds);
    const before = seconds.get(parsed.stamp);
    if (before === undefined || before < BigInt(total)) seconds.set(parsed.stamp, BigInt(total));
  }
  const steps = new Set();
  for (const [key, seconds] of series) {
    const samples = [...seconds].sort(([a], [b]) => a - b);
    samples.forEach(([to, total], at) => {
      const [from, before] = samples[at - 1] ?? [to, total];
      if (total > before) steps.add(`${key.split('\n')[1]} ${from / 1000} → ${to / 1000} +${total - before}`);
    });
  }
  return steps;
}
