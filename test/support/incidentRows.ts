import { instant } from '../../server/src/log/instant.ts';
import { formatMoment, formatTime } from '../../server/src/log/zone.ts';
import type { IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import { type CommandOptions, runCli, type CommandResult } from './terminal.ts';

/**
 * Runs `log-lens incidents --json` and formats each incident on rows that never wrap, so that tests do not
 * depend on the layout. Times are in the time zone of `--zone`, or UTC. The notes are appended to `err`.
 */
export async function incidentRows(
  args: readonly string[],
  options?: CommandOptions,
): Promise<CommandResult> {
  const { code, out, err } = await runCli(['incidents', ...args, '--json'], options);
  const { incidents, notes } = JSON.parse(out) as IncidentsAnswer;
  const zone = args.find((_, index) => args[index - 1] === '--zone') ?? 'UTC';
  const rows = incidents.flatMap(({ from, words, effect, lines }, index) => [
    '',
    `${index + 1}. ${formatMoment(instant(from), zone)}  ${words}`,
    `    ${effect}`,
    ...lines.flatMap(({ instant: at, title = '', uri, line, level = '', text }) => [
      `    ${formatTime(instant(at), zone)}  ${title}`,
      `      ${uri}:${line}  ${level.padEnd(5)} ${text}`,
    ]),
  ]);
  const heading = incidents.length === 1 ? '1 incident' : `${incidents.length} incidents`;
  return { code, out: `${[heading, ...rows].join('\n')}\n`, err: err + notes.join('\n') };
}
