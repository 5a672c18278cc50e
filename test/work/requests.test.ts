import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { it } from 'node:test';
import { START } from '../../scripts/bench/weeksLog.mjs';
import { diagnose } from '../support/diagnosis.ts';
import type { LogFolder } from '../support/logFolder.ts';
import { countAsyncSteps } from '../support/steps.ts';
import { measureVisit } from '../support/visit.ts';
import { busyLogs } from '../support/work.ts';

const SESSIONS_PER_DAY = 100;
/** Three times the input takes three times the steps in linear code, and nine times in quadratic code. */
const SCALE = 3;
const MAX_GROWTH = 7;
const NEGLIGIBLE_STEPS = 200_000;

/** Five servers that log about every three minutes, and a client whose sessions keep expiring. */
function quietLogs(days: number): LogFolder {
  const folder = busyLogs({ size: days * 80_000, hours: days * 24, files: 2, outages: 2 });
  const sessions = Array.from({ length: days * SESSIONS_PER_DAY }, (_, index) => {
    const id = `0x3000077b${(0x1000000 + index).toString(16)}`;
    const line = (seconds: number, text: string): string => {
      const time = new Date(START + 1000 * ((index * 86_400) / SESSIONS_PER_DAY + seconds));
      return `[${time.toISOString().slice(0, 19).replace('T', ' ')},000] INFO ${text} (org.apache.zookeeper.ClientCnxn)\n`;
    };
    return [
      line(
        100,
        `Session establishment complete on server 10.0.0.3/10.0.0.3:2181, session id = ${id}, negotiated timeout = 6000`,
      ),
      line(400, `Client session timed out, have not heard from server in 9500ms for session id ${id}`),
      line(402, `Unable to reconnect to ZooKeeper service, session ${id} has expired`),
    ].join('');
  });
  folder.write('broker/server.log', sessions.join(''));
  return folder;
}

/** Quotes the start of a counted function, because most have no name. */
function sourceOf(name: string): string {
  const [, offset, url] = / at (\d+) of (file:.*)/.exec(name) ?? [];
  return url ? readFileSync(new URL(url), 'utf8').slice(Number(offset), Number(offset) + 120) : name;
}

it('the work of each request grows no faster than the logs', async () => {
  const short = await measureVisit(quietLogs(1), countAsyncSteps);
  const long = await measureVisit(quietLogs(SCALE), countAsyncSteps);
  const growing = [...long].flatMap(([request, steps]) =>
    [...steps].flatMap(([name, count]) => {
      // Background work may run during any request.
      const before = [...short.values()].reduce((sum, other) => sum + (other.get(name) ?? 0), 0);
      return before > 0 && count > Math.max(NEGLIGIBLE_STEPS, MAX_GROWTH * before)
        ? `${request}: ${before} to ${count} steps in ${sourceOf(name)}`
        : [];
    }),
  );
  assert.deepEqual(growing, []);
});

it('the work for a flood of warnings without roles grows no faster than the flood', async () => {
  const stepsFor = async (count: number): Promise<number> => {
    const lines = Array.from({ length: count }, (_, index) => {
      const time = new Date(START + 10 * index)
        .toISOString()
        .slice(0, 23)
        .replace('T', ' ')
        .replace('.', ',');
      return `${time} [myid:] - WARN  [LearnerHandler-/10.0.0.2:41168:LearnerHandler@615] - took ${index}ms\n`;
    });
    const steps = await countAsyncSteps(() => diagnose({ 'zookeeper.log': lines.join('') }));
    return Math.max(...steps.values());
  };
  const [short, long] = [await stepsFor(1_500), await stepsFor(SCALE * 1_500)];
  assert.ok(long < MAX_GROWTH * short, `${short} to ${long} steps`);
});
