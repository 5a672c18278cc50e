import assert from 'node:assert/strict';
import {
  type ConnectionsAround,
  connectionsAround,
  connectionWindowAround,
} from '../../server/src/correlation/connections/connectionsAround.ts';
import { isLog } from '../../server/src/files/logFile.ts';
import { openLogFile } from '../../server/src/files/openLogFile.ts';
import { type Endpoint, formatEndpoint } from '../../server/src/log/endpoint.ts';
import { instant } from '../../server/src/log/instant.ts';
import { clocksOf } from '../../server/src/workspace/clocks/zones.ts';
import { DEFAULT_SETTINGS, type Settings } from '../../server/src/workspace/settings.ts';

export const learner: Endpoint = { host: '10.255.0.141', port: 41168 };

export async function connectionsAt(
  uris: readonly string[],
  query: { end: Endpoint; peer?: Endpoint },
  second: number,
  settings: Partial<Settings> = {},
): Promise<ConnectionsAround> {
  const files = await Promise.all(uris.map((uri) => openLogFile(uri)));
  const logs = files.filter(isLog);
  assert.equal(logs.length, uris.length, 'all are logs');
  const clocks = await clocksOf(logs, { ...DEFAULT_SETTINGS, ...settings });
  const at = instant(1000 * second);
  return connectionsAround(logs, clocks, { ...query, at, window: connectionWindowAround(at) });
}

/**
 * Lists the retransmissions at each end of the only connection, as `10.255.0.143:2888 +1 at 1698114691`.
 */
export function retransmissionSteps({ connections }: ConnectionsAround): string[] {
  assert.equal(connections.length, 1);
  return connections
    .flatMap(({ sides }) => sides)
    .flatMap(({ local, retransmitted }) =>
      retransmitted.map(({ to, segments }) => `${formatEndpoint(local)} +${segments} at ${to / 1000}`),
    );
}
