import assert from 'node:assert/strict';
import { it } from 'node:test';
import { DateTime } from 'luxon';
import { resolveTime } from '../../server/src/correlation/resolveTime.ts';
import type { TimeDefaults } from '../../server/src/correlation/timeDefaults.ts';
import { timeInNotes } from '../../server/src/correlation/timeInNotes.ts';
import { findDate } from '../../server/src/formats/timed/findDate.ts';
import { instant } from '../../server/src/log/instant.ts';
import { formatIso, formatMoment, formatTime, offsetMinutes } from '../../server/src/log/zone.ts';
import { timeWithOffsetText } from '../../client/src/views/labels.ts';
import { randomFrom } from '../support/noisyLogs.mjs';

const AT = Date.parse('2026-03-02T17:49:00Z');

/** An hour of logs around an instant. */
const logsAround = (at: number, name = '+08:00', assumed = false): TimeDefaults => ({
  zone: () => Promise.resolve({ name, assumed, reason: '' }),
  span: () => Promise.resolve({ from: instant(at - 1_800_000), to: instant(at + 1_800_000) }),
});

const instantOf = async (notes: string, logs = logsAround(AT)): Promise<number> =>
  (await resolveTime(timeInNotes(notes.split('\n'), 'above') ?? '', logs)).from;

for (const time of [
  '2026-03-02 09:49:00 PST',
  '2026-03-02 9:49 a.m. pst',
  '**2026-03-02** at `09:49` (PST)',
  '2026\u201103\u201102\u00a009:49:00 \u221208:00',
  '2026-03-02 09:49 –08:00',
  '\u200e3/\u200e2/\u200e2026 9:49\u202fAM Pacific Standard Time',
  'Monday, March 2nd, 2026 at 12:49 PM ET',
  '5:49pm UTC on 2 March 2026',
  'Mar 2, 2026 @ 17:49:00.000 (UTC)',
  'Mon Mar  2 09:49:00 PST 2026',
  'Mon Mar 02 2026 18:49:00 GMT+0100 (Central European Standard Time)',
  '2026-03-02T18:49:00+01:00[Europe/Paris]',
  '2026-03-02 18:49 Berlin time',
  '2026-03-02 23:19 (UTC+05:30)',
  '2026-03-02 12:49 America/New_York',
  '02.03.2026 um 18:49 Uhr MEZ',
  '2. März 2026, 18:49 CET',
  '02/Mar/26 5:49 PM UTC',
  '2026-03-03 01:49:00 +0800 CST',
  '2026-03-03 01:49 CST',
  '2026年3月3日 凌晨1点49分',
  '2026年3月3日01：49',
  '日本时间 3月3日 02:49',
  '2026. 3. 3. 오전 2:49:00 KST',
  '20260302T174900Z',
  '2026-03-02 09:49-10:00 PST',
  '09:49 PST',
])
  it(`${time} is the same instant in a sentence as when it is typed`, async () => {
    assert.equal((await resolveTime(time, logsAround(AT))).from, AT);
    assert.equal(await instantOf(`Paged at ${time}, no orders.`), AT);
    assert.equal(await instantOf(`| ${time} | paged |`), AT);
  });

it('a word after a time is not taken for its time zone', async () => {
  for (const rest of [
    'GET /',
    'START',
    'ALERT fired',
    'cat zoo.cfg',
    'Response time is high',
    '-1 left',
    '- 2/3 up',
  ])
    assert.equal(await instantOf(`2026-03-03 01:49:00 ${rest}`), AT, rest);
});

it('a time zone that is unknown or ambiguous is named', async () => {
  await assert.rejects(instantOf('At 2026-03-02 09:49 VLAT it failed'), /time zone "VLAT" is not known/);
  await assert.rejects(instantOf('At 2026-03-02 09:49 Atlantis time.'), /"Atlantis time" is not known/);
  await assert.rejects(instantOf('2026-03-02 09:49 IST'), /IST is ambiguous.* \+05:30, \+01:00, \+02:00/);
  await assert.rejects(instantOf('2026-03-03 01:49 CST', logsAround(AT, '+08:00', true)), /CST is ambiguous/);
  await assert.rejects(instantOf('05/06/2026 09:49'), /ambiguous.* 2026-05-06, 2026-06-05/);
});

it('notes may state their time zone once, which does not apply to pasted lines', async () => {
  assert.equal(await instantOf('All times are in PST.\n\n- 09:49 paged'), AT);
  assert.equal(await instantOf('| Time (UTC) | Event |\n| 2026-03-02 17:49 | paged |'), AT);
  assert.equal(await instantOf('All times are PST.\n```\n2026-03-03 01:49:00 failed'), AT);
  assert.equal(await instantOf('All times are approximate.\n- 01:49 paged'), AT);
});

it('a time that was not understood is not replaced by the one above it', () =>
  assert.equal(timeInNotes(['2026-03-02 09:49 paged', '2026-02-30 10:15 fixed'], 'above'), undefined));

/** Formats of luxon, for each style of date that is read in logs. */
const LOG_STYLES = [
  'yyyy-MM-dd HH:mm:ss,SSS',
  "yyyy-MM-dd'T'HH:mm:ss.SSSZZZ",
  'yyyy/MM/dd_HH:mm:ss',
  'dd-MMM-yyyy HH:mm:ss.SSS',
  'dd/MMM/yyyy:HH:mm:ss ZZZ',
  'MMM d, yyyy h:mm:ss a',
  'dd/MM/yy HH:mm:ss:SSS',
  'yy/MM/dd HH:mm:ss',
  'dd.MM.yyyy HH:mm:ss,SSS',
  'yyyyMMdd-HH:mm:ss.SSS',
  'M/d/yyyy, HH:mm:ss',
  'ccc MMM d HH:mm:ss ZZZ yyyy',
  'MMM dd HH:mm:ss',
  'M月 dd HH:mm:ss',
  "'I'MMdd HH:mm:ss.SSS",
  'yyyy年M月d日 HH时mm分ss秒',
];

it('every time that is printed, or read in a log, can be typed back', async () => {
  const random = randomFrom(83);
  const zones = ['UTC', '+08:00', '+05:45', '-03:30', '-05:00', '-01:00', 'Asia/Tokyo'];
  for (let run = 0; run < 150; run++) {
    const at = instant(Date.UTC(2015, 0) + random(500_000_000) * 1000);
    const zone = zones[random(zones.length)] ?? '';
    const minutes = offsetMinutes(zone, at);
    const moment = formatMoment(at, zone);
    const local = DateTime.fromMillis(at, { locale: 'en' }).toUTC(minutes);
    const logged = LOG_STYLES.map((style) => local.toFormat(style));
    // Rows leave out the year or the date, the seconds or their fraction, and the time zone.
    const shortened = [0, 5, 11].flatMap((start) => [16, 19, 23].map((end) => moment.slice(start, end)));
    const printed = [
      ...shortened.flatMap((text) => [
        text,
        text + moment.slice(23),
        `${text} to ${text}${moment.slice(23)}`,
      ]),
      moment.slice(0, 10),
      formatIso(at, zone),
      formatTime(at, zone),
      timeWithOffsetText(at, minutes),
    ];
    for (const text of [...printed, ...logged]) {
      const { from, to, lengthMs } = await resolveTime(text, logsAround(at, zone));
      assert.ok(from <= at && at <= to && (lengthMs <= 60_000 || !text.includes(':')), text);
    }
    for (const text of logged) {
      assert.ok(findDate(text), text);
      assert.equal(await instantOf(`[${text}] failed`, logsAround(at, zone)), at, text);
    }
  }
});
