import assert from 'node:assert/strict';
import type { Step } from '../../server/src/protocol/incidents.ts';
import { diagnose, ensemble, type Files, follows, runs, serverLog, starts } from './diagnosis.ts';

export async function stepsOf(id: string, files: Files): Promise<Step[]> {
  const { incidents, problems } = await diagnose(files);
  const causes = [...incidents, ...problems].map(({ cause }) => cause);
  const cause = causes.find((candidate) => candidate.id === id);
  assert.ok(cause?.steps, `No ${id}, but ${causes.map((candidate) => candidate.id).join()}`);
  assert.equal(cause.fix, cause.steps.map(({ words }) => words).join(' '));
  return cause.steps;
}

/** Formats the steps for a cause, one per line: `[risk] text $ command`. */
export const adviceFor = async (id: string, files: Files): Promise<string> =>
  (await stepsOf(id, files))
    .map(({ words, risk, command }) =>
      [risk && `[${risk}]`, words, command && `$ ${command}`].filter(Boolean).join(' '),
    )
    .join('\n');

export const environment = (time: string, ...properties: readonly string[]): string =>
  properties.map((property) => `${time} INFO ZooKeeperServer: Server environment:${property}`).join('\n');

export const failsToLoad = (time: string, error: string, version?: string): string =>
  [
    `${time} INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg`,
    `${time}.200 INFO QuorumPeerMain: Starting quorum peer`,
    ...(version ? [environment(`${time}.300`, `zookeeper.version=${version}`)] : []),
    `${time}.400 ERROR QuorumPeer: Unable to load database on disk\njava.io.IOException: ${error}`,
    `${time}.401 ERROR QuorumPeerMain: Unexpected exception, exiting abnormally`,
    `java.lang.RuntimeException: Unable to run quorum server\nCaused by: java.io.IOException: ${error}`,
  ].join('\n');

const SERVER_LINES = [1, 2, 3].map((id) => `server.${id}=10.0.0.${id}:2888:3888\n`).join('');
export const config = (more = 'dataDir=/srv/zk\ndataLogDir=/srv/txn\n'): string =>
  `clientPort=2181\n${SERVER_LINES}${more}`;

/** An ensemble in which the given servers follow, and then fail to start. The others keep running. */
export const failingServers = (
  ids: readonly number[],
  error: string,
  version?: string,
  cfg = config(),
): Files => ({
  ...ensemble(),
  ...Object.fromEntries(
    ids.flatMap((id) => [
      [
        `zk-${id}/zookeeper.log`,
        serverLog(
          id,
          starts('10:00:00'),
          follows('10:00:02'),
          runs('10:01:00'),
          failsToLoad('10:01:10', error, version),
          failsToLoad('10:01:20', error, version),
        ),
      ],
      [`zk-${id}/zoo.cfg`, cfg],
    ]),
  ),
});
