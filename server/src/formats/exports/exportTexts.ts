// Says what an export lacks. Each text is shown after the name of its file.
import { t } from '#translate';
import type { FileHead } from '../../log/format.ts';
import { truncated } from '../../protocol/truncated.ts';
import { formatCount } from '../../protocol/units.ts';
import { hasMessageName } from '../layouts/json.ts';
import { LEVEL } from '../layouts/loggerTextStart.ts';
import { alternatesServers } from '../layouts/mixedServers.ts';
import { hasSingleLogger } from '../sourceSampler.ts';

/** Elasticsearch's `hits.total`, and the statistics of CloudWatch Logs Insights. */
const TOTAL =
  /"hits" ?: ?\{\s{0,80}"total" ?: ?(?:\{\s{0,80}"value" ?: ?)?(\d{1,15})(,\s{0,80}"relation" ?: ?"gte")?|"recordsMatched" ?: ?(\d{1,15})/;
/** The title of Grafana's download. */
const LIMIT_REACHED = /^Line limit: "?\d{1,9} reached/m;
/** The default and usual limits of Kibana, Elasticsearch, Grafana, Loki, VictoriaLogs, CloudWatch and Splunk. */
const USUAL_LIMITS = new Set([30, 50, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000]);

/** Says that an export with `count` entries was cut at a limit. `ends` are its first and last lines. */
export function cutText(ends: string, count: number): string | undefined {
  const [, hits, isLowerBound, matched = hits] = TOTAL.exec(ends) ?? [];
  const lines = formatCount(count);
  if (Number(matched) > count) {
    const total = formatCount(Number(matched));
    return isLowerBound
      ? t('the export has {0} of more than {1} lines. Export the rest, or a shorter period', lines, total)
      : t('the export has {0} of {1} lines. Export the rest, or a shorter period', lines, total);
  }
  if (isLowerBound ?? LIMIT_REACHED.test(ends))
    return t('the export was cut at its limit of {0} lines. Export the rest, or a shorter period', lines);
  return matched === undefined && USUAL_LIMITS.has(count)
    ? t(
        'the export has exactly {0} lines, so it may be cut at a limit. Export the rest, or a shorter period',
        lines,
      )
    : undefined;
}

const MAX_NAMES = 12;
const MAX_NAME_LENGTH = 40;

function listOf(names: readonly string[]): string {
  const distinct = [
    ...new Set(names.map((name) => truncated(name.replace(/^_source\./, ''), MAX_NAME_LENGTH))),
  ];
  return [...distinct.slice(0, MAX_NAMES), ...(distinct.length > MAX_NAMES ? ['…'] : [])].join(t(', '));
}

/** Lists the names in the JSON that a file begins with. */
const fieldNamesIn = ({ lines }: FileHead): string[] => [
  ...new Set(
    Array.from(lines.join('\n').matchAll(/[{,]\s{0,80}"([\w@.-]{1,80})" ?:/g), ([, name = '']) => name),
  ),
];

export const unknownJsonText = (head: FileHead): string =>
  t(
    'the JSON has log lines, but no field that is known to hold the message. Its fields are: {0}. Export each line in a field named message',
    listOf(fieldNamesIn(head)),
  );

export const missingHostText = (fieldNames: readonly string[]): string =>
  t('no field is known to name the host. Its fields are: {0}', listOf(fieldNames));

/** A record in JSON, a line that was converted from an export, or one of Grafana's or logcli's. */
const EXPORTED_LINE = /^(?:\{(?!"log":")|\d{13}\s|\d{4}-\d\d-\d\dT[\d:]{8}(?:\.\d{3}Z?|\S{1,6} \{\}) )/;
/** Fewer lines are an excerpt, whose lines are attributed one by one. */
const MIN_RECORDS = 100;

/** Whether a server log may be an export without hosts. */
export function mayLackHosts(head: FileHead): boolean {
  const record = head.lines.find((line) => LEVEL.test(line));
  return EXPORTED_LINE.test(record ?? '') && !hasSingleLogger(head);
}

/** Refuses such an export if its `lines` are from several servers. Undefined if they are not. */
export function whyServersAreUnknown(head: FileHead, lines: readonly string[]): string | undefined {
  if (lines.filter((line) => LEVEL.test(line)).length < MIN_RECORDS || !alternatesServers(lines))
    return undefined;
  const reason = t(
    'the export has lines of several servers, and does not say whose each is. Export it as JSON or CSV, with a field named host or pod',
  );
  const [first = ''] = head.lines;
  if (first.startsWith('{') && !hasMessageName(first)) return unknownJsonText(head);
  return first.startsWith('{') ? [reason, missingHostText(fieldNamesIn(head))].join(t('; ')) : reason;
}
