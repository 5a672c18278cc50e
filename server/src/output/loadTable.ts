import { t } from '#translate';
import { serverName } from '../facts/names.ts';
import { latencyRemark, latencyText, loadTitle, type ServerLoad } from '../protocol/serverLoad.ts';
import type { Cell, OutputBlock } from './blocks.ts';

interface LoadedServer {
  readonly node: string;
  readonly myid?: number | undefined;
  readonly load?: ServerLoad | undefined;
}

/** Lays out the load of the servers side by side. Returns nothing if none has one. */
export function loadBlocks(
  servers: readonly LoadedServer[],
  formatTime: (at: number) => string,
): OutputBlock[] {
  const rows = servers.flatMap(({ node, myid, load }): Cell[][] => {
    if (!load) return [];
    const { outstanding, connections, znodes, watches, instant } = load;
    const figures = [latencyText(load), outstanding, connections, znodes, watches];
    return [
      [
        serverName({ node, myid }),
        ...figures.map((figure) => ({ time: String(figure ?? '–') })),
        instant === undefined ? t('unknown') : formatTime(instant).replace(/\.\d{3}\b/, ''),
      ],
    ];
  });
  if (rows.length === 0) return [];
  const columns = [
    loadTitle(),
    t('Latency min/avg/max, ms'),
    t('Outstanding'),
    t('Connections'),
    t('Znodes'),
    t('Watches'),
    t('Measured'),
  ];
  return [{ columns, rows, footer: latencyRemark() }];
}
