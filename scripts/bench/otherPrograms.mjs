import { seededRandom } from './random.mjs';

/** The one message that is logged only once, near the end of the first log. */
export const PLANTED = 'set write.cache to off';

export const START = Date.UTC(2026, 10, 20);
export const SPAN_MS = 2 * 86_400_000;
const LINES_PER_CHUNK = 2_000;
const SYLLABLES = 'ba ce di fo gu ha ke li mo nu pa re si to vu wa xe yi zo'.split(' ');

/**
 * Yields about `size` bytes of a syslog or of a Java application's log, in chunks. With `isEveryLineDifferent`,
 * each message is made of random words.
 */
export function* otherProgramLog({ host, isSyslog, size, seed, isEveryLineDifferent, hasChange }) {
  const { below, oneOf } = seededRandom(seed);
  const word = () => oneOf(SYLLABLES) + oneOf(SYLLABLES) + oneOf(SYLLABLES);
  const address = () => `10.${below(250)}.${below(250)}.${below(250)}`;
  const messages = [
    ['sshd', 'INFO', () => `Invalid user ${word()} from ${address()} port ${below(60_000)}`],
    [
      'proxy',
      'INFO',
      () => `GET /api/orders/${below(1e6)} status=200 bytes=${900 + below(4_000)} took=${5 + below(40)}ms`,
    ],
    [
      'proxy',
      'INFO',
      () => `POST /api/baskets/${below(1e6)} status=201 trace=${below(2 ** 31).toString(16)}f1`,
    ],
    ['shipper', 'INFO', () => `Published ${100 + below(400)} events to ${address()}:5044`],
    ['exporter', 'ERROR', () => 'Collector failed, because the device has no statistics'],
    ['store', 'WARN', () => `Slow query on shard ${below(16)} took ${200 + below(700)} ms`],
  ];
  let isChangeDue = hasChange;
  for (let written = 0; written < size;) {
    let chunk = '';
    for (let line = 0; line < LINES_PER_CHUNK; line++) {
      const share = (written + chunk.length) / size;
      const iso = new Date(START + share * SPAN_MS).toISOString();
      const isChange = isChangeDue && share > 0.95;
      isChangeDue &&= !isChange;
      const [program, level, usual] = isChange ? ['tuner', 'INFO', () => PLANTED] : oneOf(messages);
      const text =
        isEveryLineDifferent && !isChange ? Array.from({ length: 5 + below(8) }, word).join(' ') : usual();
      chunk += isSyslog
        ? `Nov ${iso.slice(8, 10)} ${iso.slice(11, 19)} ${host} ${program}[${below(30_000)}]: ${text}\n`
        : `${iso.slice(0, 23).replace('T', ' ')} [worker-${below(16)}] ${level.padEnd(5)} com.example.${program}.Main - ${text}\n`;
    }
    written += chunk.length;
    yield chunk;
  }
}
