const FORMAT_ICONS: Readonly<Record<string, string>> = {
  zookeeper: 'pulse',
  gc: 'dashboard',
  tcpmon: 'globe',
  capture: 'arrow-swap',
  'transaction-log': 'database',
};

/** The codicon of a log's format. */
export const formatIcon = (format: string): string => FORMAT_ICONS[format] ?? 'file';
