import { readFileSync } from 'node:fs';
import path from 'node:path';
import { filesNamed, shortPath } from './files.mjs';
import { recordsOf } from './logs.mjs';
import { formatShare } from './table.mjs';

/**
 * Compares the retransmissions in the ground truth with those found in tcpmon exports.
 * @param {string[]} files
 */
export async function measureRetransmissions(files) {
  const rows = [];
  for (const truth of filesNamed(files, 'truth.json')) {
    const folder = path.dirname(truth);
    const { hosts = {} } = JSON.parse(readFileSync(truth, 'utf8'));
    const totals = { right: 0, expectedCount: 0, false: 0, logs: 0 };
    const notes = [];
    for (const [host, { retrans = [] }] of Object.entries(hosts)) {
      const expected = new Set(retrans.map(({ conn, from, to, by }) => `${conn} ${from} → ${to} +${by}`));
      for (const file of files.filter(
        (candidate) => candidate.startsWith(folder) && isExportOf(candidate, host),
      )) {
        totals.logs++;
        totals.expectedCount += expected.size;
        const records = await recordsOf(file);
        const actual = typeof records === 'string' ? new Set() : retransmissionSteps(records);
        if (typeof records === 'string') notes.push(`${shortPath(file)}: not read: ${records}`);
        for (const step of expected) {
          if (actual.has(step)) totals.right++;
          else notes.push(`${shortPath(file)}: not reported: ${step}`);
        }
        for (const step of actual) {
          if (expected.has(step)) continue;
          totals.false++;
          notes.push(`${shortPath(file)}: not so: ${step}`);
        }
      }
    }
    if (totals.logs === 0) continue;
    rows.push({
      label: `tcpmon: steps of retransmissions in ${totals.logs} exports, ${shortPath(folder)}`,
      measured: `${formatShare(totals.right, totals.expectedCount)}, ${totals.false} false`,
      bound: '100 %, 0 false',
      met: totals.right === totals.expectedCount && totals.false === 0,
      notes,
    });
  }
  return rows;
}

/** Matches `exports/HOST.txt`, and the same lines in another order in `exports-concurrent/HOST.txt`. */
const isExportOf = (file, host) =>
  path.basename(file) === `${host}.txt` && /^exports/.test(path.basename(path.dirname(file)));

/**
 * Formats each increase of a retransmission counter as `LOCAL>PEER FROM → TO +COUNT`, in epoch seconds.
 */
export const retransmissionSteps = (records) =>
  new Set(
    records
      .filter(({ kind }) => kind === 'retransmission')
      .map(
        ({ eventPeriod, fields }) =>
          `${fields.LocalAddr}>${fields.PeerAddr} ${eventPeriod?.start / 1000} → ${eventPeriod?.end / 1000} +${fields.retransmitted}`,
      ),
  );
