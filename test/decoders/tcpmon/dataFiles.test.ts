import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { limitRawSamples } from '../../../server/src/features/allLogs/rawSamples.ts';
import { newEntries } from '../../../server/src/features/notes/newEntries.ts';
import { notedLines } from '../../../server/src/features/notes/notedLines.ts';
import { cutSlice } from '../../../server/src/features/slices/slice.ts';
import { charts } from '../../../server/src/features/timeline/charts.ts';
import { withDataFilesAround } from '../../../server/src/files/captures/dataFilesAround.ts';
import { readMeasureSeries } from '../../../server/src/files/measureSeries.ts';
import { isSmallEnoughToAnalyse } from '../../../server/src/findings/clients/disruptions.ts';
import type { Chart } from '../../../server/src/protocol/charts.ts';
import { type AnyFiles, diagnose, ensemble, follows } from '../../support/diagnosis.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { tarball } from '../../support/tarball.ts';
import { dataFile, frame, type Message, metric, nested, text, varint } from '../../support/tcpmonData.ts';
import { correlateIn, createWorkspace } from '../../support/workspace.ts';
import { zstdFrame } from '../../support/zstdFrame.ts';

const START = Date.UTC(2026, 2, 2, 10) / 1000;
const BACKUP = 'zk-3/tcpmon-datastore-zk-3.tar';
const TIMED_OUT = 'java.net.SocketTimeoutException: Read timed out';
const UTC = { zones: [{ pattern: '*', value: 'UTC' }] };

/** Server 1 and its leader time out 70 s after the start. */
const LOGS = {
  ...ensemble({
    1: [
      `10:01:10 WARN Learner: Exception when following the leader\n${TIMED_OUT}\n10:01:10.010 INFO QuorumPeer: LOOKING`,
      follows('10:01:40'),
    ],
    3: [
      `10:01:10 ERROR LearnerHandler: Unexpected exception in LearnerHandler: \n${TIMED_OUT}`,
      '10:01:10.001 INFO LearnerHandler: Synchronously closing socket to learner 1.',
    ],
  }),
  'zk-3/zoo.cfg': `tickTime=2000\nsyncLimit=5\n${[1, 2, 3].map((id) => `server.${id}=10.0.0.${id}:2888:3888\n`).join('')}`,
};

const socket = (port: number, peer: string, retransmissions = 0): Message[number] => [
  3,
  nested([
    [6, text(`10.0.0.3:${port}`)],
    [7, text(peer)],
    [26, varint(retransmissions)],
  ]),
];

/** Data files of 28 s. From second 56 on, the leader retransmits to `peer`, in the middle of its other sockets. */
function dataFiles({
  starts = [0, 28, 56, 84, 112],
  clients = 60,
  clientPort = 2181,
  peer = '10.0.0.1',
} = {}): Record<string, Buffer> {
  const others = Array.from({ length: clients }, (_, at) => socket(clientPort, `10.2.0.1:${30_000 + at}`));
  const sample = (second: number): Uint8Array =>
    frame(
      metric(
        'tcp',
        START + second,
        others.toSpliced(clients / 2, 0, socket(2888, `${peer}:40000`, Math.max(0, second - 55))),
      ),
    );
  return Object.fromEntries(
    starts.map((start, at) => [
      `tcpmon-dataf-${at + 8}.zst`,
      zstdFrame(Buffer.concat(Array.from({ length: 28 }, (_, second) => sample(start + second)))),
    ]),
  );
}

const withBackup = async (files = dataFiles()): Promise<AnyFiles> => ({
  ...LOGS,
  [BACKUP]: await tarball(files),
});
const inFolder = (files = dataFiles()): AnyFiles => ({
  ...LOGS,
  ...Object.fromEntries(Object.entries(files).map(([name, bytes]) => [`zk-3/db/${name}`, bytes])),
});
const datedLogsIn = async (files: AnyFiles) =>
  (await createWorkspace(new LogFolder(files), UTC).snapshot()).datedLogs();
const secondOf = (second: number) => ({ from: (START + second) * 1000, to: (START + second) * 1000 });

describe('the data files around a time', () => {
  const numbersAt = async (files: AnyFiles, second: number): Promise<string[]> =>
    (await withDataFilesAround(await datedLogsIn(files), secondOf(second))).flatMap(
      ({ log }) => /dataf-(\d+)/.exec(log.uri)?.[1] ?? [],
    );

  it('are chosen alike in a backup and in a folder', async () => {
    for (const files of [await withBackup(), inFolder()]) {
      assert.deepEqual(await numbersAt(files, 70), ['10']);
      assert.deepEqual(await numbersAt(files, 56), ['9', '10']);
      assert.deepEqual(await numbersAt(files, -500), ['8']);
      assert.deepEqual(await numbersAt(files, 500), ['12']);
    }
  });

  it('include those from before the clock was set back', async () => {
    const files = await withBackup(dataFiles({ starts: [0, 28, 56, 60, 88] }));
    assert.deepEqual(await numbersAt(files, 75), ['10', '11']);
  });

  it('are found among many, also if the clock was set back', async () => {
    const starts = Array.from({ length: 72 }, (_, at) => 28 * at - (at > 30 ? 560 : 0));
    const files = await withBackup(dataFiles({ starts, clients: 4 }));
    assert.deepEqual(await numbersAt(files, 28 * 40 + 14), ['68']);
    assert.deepEqual(await numbersAt(files, 28 * 20 + 14), ['28', '38', '48']);
  });

  it('include a file with a damaged start only between its neighbours', async () => {
    const files = await withBackup({
      ...dataFiles({ clients: 80 }),
      'tcpmon-dataf-9.zst': Buffer.from('damage'),
    });
    assert.deepEqual(await numbersAt(files, 40), ['8', '9']);
    assert.deepEqual(await numbersAt(files, 100), ['11']);
  });
});

describe('a data file that a backup lacks', () => {
  async function gapWithout(number: number): Promise<string> {
    const files = Object.entries(dataFiles()).filter(([name]) => name !== `tcpmon-dataf-${number}.zst`);
    return (
      (await diagnose(await withBackup(Object.fromEntries(files)))).incidents[0]?.trafficGap?.words ?? ''
    );
  }

  it('is named if an outage began in its time', async () => {
    assert.match(
      await gapWithout(10),
      /of server 3 has no samples for 29 s, .* tcpmon-dataf-10 is missing\. .* db\/ folder/,
    );
  });

  it('is not named otherwise', async () => assert.equal(await gapWithout(11), ''));
});

describe('packet loss in raw tcpmon data', () => {
  it('is found in the first second of a data file', async () => {
    for (const files of [await withBackup(), inFolder()]) {
      const { cause, lines } = (await diagnose(files)).incidents[0]!;
      assert.equal(cause.id, 'network/packet-loss');
      assert.match(cause.at!.uri, /tcpmon-dataf-10\.zst$/);
      assert.deepEqual([lines[0]?.instant, lines[0]?.myid], [(START + 56) * 1000, 3]);
    }
  });

  it('is found among thousands of sockets, by Correlate too', async () => {
    const files = await withBackup(dataFiles({ starts: [50], clients: 4000 }));
    const { incidents, omissions = [] } = await diagnose(files);
    assert.deepEqual([incidents[0]?.cause.id, omissions], ['network/packet-loss', []]);
    const { logs } = await correlateIn(createWorkspace(new LogFolder(files), UTC), {
      time: '2026-03-02T10:01:10Z',
      provisional: false,
    });
    const samples = logs.find(({ format }) => format === 'tcpmon')!;
    assert.match(samples.explanation, /only those on the quorum ports/);
    assert.equal(samples.hits.filter(({ text }) => text.includes('10.0.0.1:40000')).length, 11);
  });

  it("is not taken from another server's connection", async () => {
    const { incidents } = await diagnose(await withBackup(dataFiles({ peer: '10.0.0.2' })));
    assert.notEqual(incidents[0]?.cause.id, 'network/packet-loss');
  });

  it('yields an omission if too many sockets have the quorum port', async () => {
    const { omissions } = await diagnose(
      await withBackup(dataFiles({ starts: [44], clients: 1000, clientPort: 2888 })),
    );
    assert.match(String(omissions), /not fully searched for TCP retransmissions \(too many records/);
  });

  it('yields an omission if its data file is damaged', async () => {
    const files = dataFiles({ clients: 80 });
    const { omissions } = await diagnose(
      await withBackup({ ...files, 'tcpmon-dataf-10.zst': files['tcpmon-dataf-10.zst']!.subarray(0, 500) }),
    );
    assert.match(String(omissions), /dataf-10\.zst was not fully searched .*truncated/);
  });
});

describe('a line in a data file of a backup', () => {
  it('can be opened, correlated and noted, as can its line in the whole backup', async () => {
    const folder = new LogFolder(await withBackup());
    const workspace = createWorkspace(folder, UTC);
    const snapshot = await workspace.snapshot();
    const { logs } = await correlateIn(workspace, { time: '2026-03-02T10:01:10Z', provisional: false });
    const { uri, nearest } = logs.find(({ format }) => format === 'tcpmon')!;
    const linesBefore = 56 * 61 * 53;
    for (const [source, line] of [
      [uri, nearest!.line!],
      [folder.uri(BACKUP), linesBefore + nearest!.line!],
    ] as const) {
      const { text, slice } = await cutSlice(workspace, { source, at: { line } });
      assert.match(text.split('\n')[line - slice.fromLine]!, /:40000,Hostname=zk-3 RetransTotal=15 /);
      const { pivot } = await correlateIn(workspace, { uri: source, line, provisional: false });
      assert.deepEqual([pivot.instant, pivot.member?.myid], [(START + 70) * 1000, 3]);
      assert.equal(await workspace.snapshot(source), snapshot);
      const notes = new LogFolder();
      const notesUri = notes.uri('notes.md');
      notes.write(
        'notes.md',
        await newEntries(snapshot, { notesUri, ranges: [{ uri: source, line, endLine: line }], comment: '' }),
      );
      const [noted] = await notedLines(snapshot, { notesUri });
      assert.deepEqual(noted?.original, { uri: source, line, instant: pivot.instant });
    }
  });
});

describe('a chart of many data files', () => {
  const files = dataFiles({ starts: Array.from({ length: 12 }, (_, at) => 28 * at) });
  const snapshotOf = (all: AnyFiles) =>
    createWorkspace(new LogFolder(all), { ...UTC, charted: ['RetransTotal'] }).snapshot();
  const countOf = (chart: Chart | null | undefined): number => chart?.lines[0]?.values.length ?? 0;

  it('begins around the incident, and ends as without progress', async () => {
    for (const all of [await withBackup(files), inFolder(files)]) {
      const states: Chart[] = [];
      const found = await charts(await snapshotOf(all), {}, {}, ({ chart }) => {
        if (chart?.name === 'RetransTotal') states.push(chart);
      });
      assert.deepEqual([states[0]?.percentRead, countOf(states[0])], [0, 81]);
      assert.ok(states.every((chart) => countOf(chart) >= 81));
      assert.ok(countOf(states.at(-1)) > 81);
      assert.deepEqual(found, await charts(await snapshotOf(all)));
    }
  });

  it('reads no further file once it is cancelled, and is whole the next time', async () => {
    const snapshot = await snapshotOf(await withBackup(files));
    const closed = new AbortController();
    const percentages: number[] = [];
    const reading = charts(snapshot, { signal: closed.signal }, {}, ({ chart }) => {
      if (!chart?.percentRead) return;
      percentages.push(chart.percentRead);
      closed.abort();
    });
    await assert.rejects(reading, { name: 'AbortError' });
    assert.deepEqual(percentages, [8]);
    assert.deepEqual(await charts(snapshot), await charts(await snapshotOf(await withBackup(files))));
  });
});

describe('raw tcpmon data', () => {
  it('gives the same charts as its text if it is compressed and damaged, and two are read at once', async () => {
    const files = dataFiles({ clients: 4 });
    const cut = files['tcpmon-dataf-11.zst']!.subarray(0, 900);
    const [dated] = await datedLogsIn({ [BACKUP]: await tarball({ ...files, 'tcpmon-dataf-11.zst': cut }) });
    const { decoded: _decoded, ...asText } = dated!.log;
    const read = (log: typeof asText) =>
      Promise.all(['RetransTotal', 'SendQ'].map((name) => readMeasureSeries(log, name)));
    assert.deepEqual(await read(dated!.log), await read(asText));
  });

  it('gives the same charts as its text', async () => {
    const [dated] = await datedLogsIn({ 'tcpmon-dataf-1': dataFile(START, 6, 3) });
    const { decoded: _decoded, ...asText } = dated!.log;
    for (const name of [
      'RetransTotal',
      'Rtt',
      'SendQ',
      'RcvBuf',
      'RxDropped',
      'TcpRetransSegs',
      'TcpMaxConn',
    ])
      assert.deepEqual(
        await readMeasureSeries(dated!.log, name),
        await readMeasureSeries(asText, name),
        name,
      );
  });

  it('does not make small server logs count as large', async () => {
    const snapshot = await createWorkspace(new LogFolder(await withBackup())).snapshot();
    assert.ok(isSmallEnoughToAnalyse(snapshot, 10_000));
  });

  it('is merged only around a time if it is large, with a note', async () => {
    const logs = await datedLogsIn(await withBackup(dataFiles({ clients: 900 })));
    const [near, all] = [
      await limitRawSamples(logs, secondOf(70), {}),
      await limitRawSamples(logs, undefined, {}),
    ];
    assert.deepEqual([near.logs.length, all.logs.length], [4, 3]);
    assert.match(String(near.notes), /only the data files around this time/);
    assert.match(String(all.notes), /too large to merge/);
  });
});
