import type { LogFormat } from '../../log/format.ts';
import { exportDialect } from './dialect.ts';
import { recogniseExport } from './recognise.ts';

/** Text exports of tcpmon: every TCP socket, interface and host counter, second by second. */
export const tcpmon: LogFormat = {
  id: 'tcpmon',
  languageId: 'tcpmon-export',
  title: 'tcpmon export',
  recognise(head) {
    const { confidence, reason, dialect } = recogniseExport(head);
    if (!dialect) return { format: tcpmon, confidence, reason };
    const { syntax, precision, resolution } = dialect;
    return { format: tcpmon, confidence, reason, dialect: exportDialect(syntax, precision, resolution) };
  },
};
