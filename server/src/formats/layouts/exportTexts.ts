// Says what an export lacks. Each text is shown after the name of its file.
import { t } from '#translate';
import type { FileHead } from '../../log/format.ts';
import { truncated } from '../../protocol/truncated.ts';
import { formatCount } from '../../protocol/units.ts';

/** Elasticsearch's `hits.total`, and the statistics of CloudWatch Logs Insights. */
const TOTAL =
  /"hits" ?: ?\{\s{0,80}"total" ?: ?(?:\{\s{0,80}"value" ?: ?)?(\d{1,15})(,\s{0,80}"relation" ?: ?"gte")?|"recordsMatched" ?: ?(\d{1,15})/;
/** The title of Grafana's download. */
const LIMIT_REACHED = /^Line limit: "?\d{1,9} reached/m;
/** The default and usual limits of Kibana, Elasticsearch, Grafana, Loki, CloudWatch and Splunk. */
const USUAL_LIMITS = new Set([500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000]);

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
export const fieldNamesIn = ({ lines }: FileHead): string[] => [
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
  t(
    'the export has lines of several servers, but no field that is known to name the host. Its fields are: {0}. Export it again with a field named host or pod',
    listOf(fieldNames),
  );
