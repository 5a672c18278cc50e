import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import { parseAddress, formatAddress } from '../../server/src/formats/tcpmon/address.ts';
import { fieldsOf } from '../../server/src/formats/tcpmon/fields.ts';
import { tcpmon } from '../../server/src/formats/tcpmon/index.ts';
import { formatValue } from '../../server/src/formats/tcpmon/values.ts';
import type { LogRecord } from '../../server/src/log/record.ts';
import type { Explanation } from '../../server/src/log/token.ts';
import { dialectOf, headOf, sectionOf, stampsOf } from '../support/section.ts';

const fixture = (name: string): string =>
  readFileSync(new URL(`../fixtures/tcpmon/${name}`, import.meta.url), 'utf8');

const read = (text: string, firstLine = 0): LogRecord[] =>
  dialectOf(tcpmon, text).read(sectionOf(text, firstLine));

const onlyRecord = (text: string): LogRecord => {
  const [record, ...others] = read(text);
  assert.equal(others.length, 0);
  assert.ok(record);
  return record;
};

const CONNECTION = 'LocalAddr=::ffff:10.255.0.143:2888,PeerAddr=::ffff:10.255.0.141:41168';

/** Returns the explanation of each token on `line`, keyed by its text. */
function explanationsOn(line: string): Map<string, Explanation> {
  const tokens = dialectOf(tcpmon, line).tokens([line], 0);
  let end = 0;
  for (const token of tokens) {
    assert.ok(token.start >= end && token.end > token.start, 'in order, without overlaps');
    end = token.end;
  }
  return new Map(
    tokens.flatMap((token) =>
      'explanation' in token ? [[line.slice(token.start, token.end), token.explanation]] : [],
    ),
  );
}

const row = (explanation: Explanation | undefined, label: string): string | undefined =>
  explanation?.rows.find(([name]) => name === label)?.[1];

describe('tcpmon records', () => {
  const lines = fixture('every-kind.txt').trimEnd().split('\n');
  const records = read(fixture('every-kind.txt'));
  const recordWithMessage = (message: string): LogRecord => {
    const found = records.find((record) => record.message === message);
    assert.ok(found, `a record says ${message}; there are ${records.map((r) => `\n${r.message}`).join('')}`);
    return found;
  };

  it('creates one record per line', () => {
    assert.deepEqual(
      records.map(({ line, endLine }) => [line, endLine]),
      lines.map((_, i) => [i, i]),
    );
    assert.ok(records.every((record) => record.stamp === 1698114720_000));
    assert.ok(records.every((record) => record.detail));
  });

  it('gives line numbers within the file, and byte offsets', () => {
    const text = fixture('every-kind.txt');
    const [, second] = read(text, 700);
    assert.ok(second);
    assert.equal(second.line, 701);
    assert.equal(second.byteOffset, text.indexOf('\n') + 1);
  });

  it('reads a socket with its tags, and shows IPv4-mapped addresses as IPv4', () => {
    const record = recordWithMessage('RetransTotal 488 · 10.255.0.143:2888 → 10.255.0.141:41168 (java)');
    assert.equal(record.kind, 'socket');
    assert.deepEqual(record.fields, {
      measurement: 'tcp',
      LocalAddr: '::ffff:10.255.0.143:2888',
      PeerAddr: '::ffff:10.255.0.141:41168',
      Hostname: 'node-a',
      Process: 'cmd:java;pid:5426;fd:167',
      RetransTotal: 488,
    });
  });

  it('reads the three fields of a timer line', () => {
    const record = recordWithMessage(
      'Timer keepalive, expires in 58 min, Retrans 0 · 10.255.0.143:2181 → 10.255.0.102:35648 (java)',
    );
    assert.equal(record.fields['Timer'], 'keepalive');
    assert.equal(record.fields['ExpireTimeUs'], 3480000000);
    assert.equal(record.fields['Retrans'], 0);
  });

  it('corrects a timer that tcpmon wrote 1000 times too small, but keeps the raw field', () => {
    const record = recordWithMessage(
      'Timer on, expires in 4.125 s, Retrans 3 · 10.255.0.143:2888 → 10.255.0.141:41168 (java)',
    );
    assert.equal(record.fields['ExpireTimeUs'], 4125);
  });

  it('reads a socket without a process', () => {
    const record = recordWithMessage('State TCP_TIME_WAIT · 127.0.0.1:18500 → 127.0.0.1:42888');
    assert.equal(record.fields['Process'], undefined);
    assert.equal(record.fields['State'], 'TCP_TIME_WAIT');
  });

  it('reads a socket of several processes, wildcards and IPv6 zones', () => {
    recordWithMessage('RecvQ 3 · [::]:80 → [::]:* (nginx ×2)');
    recordWithMessage('SendQ 128 · *:22 → *:* (sshd)');
    recordWithMessage(
      'Rto 201 · [fe80::1ff:fe23:4567%port-internal]:5354 → [fe80::2%port-internal]:40000 (elf-vm-schedule)',
    );
  });

  it('keeps values beyond 2^53 as decimal strings', () => {
    assert.equal(
      recordWithMessage('IpOutOctets 18446744073299846897 · node-a').fields['IpOutOctets'],
      '18446744073299846897',
    );
    assert.equal(recordWithMessage('TcpMaxConn -1 · node-a').fields['TcpMaxConn'], -1);
  });

  it('reads an interface', () => {
    const record = recordWithMessage('RxDropped 520 · lo on node-a');
    assert.equal(record.kind, 'interface');
    assert.equal(record.fields['Name'], 'lo');
  });

  it('reads host names with spaces, commas and equals signs, and empty ones', () => {
    const odd = onlyRecord(
      `tcp,${CONNECTION},Hostname=my host,eu=1,Process=cmd:java;pid:1;fd:2 Cwnd=10 1698114720`,
    );
    assert.equal(odd.fields['Hostname'], 'my host,eu=1');
    assert.equal(odd.fields['Process'], 'cmd:java;pid:1;fd:2');
    assert.equal(odd.fields['Cwnd'], 10);
    assert.equal(onlyRecord('nic,Name=lo,Hostname=a b RxErrors=0 1698114720').fields['Hostname'], 'a b');
    assert.equal(onlyRecord('net,Hostname=北京 1 IpInDiscards=0 1698114720').fields['Hostname'], '北京 1');
    const empty = onlyRecord('net,Hostname= IpInDiscards=0 1698114720');
    assert.equal(empty.fields['Hostname'], '');
    assert.equal(empty.message, 'IpInDiscards 0');
  });

  it('appends an unparsable line to the previous record', () => {
    const records = read(fixture('noise.txt'));
    assert.deepEqual(
      records.map(({ line, endLine }) => [line, endLine]),
      [1, 2, 3, 4, 5, 7, 9, 10].map((line, i, all) => [line, (all[i + 1] ?? 12) - 1]),
    );
    assert.equal(records[4]?.fields['IpInUnknownProtos'], 0);
  });

  it('omits the connection if other output, such as a progress bar, damaged the tags', () => {
    const good = `tcp,${CONNECTION},Hostname=a RetransTotal=1 1698114720\n`.repeat(9);
    const record = read(`${good}tcp,${CONNECTION},Hos 45% |## | tname=a RetransTotal=5 1698114721`).at(-1);
    assert.ok(record);
    assert.deepEqual(record.fields, { measurement: 'tcp', RetransTotal: 5 });
    assert.equal(record.detail, true);
  });
});

describe('tcpmon retransmissions', () => {
  const notable = read(fixture('block-disorder.txt')).filter((record) => !record.detail);

  it('finds increases in any block order, and does not count a decrease', () => {
    assert.deepEqual(
      notable.map(({ level, kind, message, fields }) => [level, kind, message, fields['retransmitted']]),
      [
        ['WARN', 'retransmission', 'RetransTotal +1 (488 → 489) · 10.255.0.143:2888 → 10.255.0.141:41168', 1],
        ['INFO', 'host-retransmission', 'host retransmissions +3 (100 → 103) · node-a', 3],
        ['INFO', 'counter-reset', 'TcpRetransSegs was reset (103 → 2) · node-a', undefined],
        [
          'INFO',
          'state',
          'State TCP_ESTABLISHED → TCP_FIN_WAIT1 within 2 s · 10.255.0.143:2888 → 10.255.0.141:41168',
          undefined,
        ],
        [
          'WARN',
          'retransmission',
          'RetransTotal +2 (489 → 491) within 3 s · 10.255.0.143:2888 → 10.255.0.141:41168',
          2,
        ],
        [
          'INFO',
          'new-connection',
          'RetransTotal was reset (7 → 1) · 10.255.0.143:2181 → 10.255.0.102:35648',
          undefined,
        ],
      ],
    );
  });

  it('computes the exact increase of a counter above 2^53', () => {
    const records = read(
      'net,Hostname=a TcpRetransSegs=18446744073709551610 1698114720\n' +
        'net,Hostname=a TcpRetransSegs=18446744073709551613 1698114721',
    );
    assert.equal(records[1]?.fields['retransmitted'], 3);
  });

  it('reports no increase for two sockets that share their addresses in one second', () => {
    const line = (total: number, second: number): string =>
      `tcp,LocalAddr=*:80,PeerAddr=*:*,Hostname=a RetransTotal=${total} 169811472${second}`;
    const text = [line(0, 0), line(4, 0), line(4, 1), line(0, 1)].join('\n');
    assert.ok(read(text).every((record) => record.detail));
  });
});

describe('tcpmon timestamps', () => {
  for (const name of ['every-kind.txt', 'block-disorder.txt', 'noise.txt']) {
    it(`are the same for the header finder and the records: ${name}`, () =>
      assertFinderMatchesRecords(fixture(name)));
  }

  const line = 'net,Hostname=a b=c IpInDiscards=0 1698114720';

  it('are the same for the header finder and the records on nearly valid lines', () => {
    const odd = [
      'net,Hostname=a 1698114720',
      'x net,Hostname=a 1698114720',
      'net,Hostname=a IpInDiscards 1698114720',
      'net,Hostname=a =1 1698114720',
      'net,Hostname= 1698114720',
      'net, Hostname=a IpInDiscards=0 1698114720',
      'net,Hostname=a IpInDiscards=0 169811472',
      'net,Hostname=a IpInDiscards=0 16981147201',
      'net,Hostname=a IpInDiscards=0 169811472x',
      'net,Hostname=a IpInDiscards=0 1698114720 ',
      'net,Hostname=a  1698114720',
      '1698114720',
      ' 1698114720',
      'a.txt:12:net,Hostname=a IpInDiscards=0 1698114720',
    ];
    assertFinderMatchesRecords(`${`${line}\n`.repeat(80)}${odd.join('\n')}`);
  });

  it('survive a byte order mark, carriage returns and a truncated last line', () => {
    const text = `\uFEFF${line}\r\n${line}\r\n${line.slice(0, -4)}`;
    assertFinderMatchesRecords(text);
    const records = read(text);
    assert.deepEqual(
      records.map(({ stamp, endLine }) => [stamp, endLine]),
      [
        [1698114720_000, 0],
        [1698114720_000, 2],
      ],
    );
    assert.equal(records[1]?.fields['IpInDiscards'], 0);
    const withBom = `\uFEFF${line}\r`;
    const token = dialectOf(tcpmon, withBom).tokens([withBom], 0).at(-1);
    assert.ok(token);
    assert.equal(withBom.slice(token.start, token.end), '1698114720');
  });

  it('may be scaled to milliseconds, microseconds and nanoseconds', () => {
    for (const zeros of ['', '000', '000000', '000000000']) {
      const text = `${line}${zeros}`;
      assert.equal(dialectOf(tcpmon, text).resolution, 1000);
      assert.equal(onlyRecord(text).stamp, 1698114720_000);
      assertFinderMatchesRecords(text);
    }
    const fractional = `${line}123456789`;
    assert.equal(dialectOf(tcpmon, fractional).resolution, 1);
    assert.ok(Math.abs(onlyRecord(fractional).stamp - 1698114720_123.4568) < 0.001);
    assertFinderMatchesRecords(fractional);
  });

  it('are in UTC', () => assert.equal(dialectOf(tcpmon, line).timeBase, 'utc'));
});

/** Asserts that the header finder and the records have the same lines and timestamps. */
function assertFinderMatchesRecords(text: string): void {
  const dialect = dialectOf(tcpmon, text);
  const headers = stampsOf(dialect, text).flatMap((stamp, i) => (Number.isNaN(stamp) ? [] : [[i, stamp]]));
  const records = dialect.read(sectionOf(text)).map(({ line, stamp }) => [line, stamp]);
  assert.deepEqual(records, headers);
}

describe('tcpmon explanations', () => {
  it('explains every part of a line', () => {
    const line = `tcp,${CONNECTION},Hostname=node-a,Process=cmd:java;pid:5426;fd:167 RetransTotal=488 1698114720`;
    const found = explanationsOn(line);
    assert.deepEqual(
      [...found.values()].map(({ title }) => title),
      [
        'Metrics of one TCP socket',
        'Local address 10.255.0.143:2888',
        'Peer address 10.255.0.141:41168',
        'Host node-a',
        'Process java',
        'RetransTotal: 488 segments',
      ],
    );
    assert.match(row(found.get('LocalAddr=::ffff:10.255.0.143:2888'), 'Port') ?? '', /quorum/);
    assert.match(found.get('LocalAddr=::ffff:10.255.0.143:2888')?.notes?.[0] ?? '', /IPv4/);
    assert.equal(
      row(found.get('RetransTotal=488'), 'Meaning'),
      'Total TCP retransmissions on this connection',
    );
    assert.match(
      row(found.get('RetransTotal=488'), 'Kind') ?? '',
      /^counter, cumulative since the connection opened/,
    );
  });

  const value = (field: string, connection = CONNECTION): Explanation | undefined =>
    explanationsOn(`tcp,${connection},Hostname=a ${field} 1698114720`).get(field);

  it("explains a listener's queues as its accept queue", () => {
    const listener = 'LocalAddr=*:2181,PeerAddr=*:*';
    assert.equal(value('SendQ=128', listener)?.title, 'SendQ: 128 connections');
    assert.match(row(value('SendQ=128', listener), 'Meaning') ?? '', /not unsent bytes/);
    assert.equal(value('RecvQ=1', listener)?.title, 'RecvQ: 1 connection');
    assert.equal(value('RecvQ=1460')?.title, 'RecvQ: 1,460 bytes (1.43 KiB)');
  });

  it('corrects only those expiry times that tcpmon wrote 1000 times too small', () => {
    const expiry = (us: number): string | undefined => {
      const line = `tcp,${CONNECTION},Hostname=a Timer="on",ExpireTimeUs=${us},Retrans=2 1698114720`;
      return explanationsOn(line).get(`ExpireTimeUs=${us}`)?.title;
    };
    assert.equal(expiry(4125), 'ExpireTimeUs: 4.125 s');
    assert.equal(expiry(4000), 'ExpireTimeUs: 4,000 µs (4 ms)');
    assert.equal(expiry(200_000), 'ExpireTimeUs: 200,000 µs (200 ms)');
    assert.equal(expiry(10_000_000), 'ExpireTimeUs: 10,000,000 µs (10 s)');
  });

  it('notes that 0 may mean "not reported", only where that applies', () => {
    assert.match(value('Minrtt=0.000000')?.notes?.join() ?? '', /CentOS 7/);
    assert.match(value('Rtt=0.000000')?.notes?.join() ?? '', /did not report/);
    assert.deepEqual(value('Rtt=0.300000')?.notes, []);
    assert.deepEqual(value('SendQ=0')?.notes, []);
  });

  it('explains states', () => {
    assert.equal(value('State="TCP_CLOSE_WAIT"')?.title, 'State: TCP_CLOSE_WAIT');
    assert.match(row(value('State="TCP_CLOSE_WAIT"'), 'Meaning') ?? '', /^closed by the peer/);
    assert.equal(value('State="17"')?.title, 'State: 17');
  });

  it('has a unit and a meaning for every field of the latest tcpmon version', () => {
    for (const [measurement, count] of [
      ['tcp', 53 + 3],
      ['nic', 9],
      ['net', 216],
    ] as const) {
      const fields = [...fieldsOf(measurement).values()];
      assert.equal(fields.length, count);
      for (const { name, unit, meaning } of fields) {
        assert.notEqual(unit, undefined, name);
        assert.ok(meaning.length > 3, name);
      }
    }
  });

  it('formats values with separators and units', () => {
    assert.equal(formatValue('22333829.400000', 'kbit/s'), '22,333,829.4 kbit/s (22.3 Gbit/s)');
    assert.equal(formatValue('18446744073299846897', 'bytes'), '18,446,744,073,299,846,897 bytes (16 EiB)');
    assert.equal(formatValue('3254000', 'ms'), '3,254,000 ms (54 min 14 s)');
    assert.equal(formatValue('1', 'bool'), '1 (yes)');
  });

  it('splits addresses at the last colon', () => {
    assert.deepEqual(parseAddress('[::ffff:10.0.0.1]:2888'), {
      host: '10.0.0.1',
      port: 2888,
      isMapped: true,
      isWildcard: false,
    });
    assert.deepEqual(parseAddress('127.0.0.1%lo:53'), {
      host: '127.0.0.1',
      port: 53,
      zone: 'lo',
      isMapped: false,
      isWildcard: false,
    });
    for (const any of ['*:22', ':::22', '[::]:22', '0.0.0.0:22'])
      assert.ok(parseAddress(any)?.isWildcard, any);
    assert.equal(formatAddress('::1:2181'), '[::1]:2181');
    assert.equal(parseAddress('nothing'), undefined);
  });
});

describe('tcpmon recognition', () => {
  const refusal = (text: string): string => {
    const { confidence, dialect, reason } = tcpmon.recognise(headOf(text));
    assert.equal(confidence, 0, text.slice(0, 80));
    assert.equal(dialect, undefined);
    return reason;
  };
  const confidence = (text: string): number => tcpmon.recognise(headOf(text)).confidence;

  it('accepts an export, a single line, and an export with truncated ends or noise', () => {
    assert.equal(confidence(fixture('every-kind.txt')), 1);
    assert.equal(confidence('nic,Name=lo,Hostname= RxErrors=0 1698114720'), 1);
    assert.equal(confidence(fixture('every-kind.txt').slice(20, -20)), 1);
    assert.ok(confidence(fixture('noise.txt')) >= 0.8);
  });

  it('requires a known field on at least 80% of the lines', () => {
    const good = 'net,Hostname=a IpInDiscards=0 1698114720\n';
    refusal('net,Hostname=a Requests=0 1698114720');
    refusal('net,Hostname=a RxErrors=0 1698114720');
    refusal(`${good.repeat(3)}one\ntwo\n${good}`);
  });

  const otherFormats: Readonly<Record<string, string>> = {
    'Telegraf net': 'net,host=web01,interface=eth0 bytes_recv=123i,drop_in=0i 1698114690000000000',
    'Telegraf netstat': 'netstat,host=web01 tcp_close=0i,tcp_established=12i 1698114690000000000',
    'other line protocol': 'weather,location=us-midwest temperature=82 1465839830100400200',
    nstat: '#kernel\nTcpRetransSegs                  1232               0.0',
    'ss output': 'ESTAB 0 0 10.0.0.1:2181 10.0.0.2:4000 users:(("java",pid=1,fd=2)) skmem:(r0,rb87380,t0)',
    'source code': '\te.Printf("%s TcpRetransSegs=%d %d", prefix, m.GetTcpRetransSegs(), ts)',
    'OpenTSDB import': 'sys.cpu.user 1356998400 42.5 host=webserver01 cpu=0',
    Prometheus:
      '# TYPE node_netstat_Tcp_RetransSegs untyped\nnode_netstat_Tcp_RetransSegs 1232 1698114690000',
    'ZooKeeper log': '2023-10-24 10:32:31,666 [myid:3] - INFO  [main:Foo@1] - count=1 1698114720',
    'blank lines': '\n\n',
  };
  for (const [name, text] of Object.entries(otherFormats)) {
    it(`rejects ${name}`, () =>
      assert.match(refusal(`${text}\n`.repeat(3)), /^(?:no tcpmon samples found|the file is empty)$/));
  }

  /** Sample exports from other tcpmon builds, by dialect id (see `BUILDS` in formats/tcpmon/clues.ts). */
  const others: Readonly<Record<string, string>> = {
    A: 'RetransTotal type=tcp,hostname=h,LocalAddr=10.0.0.1:1,PeerAddr=10.0.0.2:2 1698114690 488',
    B: 'RetransTotal 1698114690 488 type=tcp hostname=h LocalAddr=10.0.0.1_1 PeerAddr=10.0.0.2_2',
    C: 'tcp,LocalAddr=10.0.0.1:1,PeerAddr=10.0.0.2:2,hostname=h RetransTotal=488 1698114690',
    D: `net,Hostname=h IpForwarding=1 1698114690\ntcp,LocalAddr=10.0.0.1:1,PeerAddr=10.0.0.2:2,Hostname=h,Process='name: "java"\npid: 5\nfd: 1\n' RetransTotal=488 1698114690`,
    D2: 'net,Hostname=h IpForwarding=1 1698114690\ntcp,LocalAddr=10.0.0.1:1,PeerAddr=10.0.0.2:2,Hostname=h,Process="cmd=java,pid=5,fd=1" RetransTotal=488 1698114690',
    E: 'tcp,LocalAddr="10.0.0.1:1",PeerAddr="10.0.0.2:2",Hostname="h",Process="" RetransTotal=488 1698114690',
    L: 'tcp,Hostname=h,LocalAddr=10.0.0.1:1,LocalPort=1,PeerAddr=10.0.0.2:2,PeerPort=2 RetransTotal=488u 1698114690000000000\nnet,Hostname=h IpForwarding=1u 1698114690000000000',
  };
  for (const [id, text] of Object.entries(others)) {
    it(`detects dialect ${id}`, () => {
      const { name } = dialectOf(tcpmon, text);
      assert.match(
        name,
        new RegExp(`\\(dialect ${id}\\), ${id === 'L' ? 'seconds written as nano' : 'whole '}seconds$`),
      );
      assert.match(name, /2023-\d\d-\d\d/);
    });
  }
});
