import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { groupOfFinding } from '../../server/src/findings/groups.ts';
import { findingBlock } from '../../server/src/output/findingBlock.ts';
import { briefStyleOf, outputStyleFor } from '../../server/src/output/incidentBlocks.ts';
import { answerForViews, type Files, runs, serverLog } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const start = (time: string, zxid: string): string =>
  `${time} INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg
${time}.100 INFO ZooKeeperServerMain: Starting server
${time}.200 INFO NIOServerCnxnFactory: binding to port 0.0.0.0/0.0.0.0:2181
${time}.300 INFO FileTxnSnapLog: Snapshotting: 0x${zxid} to /data/version-2/snapshot.${zxid}`;

/** A server starts empty after `earlier`, and then refuses a client. */
const emptied = (...earlier: string[]): Files => ({
  'zookeeper.log': serverLog(
    1,
    ...earlier,
    start('11:00:00', '0'),
    ...['05', '15', '25'].map(
      (second) =>
        `11:00:${second} INFO ZooKeeperServer: Refusing session request for client /10.0.0.9:41000 as it has seen zxid 0x70 our last zxid is 0x0 client must try another server`,
    ),
  ),
});

async function output(files: Files, ...args: string[]): Promise<string> {
  const folder = new LogFolder();
  for (const [name, content] of Object.entries(files)) folder.write(name, content);
  const { out } = await runCli([...args, '.', '--zone', 'UTC'], { cwd: folder.path });
  return out.replace(/\s+/g, ' ');
}

describe('the repair of a loss that is only probable', () => {
  it('ends at the comparison, also for the refused client', async () => {
    for (const args of [['incidents'], ['correlate', '--at', 'zookeeper.log:6']]) {
      const text = await output(emptied(), ...args);
      assert.match(text, /log-lens znodes FOLDER_OF_COPIES 3\. The repair depends .* --incident N or --all/);
      assert.doesNotMatch(text, /Data at risk|Stop the server/);
    }
  });

  it('is whole on request', async () => {
    for (const flags of [['--all'], ['--incident', '1'], ['--json']]) {
      const text = await output(emptied(), 'incidents', ...flags);
      assert.match(text, /Move version-2/);
      assert.doesNotMatch(text, /The repair depends|awaitsProof/);
    }
  });

  it('is folded on a page', async () => {
    const [loss] = (await answerForViews(emptied())).problems;
    assert.ok(loss);
    const { fields, folded } = findingBlock(
      groupOfFinding(loss),
      briefStyleOf(outputStyleFor('UTC', String)),
    );
    assert.match(JSON.stringify(fields), /^(?!.*Move version-2).*Its steps are under Repair/);
    assert.match(JSON.stringify(folded), /"Repair".*Move version-2/);
  });
});

it('the repair of a proven loss is in the default answer', async () =>
  assert.match(
    await output(emptied(start('10:00:00', '70'), runs('10:59:00')), 'incidents'),
    /Committed data was lost.*Data at risk\. Move version-2/,
  ));
