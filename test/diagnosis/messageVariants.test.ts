import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { withEnglishErrors } from '../../server/src/zookeeper/exceptions/systemErrors.ts';
import { classify } from '../../server/src/formats/zookeeper/classify.ts';
import { checkCausesWhenPadded, diagnose, ensemble } from '../support/diagnosis.ts';

async function causesWith(line: string): Promise<string[]> {
  const { incidents, problems } = await diagnose(ensemble({ 1: [line] }));
  return [...incidents, ...problems].map(({ cause }) => cause.id);
}

describe('a system error in Chinese', () => {
  const died = (error: string): string =>
    `10:02:00 ERROR ZooKeeperCriticalThread: Severe unrecoverable error, from thread : SyncThread:1\n${error}`;
  const cases = {
    'disk/full': died('java.io.IOException: 设备上没有空间'),
    'disk/io-error': died('java.io.IOException: 输入/输出错误'),
    'disk/read-only': died('java.io.FileNotFoundException: /data/version-2/log.1 (唯讀的檔案系統)'),
  };
  for (const [id, line] of Object.entries(cases))
    it(`is found as ${id}`, async () => assert.ok((await causesWith(line)).includes(id)));

  it('is found by the scan of a large log', async () => {
    const line =
      '10:02:00 WARN NIOServerCnxnFactory: Ignoring exception\njava.io.IOException: 打开的文件过多';
    const causes = await causesWith(line);
    assert.deepEqual(causes, ['file-limit/open-files']);
    await checkCausesWhenPadded(ensemble({ 1: [line] }), ['file-limit/open-files proven']);
  });

  it('is also found in the words of Windows and musl', async () => {
    assert.ok((await causesWith(died('java.io.IOException: 磁盘空间不足。'))).includes('disk/full'));
    const line =
      '10:02:00 WARN NIOServerCnxnFactory: Ignoring exception\njava.io.IOException: No file descriptors available';
    await checkCausesWhenPadded(ensemble({ 1: [line] }), ['file-limit/open-files proven']);
  });

  it('is quoted as it was logged', async () => {
    const { incidents } = await diagnose(ensemble({ 1: [cases['disk/full']] }));
    assert.match(incidents[0]!.words, /设备上没有空间/);
  });

  it('is not seen in a longer sentence', () => {
    assert.equal(withEnglishErrors('数据库连接超时了 (连接超时)'), '数据库连接超时了 (Connection timed out)');
  });
});

describe('text after a message', () => {
  const kindOf = (className: string, message: string): string | undefined =>
    classify(className, message)?.row.kind;

  it('does not hide a distinctive message', () => {
    assert.equal(kindOf('Follower', 'Exception when following the leader   <-- here'), 'learner-lost-leader');
    assert.equal(kindOf('QuorumPeer', 'Peer state changed: leading - broadcast  │'), 'serving-began');
  });

  it('makes another message of a short or ordinary one, or if it continues a word', () => {
    assert.equal(kindOf('QuorumPeer', 'LOOKING for a file'), undefined);
    assert.equal(kindOf('Follower', 'Exception when following the leadership'), undefined);
  });

  it('is searched for the exception', async () => {
    const lost = '10:01:00 WARN Follower: Exception when following the leader';
    const error = 'java.net.SocketTimeoutException: Read timed out';
    const wordsOf = async (line: string): Promise<string[]> =>
      (await diagnose(ensemble({ 1: [line] }))).incidents.map(({ words }) => words);
    const expected = await wordsOf(`${lost}\n${error}`);
    assert.equal(expected.length, 1);
    assert.deepEqual(await wordsOf(`${lost}, ${error}`), expected);
  });
});
