const FENCE = '```';

export const TIMED_OUT =
  '2024-03-05T09:15:12,040 [myid:] - ERROR [LearnerHandler-/10.7.0.12:40100:LearnerHandler@615] - Unexpected exception causing shutdown while sock still open';
export const GOODBYE =
  '2024-03-05T09:15:12,042 [myid:] - WARN  [LearnerHandler-/10.7.0.12:40100:LearnerHandler@630] - ******* GOODBYE /10.7.0.12:40100 ********';
export const LOST_LEADER =
  '2024-03-05T09:15:12,310 [myid:] - WARN  [QuorumPeer[myid=2](plain=10.7.0.12:2181)(secure=disabled):Follower@100] - Exception when following the leader';
export const FULL_GC =
  '2024-03-05T09:15:01.900+0800: 912.004: [Full GC (Ergonomics) [PSYoungGen: 2324K->1477K(4121K)] [ParOldGen: 12287K->12286K(12288K)] 14612K->13763K(16409K), [Metaspace: 16501K->16501K(1064960K)], 10.4000000 secs] [Times: user=30.84 sys=0.30, real=10.40 secs]';

/** An operator's Markdown notes on an incident in which server 2 lost its leader. */
export const NOTES = `# Tuesday

The id 0x2001776d0d90001 stands in prose.

${FENCE}
[ops@zk-c 09:40:00 ~]$ grep -A1 -e ERROR -e GOODBYE zookeeper.log
${TIMED_OUT}
java.net.SocketTimeoutException: Read timed out
--
${GOODBYE}
${FENCE}

- On the follower:

  ${FENCE}bash
  ops@zk-b:~$ grep 'following the leader' zookeeper.log
  ${LOST_LEADER}
  ops@zk-b:~$ grep 'Full GC' gc.log
  ${FULL_GC}
  ${FENCE}

${FENCE}
s=0x2001776d0d90000
10.7.0.13:2181   leader   0x500000a1f
AgAXdtDZAAAAAAu4
object at 0x7f3a2c001000
${FENCE}
`;

/** Returns a 0-based position inside the first occurrence of a text in the notes. */
export function positionOf(text: string, notes = NOTES): { line: number; character: number } {
  const lines = notes.split('\n');
  const line = lines.findIndex((candidate) => candidate.includes(text));
  return { line, character: (lines[line] ?? '').indexOf(text) + 1 };
}
