import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import { collectFrom, type Namespace, needsKubectl } from '../support/apiServer.ts';
import { runCli } from '../support/terminal.ts';
import { dataPath } from './dataFolder.ts';

const at = (path: string): string => dataPath(`cases/kubernetes/${path}`);
const read = (path: string): string | undefined =>
  existsSync(at(path)) ? readFileSync(at(path), 'utf8') : undefined;

/** Adds the kubelet's timestamps, which dumps lack. A line without a time gets that of the line before. */
function withTimestamps(log: string): string {
  const TIME = /(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d)(?:[,.](\d{3}))?/;
  let time = TIME.exec(log);
  return log.replace(/.*\n/g, (line) => {
    time = TIME.exec(line.slice(0, 30)) ?? time;
    return time ? `${time[1]}T${time[2]}.${time[3] ?? '000'}900000Z ${line}` : line;
  });
}

function replay(story: string, name: string): Namespace {
  const itemsOf = (kind: string): Namespace['pods'] =>
    (JSON.parse(read(`${story}-dump/${name}/${kind}.json`)!) as { items: Namespace['pods'] }).items;
  const pods = itemsOf('pods');
  return {
    pods,
    events: itemsOf('events'),
    vanished: pods.find(({ metadata }) => metadata.name.startsWith('admin-ui'))?.metadata.name,
    logOf(pod, query) {
      const log = read(
        query.has('previous')
          ? `${story}-kubectl/${pod}-previous.log`
          : `${story}-dump/${name}/${pod}/logs.txt`,
      );
      return log && withTimestamps(log.replace(/^==== .*\n/gm, ''));
    },
  };
}

async function causesIn(folder: string): Promise<string[]> {
  const { out } = await runCli(['incidents', folder, '--json']);
  const { incidents, problems } = JSON.parse(out) as Record<
    'incidents' | 'problems',
    { cause: { id: string } }[]
  >;
  return [...incidents, ...problems].map(({ cause }) => cause.id);
}

describe('a replayed Kubernetes cluster', needsKubectl(), () => {
  for (const [story, name] of Object.entries({ 'oom-limit': 'search-prod', 'scale-to-one': 'data-uat2' }))
    it(`${story}: has the causes of its dump`, async () => {
      const cluster = { [name]: replay(story, name), 'kube-system': replay(story, 'kube-system') };
      const { out, folder } = await collectFrom(cluster, ['--namespace', 'locked', name]);
      assert.match(out, /locked: .*forbidden[^]*no longer has admin-ui/);
      const expected = await causesIn(at(`${story}-dump`));
      assert.notDeepEqual(expected, []);
      assert.deepEqual(await causesIn(folder.at('out')), expected);
    });
});
