import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { zookeeper } from '../../server/src/formats/zookeeper/index.ts';
import { dialectOf, headOf, sectionOf, stampsOf } from '../support/section.ts';
import { expressionsIn, findSuperlinear, isSlow } from '../support/steps.ts';

const CREATE =
  '2023-10-24 10:32:31,666 INFO audit.Log4jAuditLogger: session=0x2001776d0d90000\tuser=10.255.0.96,kafka\tip=10.255.0.96\toperation=create\tznode=/zbs/a=b c\tznode_type=persistent\tresult=success';
const START =
  '2023-10-24 10:32:30,000 INFO o.a.z.a.Slf4jAuditLogger: user=root\toperation=serverStart\tresult=success';
const REFUSED =
  '2023-10-24T10:32:32,000 ERROR audit.Slf4jAuditLogger: session=0xc8000025e8330000\tuser=10.255.0.97\tip=10.255.0.97\toperation=delete\tznode=/zbs\tresult=failure';
const LOG = `${START}\n${CREATE}\n${REFUSED}\n`;

describe('an audit log', () => {
  const dialect = dialectOf(zookeeper, LOG, 'zookeeper_audit.log');

  it('is recognised, unlike other text with key=value pairs', () => {
    assert.equal(dialect.name, 'audit log');
    for (const text of [
      '2023-10-24 10:32:31,666 INFO app.Main: started',
      '2023-10-24 10:32:31,666 INFO app.Main: user=root result=success of something',
      'result=success',
      '',
    ]) {
      assert.equal(zookeeper.recognise(headOf(text)).dialect, undefined, text);
    }
  });

  it('gives its pairs as fields', () => {
    const [start, create, refused] = dialect.read(sectionOf(LOG));
    assert.deepEqual(create, {
      line: 1,
      endLine: 1,
      byteOffset: Buffer.byteLength(START) + 1,
      stamp: Date.UTC(2023, 9, 24, 10, 32, 31, 666),
      level: 'INFO',
      kind: 'audit',
      message:
        'session=0x2001776d0d90000 user=10.255.0.96,kafka ip=10.255.0.96 operation=create znode=/zbs/a=b c znode_type=persistent result=success',
      explanation: 'A client created a znode.',
      fields: {
        class: 'Log4jAuditLogger',
        sessionId: '0x2001776d0d90000',
        user: '10.255.0.96,kafka',
        ip: '10.255.0.96',
        operation: 'create',
        znode: '/zbs/a=b c',
        znodeType: 'persistent',
        result: 'success',
      },
    });
    assert.deepEqual(
      [start?.landmark, start?.fields['class']],
      ['Server process started', 'Slf4jAuditLogger'],
    );
    assert.deepEqual(
      [refused?.level, refused?.explanation, refused?.fields['sessionId']],
      ['ERROR', 'The delete operation failed or was denied.', '0xc8000025e8330000'],
    );
  });

  it('has a record on every line with a date and a level, and on no other', () => {
    const text = `${LOG}torn\n2023-10-24 10:32:33,000 \n2023-10-24 10:32:33,000 I\n${CREATE.slice(0, 40)}\n${CREATE}\n`;
    const headers = stampsOf(dialect, text).flatMap((stamp, line) => (Number.isNaN(stamp) ? [] : [line]));
    assert.deepEqual(headers, [0, 1, 2, 6, 7]);
    assert.deepEqual(
      dialect.read(sectionOf(text)).map(({ line, endLine }) => [line, endLine]),
      [
        [0, 0],
        [1, 1],
        [2, 5],
        [6, 6],
        [7, 7],
      ],
    );
    for (let end = 0; end <= CREATE.length; end++) {
      const truncated = `${CREATE.slice(0, end)}\n`;
      const found = stampsOf(dialect, truncated).filter((stamp) => !Number.isNaN(stamp)).length;
      assert.equal(dialect.read(sectionOf(truncated)).length, found, truncated);
    }
  });

  it('has tokens for session ids, and explains the operation on the rest of the line', () => {
    const tokens = dialect.tokens([CREATE], 0);
    assert.deepEqual(
      tokens.map(({ kind }) => kind),
      ['timestamp', 'fact', 'session', 'fact'],
    );
    const [, fact] = tokens;
    assert.ok(fact?.kind === 'fact');
    assert.equal(fact.explanation.title, 'Audit: create');
    assert.deepEqual(fact.explanation.rows.slice(0, 3), [
      ['Meaning', 'A client created a znode.'],
      ['Session', '0x2001776d0d90000'],
      ['User', '10.255.0.96,kafka'],
    ]);
  });
});

describe('an audit event in the log of the server', () => {
  it('gives the same fields', () => {
    const line =
      '2023-10-24 10:32:31,666 [myid:] - INFO  [ProcessThread(sid:7 cport:-1)::o.a.z.a.Slf4jAuditLogger@30] - session=0x2001776d0d90000\tuser=a\tip=10.255.0.96\toperation=setAcl\tznode=/a\tacl=world:anyone:cdrwa\tresult=invoked';
    const [record] = dialectOf(zookeeper, line).read(sectionOf(line));
    assert.equal(record?.kind, 'audit');
    assert.equal(record.explanation, 'A client changed the ACL of a znode. The result is not logged.');
    assert.deepEqual(
      ['sessionId', 'operation', 'znode', 'acl', 'result', 'myid'].map((name) => record.fields[name]),
      ['0x2001776d0d90000', 'setAcl', '/a', 'world:anyone:cdrwa', 'invoked', 7],
    );
  });
});

const HEADER = '2023-10-24 10:32:31,666 [myid:] - INFO  [main:QuorumPeerConfig@177] - ';

describe('other console output', () => {
  it('hides no record, whether it comes before or between them', () => {
    const text = `ZooKeeper JMX enabled by default
Using config: /opt/zookeeper/bin/../conf/zoo.cfg
OpenJDK 64-Bit Server VM warning: Option UseConcMarkSweepGC was deprecated in version 9.0

${HEADER}Reading configuration from: /etc/zookeeper/zoo.cfg
${HEADER}

2023-10-24 10:32:40
Full thread dump OpenJDK 64-Bit Server VM (11.0.20+8 mixed mode):
"main" #1 prio=5 os_prio=0 cpu=1.00ms elapsed=3.00s tid=0x00007f0000000000 nid=0x1 runnable
   java.lang.Thread.State: RUNNABLE
${HEADER}Reading configuration from: /etc/zookeeper/zoo.cfg
`;
    const dialect = dialectOf(zookeeper, text, 'zookeeper.out');
    assert.deepEqual(
      dialect.read(sectionOf(text)).map(({ line, endLine, kind }) => [line, endLine, kind]),
      [
        [4, 4, 'process-started'],
        [5, 10, undefined],
        [11, 11, 'process-started'],
      ],
    );
  });
});

describe('non-text bytes', () => {
  const dialect = dialectOf(zookeeper, `${HEADER}x`);

  it('NULs before a header, as copytruncate leaves them, do not hide it from indexing or parsing', () => {
    for (const nuls of ['\0', '\0'.repeat(5_000)]) {
      const text = `${nuls}${HEADER}Reading configuration from: /z\n${nuls}\tat a.B.c(B.java:1)\n${HEADER}x\n`;
      assert.deepEqual(
        stampsOf(dialect, text).map((stamp) => Number.isNaN(stamp)),
        [false, true, false],
      );
      const [first] = dialect.read(sectionOf(text));
      assert.deepEqual([first?.line, first?.endLine, first?.kind], [0, 1, 'process-started']);
      const [line = ''] = text.split('\n');
      assert.deepEqual(
        dialect.tokens([line], 0).map(({ start, end }) => line.slice(start, end)),
        [
          '2023-10-24 10:32:31,666',
          '[myid:]',
          'INFO',
          'QuorumPeerConfig@177',
          'Reading configuration from: /z',
        ],
      );
      assert.ok(zookeeper.recognise(headOf(text)).dialect);
    }
  });

  it('invalid UTF-8 and NULs within a message are kept', () => {
    const message = 'Got user-level \uFFFD\uFFFD\0\0 x';
    assert.equal(dialect.read(sectionOf(HEADER + message))[0]?.message, message);
  });
});

describe('lines of megabytes', () => {
  const dialect = dialectOf(zookeeper, `${HEADER}x`);
  const shapes: Record<string, (length: number) => string> = {
    'a dump': (length) =>
      `${HEADER.replace('QuorumPeerConfig', 'PrepRequestProcessor')}Dumping request buffer: 0x${'0a'.repeat(length / 2)}`,
    'continuation lines that resemble endless class names': (length) =>
      `${HEADER}x\n${'a$'.repeat(length / 2)}\n${'a.'.repeat(length / 2)}`,
    'a header that never ends': (length) => `${HEADER.slice(0, 40)}${':Q@1] '.repeat(length / 6)}`,
    'an audit event': (length) =>
      `${HEADER.replace('QuorumPeerConfig', 'Slf4jAuditLogger')}${'a=b\t'.repeat(length / 4)}result=success`,
    ids: (length) => `${HEADER}${'session 0x2001776d0d90000 '.repeat(length / 26)}`,
  };
  for (const [name, shape] of Object.entries(shapes)) {
    const read = (length: number): void => {
      const section = sectionOf(shape(length));
      assert.equal(dialect.read(section).length, 1);
      section.lines.forEach((_, index) => dialect.tokens(section.lines, index));
    };

    it(`${name}: is read as one record`, () => {
      read(2_000_000);
    });

    it(`${name}: takes no more than linear time`, () => {
      assert.deepEqual(expressionsIn(() => read(100)).filter(isSlow), []);
      assert.deepEqual(findSuperlinear(read, { lengths: [4_000, 16_000] }), []);
    });
  }
});
