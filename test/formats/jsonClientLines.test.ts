import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { storedTemplateTest } from '../../server/src/features/allLogs/storedFilters.ts';
import { clientReader } from '../../server/src/formats/clients/reader.ts';
import { detectGenericLog } from '../../server/src/formats/detect.ts';

const EXCEPTION =
  'org.apache.zookeeper.KeeperException$NoAuthException: KeeperErrorCode = NoAuth for /jobs/mark';
const jsonLine = (fields: object): string =>
  JSON.stringify({
    '@timestamp': '2026-03-02T10:00:00.000Z',
    ...fields,
    logger_name: 'shop.Jobs',
    level: 'WARN',
  });
const FAILED = jsonLine({
  message: 'Could not save',
  stack_trace: `${EXCEPTION}\n\tat shop.Jobs.save(Jobs.java:7)\n`,
});

describe("a client's line of JSON", () => {
  it('has the path of its exception, without the frames', () =>
    assert.equal(clientReader.parseLine(FAILED, '')?.path, '/jobs/mark'));

  it('has a text that ends with its message', () => {
    const message = 'Unable to reconnect to ZooKeeper service, session 0x100007a1b2c0001 has expired';
    assert.equal(clientReader.parseLine(jsonLine({ message }), '')?.text, message);
  });

  it('may have the error in another field', () =>
    assert.equal(clientReader.parseLine(jsonLine({ msg: 'Failed', error: EXCEPTION }), '')?.code, 'NoAuth'));

  it('shows its exception, and matches a filter that was stored without it', () => {
    const lines = [FAILED, FAILED];
    const { dialect } = detectGenericLog({ name: 'shop.log', lines }) ?? assert.fail();
    const [record = assert.fail()] = dialect.read({ firstLine: 0, lines, offsets: [0, 0] });
    assert.match(String(record.fields['exception']), /NoAuth for \/jobs\/mark$/);
    assert.ok(storedTemplateTest(['Could not save'])({ record, lines: [FAILED] }));
  });
});
