import type { Instant } from '../../log/instant.ts';
import type { RawLine } from '../attachments/attachments.ts';
import type { Server } from '../cluster.ts';

/** A report about the end of a process, from a file that was collected with the logs. */
export interface EndReport {
  readonly how: 'java-memory' | 'native-memory' | 'oom-kill' | 'probe' | 'jvm-crash' | 'sigkill' | 'sigterm';
  /** The line that shows how the process ended. */
  readonly line: RawLine;
  /** A line with further details, such as the failure of a probe or the frame of a crash. */
  readonly detail?: RawLine | undefined;
  readonly server: Server | undefined;
  readonly at: Instant | undefined;
  /** False if the process may be another JVM on that host. */
  readonly isAboutZooKeeper: boolean;
  /** True if `how` is only inferred. */
  readonly isInferred?: boolean;
  readonly pod?: Pod;
  /** When the file was written; absent for lines in a server's log. */
  readonly modified?: Instant;
}

export interface Pod {
  readonly name: string;
  readonly restarts: number | undefined;
  /** The memory limit as Kubernetes writes it: `512Mi`. */
  readonly memoryLimit: string | undefined;
  /** The probe's timing settings: `delay=10s timeout=5s period=10s`. */
  readonly probeTiming: string | undefined;
}

/** Matches the name of a unit, pod, container or image that suggests ZooKeeper. */
export const ZOOKEEPER_NAME = /zoo|zk/i;
