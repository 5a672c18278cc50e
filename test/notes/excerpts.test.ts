import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { excerptsIn } from '../../server/src/formats/notes/excerpts.ts';

/** Formats each excerpt as `host: line | line`. */
const excerpts = (markdown: string): string[] =>
  excerptsIn(markdown.split('\n')).map(({ host = '?', lines }) => `${host}: ${lines.join(' | ')}`);

const hostAfter = (prompt: string): string | undefined =>
  excerptsIn(['```', prompt, 'output', '```']).at(-1)?.host;

describe('the excerpts of Markdown notes', () => {
  it('are the fenced lines, without prose', () => {
    assert.deepEqual(excerpts('before\n```bash\none\ntwo\n```\nbetween\n~~~\nthree\n~~~'), [
      '?: one | two',
      '?: three',
    ]);
  });

  it('end only at a fence of the same kind and length, or with the document', () => {
    assert.deepEqual(excerpts('````\n```\n~~~~\n````\nprose\n```\nopen'), ['?: ``` | ~~~~', '?: open']);
    assert.deepEqual(excerpts('```inline``` code\nprose'), []);
  });

  it('lose the indent of a list item or a block quote', () => {
    assert.deepEqual(excerpts('1. ```\n   one\n     two\n   ```\n> ```\n> three\n> ```'), [
      '?: one |   two',
      '?: three',
    ]);
  });

  it("are split at prompts and at grep's separator, and keep the host within a block", () => {
    assert.deepEqual(
      excerpts(
        '```\n[root@a ~]# grep x\none\n--\ntwo\n$ grep y\nthree\nzk@b:~$ date\nfour\n```\n```\nfive\n```',
      ),
      [
        'a: [root@a ~]# grep x | one',
        'a: -- | two',
        'a: $ grep y | three',
        'b: zk@b:~$ date | four',
        '?: five',
      ],
    );
  });

  it('take their host from a shell prompt right above the block', () => {
    assert.deepEqual(excerpts('`root@a:~# tail zookeeper.log`\n\n```\none\n```'), ['a: one']);
    assert.deepEqual(excerpts('Mail ops@example.org about it:\n```\none\n```'), ['?: one']);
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
    it(`${prompt} names ${host ?? 'no host'}`, () => assert.equal(hostAfter(prompt), host));
});
