// The names that the analysis has identified. A log may show them in any place.
import { basename } from 'node:path';
import { readKubernetesOutput } from '../../files/kubernetes/readOutput.ts';
import { collectionsAmong } from '../../workspace/collections.ts';
import { originsIn } from '../../workspace/origin.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import type { StandIns } from './standIns.ts';

/** Rejects with an I/O error. */
export async function addKnownNames(snapshot: Snapshot, standIns: StandIns): Promise<void> {
  const ensemble = await snapshot.ensemble();
  const { nodes, statedHosts, attachments } = ensemble.roster;
  const hosts = [
    ...nodes.flatMap(({ name, aliases, addresses }) => [name, ...aliases, ...addresses]),
    ...Array.from(originsIn(snapshot, ensemble).values(), ({ host }) => basename(host)),
    ...[...statedHosts.values()].flat(),
    ...[...snapshot.logs, ...snapshot.otherLogs].map(({ stated }) => stated?.host),
    ...collectionsAmong(snapshot.nonLogFiles).map(({ host }) => host),
  ];
  // A name with a space, such as `server 3`, is one of our own.
  for (const host of hosts) if (host && !host.includes(' ')) standIns.add('host', host);
  for (const file of attachments.filter(({ kind }) => kind === 'kubernetes')) {
    const { pods, events } = await readKubernetesOutput(file);
    for (const { name, namespace } of [...pods, ...events]) {
      standIns.add('host', name);
      standIns.add('namespace', namespace ?? '');
    }
    for (const { node = '', helmRelease = '' } of pods)
      for (const name of [node, helmRelease]) standIns.add('host', name);
  }
}
