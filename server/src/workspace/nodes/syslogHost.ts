import type { LogFile } from '../../files/logFile.ts';
import { cached } from '../../log/cached.ts';
import { only } from '../../log/lists.ts';
import { syslogEntriesIn } from '../../log/syslogHeader.ts';
import { bytesAt } from '../../reading/source/byteSource.ts';

const END_BYTES = 8 << 10;
/** A larger compressed log is not extracted just to find its host. */
const MAX_EXTRACTED_BYTES = 4 << 20;

/** Finds the host that all lines at both ends of a syslog name. Undefined for other logs. Never rejects. */
export const syslogHostOf = async (log: LogFile): Promise<string | undefined> =>
  only(await syslogHostsOf(log));

/** Lists the hosts that the lines at both ends of a syslog name. Never rejects. */
export async function syslogHostsOf(log: LogFile): Promise<readonly string[]> {
  if (log.stated?.isHostname) return [log.stated.host || []].flat();
  if (log.stated) return [];
  const isCostly = log.size > MAX_EXTRACTED_BYTES && log.compressed?.isUnpacked() === false;
  return isCostly ? [] : readHosts(log).catch(() => []);
}

const readHosts = cached((log: LogFile) =>
  log.read(async (source) => {
    const hostsAt = async (from: number): Promise<string[]> =>
      syslogEntriesIn((await bytesAt(source, from, END_BYTES)).toString()).flatMap(({ host }) => host || []);
    const hosts = await hostsAt(0);
    if (hosts.length > 0 && source.size > END_BYTES) hosts.push(...(await hostsAt(source.size - END_BYTES)));
    return [...new Set(hosts)].filter((host) => !host.startsWith('localhost'));
  }),
);
