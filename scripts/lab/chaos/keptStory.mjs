// Reads a kept story: its truth, and the lines from which an operator would start Correlate.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { LONG_TIMEOUT_MS } from './judge/facts.mjs';

/**
 * @typedef {import('./truth.mjs').Truth} Truth
 * @typedef {{ place: string, at: number, fault?: import('./truth.mjs').Fault }} Warning `place` is `FILE:LINE`
 */

export const SERVER_LOG = 'zookeeper/zookeeper.log';
export const CLIENT_LOG = 'agent/agent.log';

/** Returns the dated lines of a host's log, with their true times. @param {string} logs @param {Truth} truth */
export function linesOf(logs, host, file, { steps }) {
  const path = join(logs, host, file);
  const step = steps.find((any) => any.host === host);
  const lines = [];
  let offsetMs = 0;
  const all = (existsSync(path) ? readFileSync(path, 'utf8') : '').split('\n');
  for (const [index, text] of all.entries()) {
    const [, day, time, ms] = /^(\d{4}-\d\d-\d\d) ([\d:]{8}),(\d{3})/.exec(text) ?? [];
    if (!day) continue;
    const shown = Date.parse(`${day}T${time}.${ms}Z`);
    const wentBack = shown < (lines.at(-1)?.at ?? 0) - 1000;
    if (step && (step.ms > 0 ? shown >= step.at + step.ms : wentBack)) offsetMs = step.ms;
    lines.push({
      place: `${host}/${file}:${index + 1}`,
      at: shown - offsetMs,
      text,
      next: all[index + 1] ?? '',
    });
  }
  return lines;
}

/**
 * Adds `strays`: when sessions were expired that never had an ephemeral znode, such as one whose client missed the
 * reply to its request. Nothing else shows them, so they may be counted or not. `defects` are the bugs of ZooKeeper
 * itself that a story happened to hit.
 * @param {Truth} truth @param {string} logs @returns {Truth}
 */
export function withStrays(truth, logs) {
  const known = new Set(truth.members.map(({ session }) => session));
  const strays = new Map();
  for (const host of Object.keys(truth.modeChanges))
    for (const { at, text } of linesOf(logs, host, SERVER_LOG, truth)) {
      const session = /Expiring session (0x\w+)/.exec(text)?.[1];
      if (session && !known.has(session)) strays.set(session, at);
    }
  return { ...truth, strays: [...strays.values()], defects: findDefects(truth, logs) };
}

/** @param {Truth} truth @param {string} logs */
const findDefects = (truth, logs) =>
  Object.keys(truth.modeChanges).flatMap((host) =>
    linesOf(logs, host, SERVER_LOG, truth)
      .filter(({ next }) => next.startsWith('java.lang.NullPointerException'))
      .map(({ at }) => ({ host, at })),
  );

/**
 * Finds the victim's first warning after each fault, without its repeats. If the victim logged none, it is the first
 * of any server.
 * @param {Truth} truth @param {string} logs @returns {Warning[]}
 */
export function firstWarnings(truth, logs) {
  const servers = Object.keys(truth.modeChanges);
  const firstIn = (hosts, file, { from, to }) =>
    hosts
      .flatMap((host) => linesOf(logs, host, file, truth))
      .filter(
        ({ at, text }) => from <= at && at < to + LONG_TIMEOUT_MS && /^.{0,50}\b(?:WARN|ERROR)/.test(text),
      )
      .sort((one, other) => one.at - other.at)[0];
  if (truth.faults.length === 0)
    return [firstIn(servers, SERVER_LOG, { from: truth.start, to: truth.end }) ?? []].flat();
  const isRepeat = (fault, index) => truth.faults.slice(0, index).some(({ name }) => name === fault.name);
  return truth.faults
    .filter((fault, index) => fault.name !== 'clock-step' && !isRepeat(fault, index))
    .flatMap((fault) => {
      const file = fault.name === 'client-freeze' ? CLIENT_LOG : SERVER_LOG;
      const warning = firstIn(fault.servers, file, fault) ?? firstIn(servers, SERVER_LOG, fault);
      return warning ? { ...warning, fault } : [];
    });
}
