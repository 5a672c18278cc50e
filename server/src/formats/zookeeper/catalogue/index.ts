import { configuration } from './configuration.ts';
import { connections } from './connections.ts';
import { disk } from './disk.ts';
import { election } from './election.ts';
import { electionChannel } from './electionChannel.ts';
import { kerberos } from './kerberos.ts';
import { learnerAnomalies } from './learnerAnomalies.ts';
import { learnerLosses } from './learnerLosses.ts';
import { learners } from './learners.ts';
import { requests } from './requests.ts';
import { roleLosses } from './roleLosses.ts';
import { roles } from './roles.ts';
import type { CatalogueRow } from './row.ts';
import { security } from './security.ts';
import { sessions } from './sessions.ts';
import { settings } from './settings.ts';
import { startAndStop } from './startAndStop.ts';
import { threads } from './threads.ts';

/** The messages about one subject. */
export interface Subject {
  /** The heading above them in docs/reference/zookeeper-messages.md. */
  readonly title: string;
  readonly rows: readonly CatalogueRow[];
}

/** All known messages, by subject. */
export const subjects = [
  { title: 'Start and stop', rows: [...startAndStop, ...threads] },
  { title: 'Election', rows: election },
  { title: 'Roles', rows: [...roles, ...roleLosses] },
  { title: 'Leader and learners', rows: [...learners, ...learnerLosses, ...learnerAnomalies] },
  { title: 'Connections between servers', rows: electionChannel },
  { title: 'Sessions', rows: sessions },
  { title: 'Client connections', rows: connections },
  { title: 'Disk', rows: disk },
  { title: 'Requests and pauses', rows: requests },
  { title: 'Authentication and audit', rows: [...security, ...kerberos] },
  { title: 'Configuration', rows: configuration },
  { title: 'Settings', rows: settings },
] as const satisfies readonly Subject[];

/** All known messages in one list. If two rows match a line, the earlier one wins. */
export const catalogue: readonly CatalogueRow[] = subjects.flatMap(({ rows }: Subject) => rows);

/** Exception texts that the scan searches for in the whole log. They may appear below any message. */
export const SCANNED_EXCEPTIONS = [
  'Too many open files',
  'No space left on device',
  ': Len error',
  'NotSslRecordException',
  'SSLHandshakeException',
  'MemoryError',
  'Unreasonable length',
  'bits have rolled over',
] as const;
