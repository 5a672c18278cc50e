import type { Cluster } from '../facts/cluster.ts';
import { type Evidence, asEvidence } from '../facts/evidence.ts';
import type { TroubleMessage } from '../facts/messages/troubleMessage.ts';
import { troubleText } from '../facts/messages/troubleTexts.ts';

/**
 * Turns a logged error into evidence with a title such as `server 5 (leader) timed out waiting for server 4`.
 */
export function troubleEvidence(trouble: TroubleMessage | undefined, cluster: Cluster): Evidence | undefined {
  const server = cluster.servers.find(({ logs }) => logs.some(({ log }) => log.uri === trouble?.uri));
  return trouble && server && asEvidence(trouble, troubleText([{ server, trouble }], cluster));
}
