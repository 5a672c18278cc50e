import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { detect } from '../../server/src/formats/detect.ts';
import { headOf, sectionOf } from '../support/section.ts';

/**
 * Two pauses (4 and 1310 ms) of a JVM that prints only uptimes. Each line is paired with the uptime in seconds
 * at which it was written.
 */
const UNIFIED: readonly (readonly [second: number, line: string])[] = [
  [0, '[0.015s][info][gc] Using Parallel'],
  [61, '[61.204s][info][gc,start    ] GC(0) Pause Young (Allocation Failure)'],
  [61, '[61.208s][info][gc          ] GC(0) Pause Young (Allocation Failure) 32M->4M(123M) 4.012ms'],
  [95, '[95.100s][info][gc,start    ] GC(1) Pause Full (Ergonomics)'],
  [96, '[96.410s][info][gc          ] GC(1) Pause Full (Ergonomics) 80M->41M(123M) 1310.440ms'],
];

/** Pauses in the legacy format of Java 8, with dates. */
const LEGACY: readonly (readonly [second: number, line: string])[] = [
  [
    61,
    '2024-03-05T09:01:01.204+0100: 61.204: [GC (Allocation Failure)  32768K->4096K(125952K), 0.0040120 secs]',
  ],
  [
    96,
    '2024-03-05T09:01:35.100+0100: 95.100: [Full GC (Ergonomics)  81920K->41984K(125952K), 1.3104400 secs]',
  ],
  [
    99,
    '2024-03-05T09:01:39.000+0100: 99.000: [GC (Allocation Failure)  74752K->43008K(125952K), 0.0030000 secs]',
  ],
];

const jvmStart = Date.UTC(2024, 2, 5, 8, 0, 0);
const iso = (second: number): string => new Date(jvmStart + second * 1000).toISOString().slice(0, 19);

/** How log collectors wrap a line. */
const COLLECTORS: Record<string, (line: string, second: number, index: number) => string> = {
  'kubectl logs --timestamps': (line, second) => `${iso(second)}.512345678Z ${line}`,
  'the container runtime': (line, second) => `${iso(second)}.512345678Z stdout F ${line}`,
  'docker-compose logs': (line) => `zoo3_1  | ${line}`,
  journalctl: (line, second) => `Mar  5 ${iso(second).slice(11)} host-3 zkServer.sh[811]: ${line}`,
  Jenkins: (line, second) => `${iso(second).slice(11)}  ${line}`,
  'grep -n': (line, _, index) => `${120 + index}:${line}`,
  'grep -Hn': (line, _, index) => `logs/gc.log:${120 + index}:${line}`,
  'a JSON file of Docker': (line, second) =>
    JSON.stringify({ log: `${line}\n`, stream: 'stdout', time: `${iso(second)}.512345678Z` }),
};

const recordsOf = (text: string) => {
  const detected = detect(headOf(text));
  assert.equal(detected?.format.id, 'gc');
  return { dialect: detected.dialect, records: detected.dialect.read(sectionOf(text)) };
};

describe("GC lines with a log collector's prefix", () => {
  for (const [name, collect] of Object.entries(COLLECTORS)) {
    for (const [syntax, lines, pauses] of [
      ['unified', UNIFIED, [4.012, 1310.44]],
      ['legacy', LEGACY, [4.012, 1310.44, 3]],
    ] as const) {
      it(`reads a ${syntax} log collected by ${name}`, () => {
        const text = lines.map(([second, line], index) => collect(line, second, index)).join('\n');
        const { dialect, records } = recordsOf(text);
        const found = records.filter(({ kind }) => kind === 'pause');
        assert.deepEqual(
          found.map(({ fields }) => fields['durationMs']),
          pauses,
        );
        if (syntax === 'legacy') assert.equal(found[0]?.stamp, Date.UTC(2024, 2, 5, 8, 1, 1, 204));
        else assert.equal(dialect.timeBase, 'uptime');
      });
    }
  }

  it("dates uptime-only lines by the collector's timestamps", () => {
    const collect = COLLECTORS['kubectl logs --timestamps'];
    const text = UNIFIED.map(([second, line], index) => collect?.(line, second, index)).join('\n');
    const bytes = new TextEncoder().encode(text.split('\n')[1]);
    const anchor = recordsOf(text).dialect.anchorAt?.(bytes, 0, bytes.length);
    assert.deepEqual(
      { wall: anchor?.wall, stamp: anchor?.stamp, isLate: anchor?.isLate },
      { wall: jvmStart + 61_512, stamp: 61_204, isLate: true },
    );
  });

  it('finds tokens at the columns of the prefixed lines', () => {
    const lines = LEGACY.map(([, line], index) => `${7 + index}:${line}`);
    const { dialect } = recordsOf(lines.join('\n'));
    const [stamp] = dialect.tokens(lines.slice(0, 1), 0);
    assert.equal(lines[0]?.slice(stamp?.start, stamp?.end), '2024-03-05T09:01:01.204+0100');
  });

  it('separates the containers in a file', () => {
    const text = UNIFIED.flatMap(([, line]) => [`zoo1_1  | ${line}`, `zoo2_1  | ${line}`]).join('\n');
    const found = detect(headOf(text));
    assert.deepEqual(
      found?.parts?.map(({ name }) => name),
      ['zoo1_1', 'zoo2_1'],
    );
  });
});

describe('a GC log from unusual JVM options or another JVM', () => {
  it('may begin in the middle of a region table', () => {
    const region = (index: number): string =>
      `[2024-03-05T09:01:01.204+0100][3.204s][trace] GC(2) |  ${index}|0x00000000f${index}000000, 0x00000000f${index}000000|  0%| F|`;
    const text = [
      ...[1, 2, 3, 4, 5, 6, 7, 8].map(region),
      '[2024-03-05T09:01:01.204+0100][3.204s][info ] GC(2) Pause Young (Normal) (G1 Evacuation Pause) 9M->2M(64M) 7.250ms',
    ].join('\n');
    assert.equal(recordsOf(text).records.filter(({ kind }) => kind === 'pause').length, 1);
  });

  it('may give the start time of a Zing JVM', () => {
    const lines = [
      '0.110: [GCHH : Zing release                     : 11.0.9-zing_21.01.0.0-b5-product-linux-X86_64 ]',
      '0.110: [GCHH : start time ms                    : 1709625600110 ]',
      '0.110: [GCHH : process id                       : 77 ]',
    ];
    const { dialect } = recordsOf(lines.join('\n'));
    const bytes = new TextEncoder().encode(lines[1]);
    const anchor = dialect.anchorAt?.(bytes, 0, bytes.length);
    assert.deepEqual([anchor?.wall, anchor?.stamp], [1709625600110, 110]);
    assert.equal(dialect.clues?.(lines)[0]?.value, '11.0.9-zing_21.01.0.0-b5-product-linux-X86_64');
  });
});
