import { t } from '#translate';
import type { Step } from './incidents.ts';

/** Where an output has the repair of a cause that is not proven: with the other steps, in a fold, or not at all. */
export type RepairPlace = 'inline' | 'fold' | 'elsewhere';

/** Ends the steps for a cause that is not proven at the one that tests it, and says where the repair is. */
export function stepsUpToTest(steps: readonly Step[], place: RepairPlace = 'elsewhere'): readonly Step[] {
  const index = steps.findIndex(({ awaitsProof }) => awaitsProof);
  if (index < 0 || place === 'inline') return steps;
  const words =
    place === 'fold'
      ? t('The repair depends on that result. Its steps are under Repair.')
      : t(
          'The repair depends on that result. To see its steps, run log-lens incidents with --incident N or --all.',
        );
  return steps.filter(({ awaitsProof }) => !awaitsProof).toSpliced(index, 0, { words });
}

/** Returns the text of a step, after its warning if it has one: `⚠ Data at risk. Move version-2 aside.` */
export function stepText({ words, risk }: Step): string {
  if (risk === undefined) return words;
  const warning = { data: t('Data at risk.'), outage: t('Outage risk.'), security: t('Weakens security.') }[
    risk
  ];
  return `⚠ ${t('{0} {1}', warning, words)}`;
}
