import { t } from '#translate';
import { hasNoCause, isNetworkFault } from '../diagnosis/traits.ts';
import { only } from '../log/lists.ts';
import type { Certainty, Incident, Outage } from '../protocol/incidents.ts';
import { countDropouts } from './harm.ts';

/** `how` is what its server did, as a verb phrase. */
type Fault = NonNullable<Outage['fault']> & { readonly how?: string | undefined };

/** Returns the cause of each dropout in an incident. */
export const faultsOf = ({ kind, cause, first, outages, label }: Incident): Fault[] =>
  kind === 'flapping' && outages[0]?.fault?.id === cause.id
    ? outages.flatMap(({ node, fault, how }) => (node === first.node && fault ? { ...fault, how } : []))
    : [
        {
          id: cause.id,
          kind: cause.kind,
          certainty: cause.certainty,
          label,
          how: outages[0]?.fault?.id === cause.id ? outages[0].how : undefined,
        },
      ];

/** Merges the guesses about failed links into one. */
export function networkVerdict(faults: readonly Fault[]): { certainty: Certainty; label: string } {
  const label = only([...new Set(faults.map((fault) => fault.label))]);
  if (label && faults[0]) return { label, certainty: faults[0].certainty };
  return faults.some((fault) => isNetworkFault(fault) && fault.certainty !== 'possible')
    ? { certainty: 'likely', label: t('{0} ({1})', t('Network fault'), t('probably')) }
    : { certainty: 'possible', label: t('Lost connections') };
}

/** Says what the server did in some dropouts. If that differs, as the length of a pause does, it names their cause. */
function provenSentence(label: string, faults: readonly Fault[], isOneServer: boolean): string {
  const how = isOneServer ? only([...new Set(faults.map((fault) => fault.how))]) : undefined;
  if (how === undefined) return t('Cause of {0} of them: {1}.', faults.length, label);
  if (faults.length === 1) return t('Once it {0}.', how);
  if (faults.length === 2) return t('Twice it {0}.', how);
  return t('In {0} of them, it {1}.', faults.length, how);
}

/** States the causes of some incidents. Only proven causes are tallied, and a guess is no cause. */
export function causeSentences(incidents: readonly Incident[]): (string | false)[] {
  const total = countDropouts(incidents);
  const all = incidents.flatMap(faultsOf).filter((fault) => !hasNoCause(fault));
  // Evidence of one network fault also supports the other failed links of the series.
  const isNetworkShown = all.some((fault) => isNetworkFault(fault) && fault.certainty === 'likely');
  const faults = all.filter(
    (fault) => fault.certainty !== 'possible' || (isNetworkShown && isNetworkFault(fault)),
  );
  if (faults.length === 0) return [t('Cause unknown.')];
  const proven = faults.filter(({ certainty }) => certainty === 'proven');
  const guesses = faults.filter(({ certainty }) => certainty !== 'proven');
  const network = networkVerdict(guesses.filter(isNetworkFault)).label;
  const suspected = [...new Set(guesses.map((fault) => (isNetworkFault(fault) ? network : fault.label)))];
  const tally = [...Map.groupBy(proven, ({ label }) => label)].sort(([, a], [, b]) => b.length - a.length);
  const single = only([...tally.map(([label]) => label), ...suspected]);
  if (single)
    return [
      faults.length < total
        ? t('Cause of {0} of them: {1}.', faults.length, single)
        : t('Cause: {0}.', single),
    ];
  const isOneServer = new Set(incidents.map(({ first }) => first.node)).size === 1;
  return [
    ...tally.map(([label, alike]) => provenSentence(label, alike, isOneServer)),
    suspected.length > 0 && t('Suspected in some: {0}.', suspected.join(t(', '))),
  ];
}
