import type { Colour } from '../../log/colour.ts';
import { overlay, paint, colouredPart, rule } from '../colourRules.ts';
import type { Parser } from './exportSyntax.ts';
import { trackedValue } from './series.ts';

const VALUE_RULES = [rule(/"[^"]*"/dg, 'string'), rule(/-?\d{1,20}(?:\.\d{1,20})?/dg, 'number')];

const FIELD_RULES = [
  rule(
    /(?<![\w,])([A-Z]\w{0,63})(=)(?:("[^"]*")|(-?\d{1,20}(?:\.\d{1,20})?(?:e[+-]?\d{1,3})?)([iu])?(?![\w.])|(true|false)(?!\w)|([A-Za-z][\w-]{0,63}))/dg,
    'field',
    'operator',
    'string',
    'number',
    'unit',
    'constant',
    'string',
  ),
  rule(
    /,(ExpireTimeUs|Retrans|Timer)(=)(?:("[^"]*")|(-?\d{1,20}(?:\.\d{1,20})?)([iu])?(?![\w.]))/dg,
    'field',
    'operator',
    'string',
    'number',
    'unit',
  ),
];

/** A host or interface name, up to the next tag. Used only where the end of the tags is known. */
const NAME_RULE = rule(
  /,(Hostname|hostname|Name|name)(=)([^,"][^,]*(?:,(?!(?:LocalAddr|PeerAddr|LocalPort|PeerPort|Hostname|hostname|ProcessName|Process|TimerName|Name|name)=)[^,]*)*)/dg,
  'key',
  'operator',
  'string',
);

const TAG_RULES = [
  rule(/[, ](LocalAddr|PeerAddr)(=)"?([^, "]*)/dg, 'key', 'operator', 'address'),
  rule(/[, ](LocalPort|PeerPort)(=)(\d{1,5}|\*)?/dg, 'key', 'operator', 'number'),
  rule(/,(Process)(=)(?!')"?/dg, 'key', 'operator'),
  rule(
    /[, ](Hostname|hostname|ProcessName|TimerName|Name|name)(=)"?([^, "]*)/dg,
    'key',
    'operator',
    'string',
  ),
];

const PROCESS_RULES = [
  rule(/(?<=[=";,])(cmd)[:=]([^;," ]*)/dg, 'key', 'string'),
  rule(/(?<=[;,])(pid|fd)[:=](\d{1,20})(?!\w)/dg, 'key', 'number'),
];

const MALFORMED_RULES = [
  rule(/%!\w?\([^()]{0,64}\)|\$v/dg, 'warning'),
  rule(/^(name|pid|fd): (?:(\d{1,20})|("[^"]*"))$/dg, 'key', 'number', 'string'),
  rule(/,(Process)(=)'([^']*)/dg, 'key', 'operator', 'string'),
];

const LINE_RULES = [
  rule(
    /^(tcp|nic|net)(,.*) ([A-Za-z]\w*=[^ ]*) (\d{10}(?:\d{3}|\d{6}|\d{9})?)$/dg,
    'keyword',
    { rules: [NAME_RULE, ...TAG_RULES, ...PROCESS_RULES] },
    { rules: FIELD_RULES },
    'timestamp',
  ),
  rule(
    /^([A-Z]\w*) (type)(=)(tcp|nic|net)(,.*) (\d{10}) ([^ ]+)$/dg,
    'field',
    'key',
    'operator',
    'keyword',
    { rules: [NAME_RULE, ...TAG_RULES] },
    'timestamp',
    { rules: VALUE_RULES },
  ),
  rule(
    /^([A-Z]\w*) (\d{10}) ([^ ]+) (type)(=)(tcp|nic|net)(?= |$)/dg,
    'field',
    'timestamp',
    { rules: VALUE_RULES },
    'key',
    'operator',
    'keyword',
  ),
  rule(/(?:^|(?<=\)))(?:tcp|nic|net)(?=,)/dg, 'keyword'),
];

const TIMESTAMP_RULE = rule(/(?<= )\d{10}(?:\d{3}|\d{6}|\d{9})?$/dg, 'timestamp');

const RULES = [
  ...LINE_RULES,
  ...MALFORMED_RULES,
  ...TAG_RULES,
  ...PROCESS_RULES,
  ...FIELD_RULES,
  TIMESTAMP_RULE,
];

/**
 * Colours lines as syntaxes/tcpmon-export.tmLanguage.json does. It also highlights loss counters that
 * increased since their previous sample among these lines.
 */
export function coloursOf(lines: readonly string[], parse: Parser): Colour[][] {
  const lastValues = new Map<string, bigint>();
  return lines.map((fullLine) => {
    const line = colouredPart(fullLine);
    const colours = paint(line.endsWith('\r') ? line.slice(0, -1) : line, RULES);
    return overlay(colours, line === fullLine ? highlightIncrease(line, parse, lastValues) : []);
  });
}

/** Highlights a counter that is higher than its value in `lastValues`, and updates `lastValues`. */
function highlightIncrease(line: string, parse: Parser, lastValues: Map<string, bigint>): Colour[] {
  const sample = parse(line);
  const reading = sample && trackedValue(sample);
  if (!sample || !reading || typeof reading.value === 'string') return [];
  const { series, value } = reading;
  const before = lastValues.get(series.key);
  lastValues.set(series.key, value);
  const pair = sample.values.find(({ name }) => name === series.field);
  if (!pair || before === undefined || value <= before) return [];
  const { start, end } = pair.valueRange ?? { start: pair.end - pair.value.length, end: pair.end };
  return [{ start, end, kind: 'notable' }];
}
