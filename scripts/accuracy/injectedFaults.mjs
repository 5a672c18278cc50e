import { readFileSync } from 'node:fs';
import path from 'node:path';
import { filesNamed } from './files.mjs';

/**
 * A fault injected into servers, or into clients if `cause` is `clients`. `to` is set if it had a duration.
 * `interrupts` is whether it stopped service; if that is undefined, reporting an incident is optional.
 * `isGradual` means that the incident may begin at any time during the fault, as with packet loss.
 * @typedef {{ from: number, to?: number, servers: number[], cause: string, interrupts?: boolean, isGradual?: boolean }} InjectedFault
 */

/** The cause that each kind of event should be reported as. `stood-still` is a frozen process. */
const CAUSES = [
  [/^sigstop/, 'stood-still'],
  [/^(SIGKILL|kill9)$/, 'crashed'],
  [/^(SIGTERM|rolling_stop|restart_leader_stop|clean_stop)$/, 'ended'],
  [/^disk_full$/, 'disk'],
  [/^(link_cut|packet_loss)$/, 'network'],
  [/^(client_sigstop|client_kill9|connection_flood)$/, 'clients'],
];

/**
 * Reads the ground truth files. Returns each one's folder, its faults, and its servers' timeout in ms.
 * @param {string[]} files
 */
export function readInjectedFaults(files) {
  return [...filesNamed(files, 'truth.jsonl'), ...filesNamed(files, 'ground-truth.jsonl')].map((truth) => {
    const folder = path.dirname(truth);
    const timeout = timeoutIn(files.filter((file) => file.startsWith(folder + path.sep)));
    return { folder, timeout, faults: faultsIn(truth, timeout) };
  });
}

/**
 * Returns the faults in time order.
 * @param {string} file
 * @param {number} timeout
 */
function faultsIn(file, timeout) {
  const events = readFileSync(file, 'utf8')
    .split('\n')
    .filter((line) => line.trim())
    .map((line) => JSON.parse(line));
  return events
    .flatMap((event, at) => {
      const cause = CAUSES.find(([kind]) => kind.test(event.kind))?.[1];
      return cause ? [faultFrom(event, cause, events.slice(at), timeout)] : [];
    })
    .sort((a, b) => a.from - b.from);
}

/** @returns {InjectedFault} */
function faultFrom(event, cause, laterEvents, timeout) {
  const durationMs = event.ms ?? event.duration_ms;
  const isGradual = event.kind === 'packet_loss';
  const diskFreedAt = cause === 'disk' ? laterEvents.find(({ kind }) => kind === 'disk_free')?.t : undefined;
  const to = event.t_end ?? diskFreedAt ?? (durationMs === undefined ? undefined : event.t + durationMs);
  return {
    from: event.t,
    to,
    servers: cause === 'clients' ? [] : [event.between ?? event.node].flat(),
    cause,
    isGradual,
    interrupts: event.interrupts ?? (isGradual ? undefined : mustInterrupt(cause, to - event.t, timeout)),
  };
}

/**
 * Returns true if a fault must interrupt service, and undefined if the ground truth leaves that open,
 * as for client faults and short freezes.
 */
function mustInterrupt(cause, durationMs, timeout) {
  if (cause === 'clients') return undefined;
  return cause !== 'stood-still' || durationMs > timeout || undefined;
}

/**
 * Returns tickTime × syncLimit from a `zoo.cfg` among the files, or 10 s if none has both.
 * @param {string[]} files
 */
function timeoutIn(files) {
  for (const file of filesNamed(files, 'zoo.cfg')) {
    const text = readFileSync(file, 'utf8');
    const [tick, sync] = ['tickTime', 'syncLimit'].map((name) =>
      Number(new RegExp(`^${name}=(\\d+)`, 'm').exec(text)?.[1]),
    );
    if (tick > 0 && sync > 0) return tick * sync;
  }
  return 10_000;
}
