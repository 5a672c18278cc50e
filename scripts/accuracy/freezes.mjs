import { runTerminalJson } from './terminal.mjs';
import { shortPath } from './files.mjs';
import { readInjectedFaults } from './injectedFaults.mjs';
import { formatShare } from './table.mjs';

/**
 * Measures how often `log-lens correlate` reports a server as frozen during an injected SIGSTOP. The ground
 * truth calls these faults `stood-still`, and the answer lists paused or frozen servers in `still`.
 */
export async function measureFreezes(/** @type {string[]} */ files) {
  const withOutage = { frozen: 0, named: 0 };
  const withoutOutage = { frozen: 0, named: 0 };
  const [errors, notes] = [[], []];
  for (const { folder, faults } of readInjectedFaults(files)) {
    for (const { from, to, servers, interrupts } of faults.filter(({ cause }) => cause === 'stood-still')) {
      const middle = new Date((from + to) / 2).toISOString();
      const answer = await runTerminalJson('correlate', folder, '--at', middle);
      for (const server of servers) {
        const named = answer?.still?.find(
          (pause) => pause.myid === server && pause.from < to && pause.to > from,
        );
        const totals = interrupts ? withOutage : withoutOutage;
        totals.frozen++;
        if (named) {
          totals.named++;
          errors.push(Math.abs(named.to - named.from - (to - from)) / 1000);
        } else notes.push(`${shortPath(folder)}: ${middle} ${server}, frozen for ${(to - from) / 1000} s`);
      }
    }
  }
  if (withOutage.frozen + withoutOutage.frozen === 0) return [];
  errors.sort((a, b) => a - b);
  const errorText = errors.length
    ? `; length off by ${errors[errors.length >> 1].toFixed(1)} s in the median, ${errors.at(-1).toFixed(1)} s at most`
    : '';
  return [
    {
      label: 'still: frozen processes named where service was lost',
      measured: `${formatShare(withOutage.named, withOutage.frozen)}; elsewhere ${formatShare(withoutOutage.named, withoutOutage.frozen)}${errorText}`,
      bound: '≥ 95 %',
      met: withOutage.named >= 0.95 * withOutage.frozen,
      notes,
    },
  ];
}
