import { shift } from '../../log/instant.ts';
import { type Cluster, troublesBetween } from '../cluster.ts';
import type { TroubleMessage } from '../messages/troubleMessage.ts';
import { NEAR_MS } from '../state/outages/failures.ts';
import type { ServerOutage } from '../state/outages/outages.ts';
import { leaderLinkOf } from './leaderLink.ts';

const LENGTH = /Unreasonable length = (-?\d{1,10})/;

/** Finds the error with which a learner or its leader refused a packet for its length, as an outage began. */
export function refusedPacket(
  outage: ServerOutage,
  cluster: Cluster,
): { readonly refusal: TroubleMessage; readonly bytes: number } | undefined {
  const { server, from } = outage;
  const { leader } = leaderLinkOf(outage, cluster);
  const around = { from: shift(from, -NEAR_MS), to: shift(from, NEAR_MS) };
  const refusal = [
    ...troublesBetween(server, around).filter(({ category }) => category === 'leader-hung-up'),
    ...(leader ? troublesBetween(leader, around).filter(({ learnerId }) => learnerId === server.myid) : []),
  ].find(({ text }) => LENGTH.test(text));
  return refusal && { refusal, bytes: Number(LENGTH.exec(refusal.text)?.[1]) };
}
