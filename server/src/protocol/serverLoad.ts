import { t } from '#translate';
import type { RecordLocation } from './recordLocation.ts';

/** The latest figures that a server gave in answer to `srvr`, `stat` or `mntr`. Each is absent if it gave none. */
export interface ServerLoad {
  /** Of requests, in ms, since the server's start or the last `srst`. */
  minLatencyMs?: number;
  avgLatencyMs?: number;
  maxLatencyMs?: number;
  outstanding?: number;
  connections?: number;
  znodes?: number;
  watches?: number;
  /** Present if it answered that it does not serve requests. */
  notServing?: true;
  /** When it was asked, if the file says so. */
  instant?: number;
  /** The first line of its answer. */
  at: RecordLocation;
}

export const loadTitle = (): string => t('Load, from srvr and mntr');

export const latencyRemark = (): string => t("Latency counts since each server's start or last srst.");

/** Formats `0/4/66`, as `srvr` does. */
export function latencyText({ minLatencyMs, avgLatencyMs, maxLatencyMs, notServing }: ServerLoad): string {
  if (notServing) return t('not serving');
  return [minLatencyMs, avgLatencyMs, maxLatencyMs].map((value) => value ?? '–').join('/');
}

/** Lists the figures of one server: `latency 0/4/66 ms`, `outstanding 0`, and so on. */
export function loadTexts(load: ServerLoad): string[] {
  const { outstanding, connections, znodes, watches } = load;
  if (load.notServing) return [latencyText(load)];
  return [
    t('latency {0} ms', latencyText(load)),
    outstanding !== undefined && t('outstanding {0}', outstanding),
    connections !== undefined && t('connections {0}', connections),
    znodes !== undefined && t('znodes {0}', znodes),
    watches !== undefined && t('watches {0}', watches),
  ].filter((text) => text !== false);
}
