import { createReadStream, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { stripVTControlCharacters } from 'node:util';
import type { Product } from '../product.ts';
import { findingsOf } from './wording.ts';

/** Matches a line of ZooKeeper or its client behind Compose's prefix, and the official image's start. */
const FROM_CONTAINER =
  /^[a-z][\w.-]{0,80} {1,80}\| .{0,300}(?:myid|zookeeper)|^Using config: \/conf\/zoo\.cfg/im;
const HEAD_BYTES = 64 << 10;
/** Matches the commands that are typed on a Docker host or beside a cluster, and look into containers. */
const FOR_CONTAINERS =
  /^(?:for [^;]{1,300}; do echo \S{1,20}; )?(?:(?:docker|kubectl|helm) |copy=.{1,300} docker cp )|^log-lens (?!collect .{1,300} --sudo)/;

async function comesFromContainers(folder: string): Promise<boolean> {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    if (!entry.isFile()) continue;
    const head = await text(createReadStream(join(folder, entry.name), { end: HEAD_BYTES }));
    if (FROM_CONTAINER.test(stripVTControlCharacters(head))) return true;
  }
  return false;
}

/** Lists the commands for a host in an answer about containers. This holds for every case. */
export async function hostCommands(product: Product): Promise<string[]> {
  const commands = findingsOf(await product.incidents()).flatMap(({ cause: { steps = [] } }) =>
    steps.flatMap(({ command }) => command ?? []),
  );
  const forHosts = commands.filter((command) => !FOR_CONTAINERS.test(command));
  if (forHosts.length === 0) return [];
  const usesDocker = commands.some((command) => /(?:^|; )docker /.test(command));
  const isAboutContainers = usesDocker || (await comesFromContainers(product.folder));
  return isAboutContainers ? forHosts.map((command) => `advises "${command}" for a container`) : [];
}
