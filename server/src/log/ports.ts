/** Whether a port is one of the twelve from `first` on. Several servers on one host use consecutive ports. */
const isPortOf = (first: number, port: number): boolean => port >= first && port < first + 12;

/**
 * Whether a leader accepts learners on this port: the default one, or one that the configuration or the logs
 * name.
 */
export const isQuorumPort = (port: number, configured: readonly number[] = []): boolean =>
  isPortOf(2888, port) || configured.includes(port);

/** Whether this is the default election port, or one of those just above it. */
export const isElectionPort = (port: number): boolean => isPortOf(3888, port);

/** Returns the port of an endpoint: 2888 for `10.0.0.5:2888`. */
export const portOf = (endpoint: string): number => Number(endpoint.slice(endpoint.lastIndexOf(':') + 1));
