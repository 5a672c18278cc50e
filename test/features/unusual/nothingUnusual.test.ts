import assert from 'node:assert/strict';
import { it } from 'node:test';
import { LogFolder } from '../../support/logFolder.ts';
import { runCli } from '../../support/terminal.ts';

const FAILED_START = `2024-03-01 10:00:00,000 [myid:] - INFO  [main:QuorumPeerConfig@177] - Reading configuration from: /conf/zoo.cfg
2024-03-01 10:00:00,020 [myid:] - ERROR [main:QuorumPeerMain@99] - Invalid config, exiting abnormally
`;

it('an empty Unusual names what it leaves out, and does not say that no message is new', async () => {
  const folder = new LogFolder({ 'zk-1/zookeeper.log': FAILED_START });
  const { out } = await runCli(['unusual', '.', '--zone', 'UTC'], { cwd: folder.path });
  assert.match(out, /Nothing unusual was found\.\s+What servers log at a start/);
});
