/**
 * The guide to the recorded incident. Its anchors are found by what stands on the lines, so that they
 * hold for a new recording too.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

const folder = join(import.meta.dirname, '../recorded/incident');

/** The time and the link of each line of a recorded log that holds a text. */
function linesWith(file, text) {
  const lines = readFileSync(join(folder, file), 'utf8').split('\n');
  return lines.flatMap((line, index) => {
    const place = `${file}:${index + 1}`;
    const link = `[\`${place}\`](recorded/incident/${file}#L${index + 1})`;
    return line.includes(text) ? [{ time: line.slice(11, 23).replace(',', '.'), link }] : [];
  });
}

export function recordedGuide() {
  const [first, second] = linesWith('zk-5/zookeeper.log', 'Unexpected exception in LearnerHandler');
  const [expired] = linesWith('zk-5/zookeeper.log', 'Expiring session');
  const [, collected] = linesWith('zk-4/gc.log', 'Pause Full');
  const [taken] = linesWith('apps/backup-b.log', 'I hold the lock');
  const [learnt] = linesWith('apps/backup-a.log', 'my session has expired');
  return `# The sample incident

\`samples/recorded/incident\` is a recording: five real servers (ZooKeeper 3.8.0, Debian's package), their logs and GC logs, the packets
between two of them (\`capture/\`), their transaction logs (\`version-2/\`), and the logs of two programs that want the same lock. The
leader, server 5, loses server 4 twice. **What stopped it each time? And why did two programs hold the lock at once?**

1. The leader says the same both times, \`Read timed out\`: at ${first.time}, ${first.link}, and at
   ${second.time}, ${second.link}. Correlate around each of the two lines.
2. Around the first server 4 sends no data, but its kernel answers all the time: the host and the link were well, and the process
   stood still. Its GC log says why: the heap had filled up for a minute, until a full collection, ${collected.link}.
3. Around the second no packet passes between servers 4 and 5, and both send theirs again and again: the link was cut.
4. The program \`backup-a\` spoke to server 4. During the collection its session ended at ${expired.time}, ${expired.link}. In the
   transaction logs a \`closeSession by the server\` takes \`/locks/backup\` away, and soon behind it stands the
   \`create\` of \`backup-b\`, which has the lock from ${taken.time} on, ${taken.link}. \`backup-a\` learns of it only at
   ${learnt.time}, ${learnt.link}: until then both believed that they held it.
5. Server 2 writes UTC, server 3 the time of New York, the others that of Shanghai, and no server log says so. GC logs and transactions do.

\`samples/recorded/record.sh\` made it, and makes another: each server runs in a network of its own on one machine, \`tcpdump -s 96\`
listens, an agent fills the heap of server 4, and later a router drops the packets of one link for 14 s. Only the lines in which
the servers describe the machine were taken out.
`;
}
