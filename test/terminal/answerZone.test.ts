import assert from 'node:assert/strict';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { runCli } from '../support/terminal.ts';

const cwd = join(import.meta.dirname, '../../samples/recorded/client-pause');
const incidents = async (...args: string[]): Promise<string> =>
  (await runCli(['incidents', ...args], { cwd })).out;

describe('the time zone of an answer', () => {
  it("is the client's if there is no server log", async () => {
    assert.match(await incidents('broker-1'), /2026-12-26 16:48:\S+ \+08:00 +The session expired/);
    assert.match(await incidents('broker-1', '--json'), /"zoneOffsetMinutes": ?480/);
  });

  it("is the servers' if the client has another", async () =>
    assert.match(await incidents('.', '--zone', 'broker-1=+02:00'), /times in \S*\+08:00/));
});
