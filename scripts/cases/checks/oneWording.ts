import type { Incident, Problem } from '../../../server/src/protocol/incidents.ts';
import type { Product } from '../product.ts';

/** Lists where the verdict of a finding words it differently than its text does. This holds for every case. */
export async function secondWordings(product: Product): Promise<string[]> {
  const { incidents = [], problems = [] } = await product.incidents();
  return [...incidents.flatMap(ofIncident), ...[...incidents, ...problems].flatMap(ofHeadline)];
}

function ofIncident({ verdict, words, outages }: Incident): string[] {
  const state = verdict?.state?.words;
  return outages.length > 0 && state !== undefined && !words.includes(state)
    ? [`"${words}" lacks "${state}"`]
    : [];
}

function ofHeadline({ verdict, words, brief: [first = ''] }: Incident | Problem): string[] {
  const isSame = words.startsWith(first) && (verdict?.headline.startsWith(first) ?? true);
  return isSame ? [] : [`"${words}" has the headline "${verdict?.headline ?? first}"`];
}
