import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { samplesFolder } from '../../scripts/editor/releases.mjs';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { assertEventually } from './eventually.mjs';
import { packagedExtension } from './packagedExtension.mjs';

export const name = 'Opens, hovers and correlates in the output of kubectl logs --prefix, when installed';

/** Returns the lines of three servers and three brokers, one pod after another. */
const prefixedLines = () =>
  ['mq1', 'mq2', 'mq3', 'zk1', 'zk2', 'zk3'].flatMap((pod) => {
    const [container, file] = pod.startsWith('zk') ? ['zookeeper', 'zookeeper.log'] : ['kafka', 'server.log'];
    const text = fs.readFileSync(path.join(samplesFolder, 'recorded/kafka', pod, file), 'utf8');
    return text
      .trimEnd()
      .split('\n')
      .map((line) => `[pod/${pod}/${container}] ${line}`);
  });

export default async (open) => {
  const folder = createLogFolder();
  try {
    const lines = prefixedLines();
    fs.writeFileSync(path.join(folder, 'pods.log'), `${lines.join('\n')}\n`);
    const line = lines.findIndex((text) => text.includes('Client session timed out')) + 1;
    const [, pod, session] = /^\[pod\/(\w+).*?(0x[\da-f]+)/.exec(lines[line - 1]);
    const workbench = await open({
      extension: await packagedExtension(),
      folder,
      openFile: 'pods.log',
      line,
    });
    await workbench.page.setViewportSize({ width: 1366, height: 768 });
    await workbench.waitForLanguageMode('ZooKeeper Log');
    await workbench.screenshot('prefixed-pods');
    await workbench.press('End');
    assert.match(await workbench.hoverText(line, session), /myid\s+0x0\d/);
    await workbench.screenshot('prefixed-pods-hover');
    await workbench.press('Escape');
    await workbench.press('Control+Alt+k');
    await workbench.waitForFinding(new RegExp(`Kafka on ${pod}`));
    await assertEventually(async () =>
      assert.match(JSON.stringify(await workbench.pickItems()), /server \d[^]*pods\.log:\d/),
    );
    await workbench.screenshot('prefixed-pods-pick');
  } finally {
    fs.rmSync(folder, { recursive: true, force: true });
  }
};
