import { type AttachedFile, attachmentsOf, type RawLine } from '../attachments/attachments.ts';
import type { Cluster } from '../cluster.ts';
import { consoleOutputs } from './consoleOutput.ts';
import type { EndReport } from './endReport.ts';
import { parseLineTime } from './parseLineTime.ts';

/** Finds reports of a process ending in the JVM's console output and crash reports. */
export async function endsInJvmOutput(cluster: Cluster): Promise<EndReport[]> {
  const crashes = (await attachmentsOf(cluster, 'jvm-crash')).flatMap((file) => {
    const command = file.lines.find(({ text }) => /^(?:Command Line|java_command): /.test(text));
    const isOurs = isCrashOfServer(file);
    const at = parseLineTime(timeLineOf(file), file, cluster);
    return command && !isOurs ? [] : reportOf(file, at, isOurs);
  });
  const consoleReports = (await consoleOutputs(cluster)).flatMap((output) =>
    reportOf(output, output.after, output.isAboutZooKeeper),
  );
  // The console repeats the beginning of a crash report, without its time.
  return [
    ...crashes,
    ...consoleReports.filter(
      ({ how, server }) => !crashes.some((crash) => crash.how === how && crash.server === server),
    ),
  ];
}

export const isCrashOfServer = ({ lines }: AttachedFile): boolean =>
  lines.some(({ text }) => /QuorumPeerMain|ZooKeeperServerMain/.test(text));

export const timeLineOf = ({ lines }: AttachedFile): RawLine | undefined =>
  lines.find(({ text }) => /^[Tt]ime: /.test(text));

function reportOf(
  { lines, server, modified }: Omit<AttachedFile, 'uri' | 'name' | 'label'>,
  at: EndReport['at'],
  isAboutZooKeeper: boolean,
): EndReport[] {
  const end = endInOutput(lines);
  return end ? [{ ...end, server, at, isAboutZooKeeper, modified }] : [];
}

/** Finds the fatal error of a JVM among the lines that it printed. */
export function endInOutput(
  lines: readonly RawLine[],
): Pick<EndReport, 'how' | 'line' | 'detail'> | undefined {
  const lastIndexOf = (pattern: RegExp): number => lines.findLastIndex(({ text }) => pattern.test(text));
  const memory =
    lines[
      lastIndexOf(
        /(?:# |Terminating due to |Aborting due to |Exception.{0,99} |^)java\.lang\.OutOfMemoryError/,
      )
    ] ??
    // -XX:+CrashOnOutOfMemoryError reports it as an internal error.
    lines[lastIndexOf(/# {2}fatal error: OutOfMemory encountered/)];
  if (memory) return { how: 'java-memory', line: memory };
  const native =
    lines[lastIndexOf(/# (?:Native memory allocation \(\w+\) failed|Cannot create .{0,30}thread)/)];
  // A container that may not create threads gets the same report, but has enough memory.
  if (native)
    return lastIndexOf(/pthread_create failed \(EPERM/) < 0
      ? { how: 'native-memory', line: native }
      : undefined;
  const signal = lines[lastIndexOf(/# {2}(?:SIG[A-Z]{3,4} \(0x|EXCEPTION_[A-Z]|Internal Error \()/)];
  const frame = lastIndexOf(/# Problematic frame:/);
  return signal && { how: 'jvm-crash', line: signal, detail: frame < 0 ? undefined : lines[frame + 1] };
}
