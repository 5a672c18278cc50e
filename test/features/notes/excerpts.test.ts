import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { divideText } from '../../../server/src/formats/notes/excerpts.ts';

/** Formats each excerpt as `host: line | line`, and checks that its lines are where it says. */
async function excerpts(text: string): Promise<string[]> {
  const document = text.split('\n');
  return (await divideText(document)).excerpts.map(({ host = '?', lines }) => {
    for (const { line, column, text: clean } of lines) assert.ok(document[line]?.startsWith(clean, column));
    return `${host}: ${lines.map((line) => line.text).join(' | ')}`;
  });
}

const hostAfter = async (prompt: string): Promise<string | undefined> =>
  (await divideText(['```', prompt, 'output', '```'])).excerpts.at(-1)?.host;

const LINE =
  '2024-03-05 09:15:12,310 [myid:2] - WARN  [main:Follower@100] - Exception when following the leader';
const THROWN = 'java.net.SocketTimeoutException: Read timed out';

describe('the excerpts of a text', () => {
  it('end at fences', async () =>
    assert.deepEqual(await excerpts('Before:\n```bash\none\ntwo\n```\nAnd then:\n~~~\nthree\n~~~'), [
      '?: one | two',
      '?: three',
    ]));

  it('end at headings, sentences and labels, in any language', async () => {
    for (const prose of ['\n# Later\n', '\nThen it came back.\n', '\n后来又出现了\n', 'zk-2:', '{noformat}'])
      assert.deepEqual(await excerpts([LINE, prose, LINE].join('\n')), [`?: ${LINE}`, `?: ${LINE}`], prose);
  });

  it('keep the words below a log line, which may continue its message', async () =>
    assert.deepEqual(await excerpts(`${LINE}\nso it will try again.`), [
      `?: ${LINE} | so it will try again.`,
    ]));

  it('lose the marks of lists, quotes and frames', async () => {
    for (const text of [
      `1. ${LINE}\n   ${THROWN}`,
      `- ${LINE}\n- ${THROWN}`,
      `> ${LINE}\n> ${THROWN}`,
      `    ${LINE}\n    ${THROWN}`,
      `> \`\`\`\n> ${LINE}\n> ${THROWN}\n> \`\`\``,
      `│ ${LINE}   │\n│ ${THROWN}        ┤`,
      `{code:java}${LINE}\n${THROWN}{code}`,
      `\`${LINE}\`\n\`${THROWN}\``,
    ])
      assert.deepEqual(await excerpts(text), [`?: ${LINE} | ${THROWN}`], text);
  });

  it('are found inside a sentence or a table', async () => {
    for (const text of [
      `It logged \`${LINE}\` at night.`,
      `At night the follower logged ${LINE}`,
      `All it says is "${LINE}", twice.`,
      `日志：${LINE}`,
      `| follower | ${LINE} | twice |`,
    ])
      assert.deepEqual(await excerpts(text), [`?: ${LINE}`], text);
  });

  it('leave out a message that a sentence only mentions', async () =>
    assert.deepEqual(await excerpts(`We did not see \`${THROWN}\` there.`), []));

  it('are divided by the file that lnav shows beside each line', async () =>
    assert.deepEqual(await excerpts(`[zk-1]/zookeeper.log┌${LINE}\n[zk-2]/zookeeper.log│${LINE}`), [
      `zk-1: ${LINE}`,
      `zk-2: ${LINE}`,
    ]));

  it('are split at prompts, and keep the host within a block', async () =>
    assert.deepEqual(
      await excerpts(
        '```\n[root@a ~]# grep x\none\n--\ntwo\n$ grep y\nthree\nzk@b:~$ date\nfour\n```\n```\nfive\n```',
      ),
      ['a: one | -- | two', 'a: three', 'b: four', '?: five'],
    ));

  it('take their host from a shell prompt right above the block', async () => {
    assert.deepEqual(await excerpts('`root@a:~# tail zookeeper.log`\n\n```\none\n```'), ['a: one']);
    assert.deepEqual(await excerpts('Mail ops@example.org about it:\n```\none\n```'), ['?: one']);
  });

  for (const [prompt, host] of [
    ['[ops@zk-1 18:33:06 ~]$grep WARN zookeeper.log', 'zk-1'],
    ['root@zk-1.example.org:/var/log # rg WARN', 'zk-1.example.org'],
    ['(venv) ops@zk-1 logs % tail zookeeper.log', 'zk-1'],
    ['zk-1:~ # tail zookeeper.log', 'zk-1'],
    ['ops@jump:~$ ssh -p 2222 root@zk-2 grep WARN zookeeper.log', 'zk-2'],
    ['$ kubectl -n prod logs --tail 20 -c zookeeper pod/zk-0 | grep WARN', 'zk-0'],
    ['$ docker logs -f zoo3', 'zoo3'],
    ['$ ssh $host tail zookeeper.log', undefined],
    ['bash-4.2$ tail zookeeper.log', undefined],
    ['# the leader', undefined],
    ['java.lang.Object@1b6d3586 costs 5$', undefined],
  ] as const)
    it(`${prompt} names ${host ?? 'no host'}`, async () => assert.equal(await hostAfter(prompt), host));
});
