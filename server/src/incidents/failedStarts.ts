import { t } from '@vscode/l10n';
import { type DatedTrouble, troublesBetween } from './cluster.ts';
import type { ServerOutage } from './outages.ts';

const FAILURES: ReadonlySet<DatedTrouble['is']> = new Set([
  'failed',
  'disk-failed',
  'disk-full',
  'out-of-memory',
]);

/** The first failure of each process that was started in vain during an outage. */
export const failedStarts = ({ server, from, to }: ServerOutage): DatedTrouble[] =>
  server.periods
    .filter((period) => period.role === 'starting' && period.from >= from && period.from <= to)
    .flatMap((start) => troublesBetween(server, start).find(({ is }) => FAILURES.has(is)) ?? []);

/** Says why a server did not come back; undefined where no start failed. */
export function failedStartWords(outage: ServerOutage): string | undefined {
  const failures = failedStarts(outage);
  const why = failures
    .at(-1)
    ?.text.replace(/ (?:[a-z]+\.){1,9}\w{0,60}Exception:/, ':')
    .replace(/\.$/, '');
  if (why === undefined) return undefined;
  return failures.length === 1
    ? t('A start failed: {0}.', why)
    : t('{0} starts failed: {1}.', failures.length, why);
}
