import { t } from '#translate';
import { basename, dirname } from 'node:path';
import { foldersFrom, serverFolderOf } from '../../files/genericFolder.ts';
import { isFromOtherProgram, type LogFile } from '../../files/logFile.ts';
import { cached } from '../../log/cached.ts';
import type { Clock, ZoneSource } from '../../log/clock.ts';
import { addTo } from '../../log/lists.ts';
import { type Offsets, writtenZone } from './writtenOffsets.ts';

export type HostZone = ZoneSource & Pick<Clock, 'zoneSpan' | 'isFromHost'>;

type LogsByFolder = Map<string, LogFile[]>;

/** Finds time zones in the logs of other programs. They are only assumed, since a program may use another. */
export class HostZones {
  /** By the folder of their host or program, and by every folder above them. */
  readonly #inFolder: LogsByFolder = new Map();
  readonly #belowFolder: LogsByFolder = new Map();
  readonly #offsets: Offsets;

  constructor(offsets: Offsets) {
    this.#offsets = offsets;
    for (const log of offsets.keys()) {
      if (!isFromOtherProgram(log) || log.path === undefined || log.quoted) continue;
      addTo(this.#inFolder, serverFolderOf(log.path), log);
      for (const folder of foldersFrom(dirname(log.path))) addTo(this.#belowFolder, folder, log);
    }
  }

  /** Returns the time zone of the logs next to a log or above it, such as its host's syslog. */
  onHost(log: LogFile): HostZone | undefined {
    const zone = this.#nearest(log, this.#inFolder);
    return zone && { ...zone, isFromHost: true };
  }

  /** Returns the time zone of the nearest logs, which may be those of other hosts. */
  onSite(log: LogFile): HostZone | undefined {
    return this.#nearest(log, this.#belowFolder);
  }

  #nearest({ path, quoted }: LogFile, logsByFolder: LogsByFolder): HostZone | undefined {
    if (path === undefined || quoted || logsByFolder.size === 0) return undefined;
    const logs = logsByFolder.get(
      foldersFrom(dirname(path)).find((folder) => logsByFolder.has(folder)) ?? '',
    );
    return logs && this.#zoneOf(logs);
  }

  readonly #zoneOf = cached((logs: readonly LogFile[]): HostZone | undefined => {
    // Many programs write UTC on any host.
    const local = logs.filter((log) => this.#offsets.get(log)?.some(({ minutes }) => minutes !== 0));
    const sources = local.length > 0 ? local : logs;
    const zone = writtenZone(
      sources.map((log) => this.#offsets.get(log) ?? []),
      false,
    );
    const reason = t('assumed, because {0} uses it', basename(sources.at(-1)?.path ?? ''));
    return zone && { ...zone, reason, assumed: true };
  });
}
