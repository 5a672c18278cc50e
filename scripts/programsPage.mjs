// Writes docs/reference/programs.md from the table of programs (server/src/zookeeper/programs/).
import { writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { PROGRAMS } from '../server/src/zookeeper/programs/index.ts';

const INTRODUCTION = `# Programs that depend on ZooKeeper

For these programs, a finding says what the application logged that it did, and advice names its own setting. Their lines work in a log, in notes and pasted. Any other program is read by the lines of its [client library](formats.md#logs-of-zookeeper-clients).

A program is recognised by its messages and loggers. Those of a library that other programs use too do not count. If a log has those of several, none is named. A reaction is reported only if the same log has it during trouble with ZooKeeper, or up to 10 s later.

Only the versions in the table were run against ZooKeeper. Everything else comes from the programs' source code and from public logs, and other releases may word their lines differently.

The servers grant at most their \`maxSessionTimeout\`, whatever a program asks for. That is 20 ticks by default, which is usually 40 s. The defaults below are those of recent releases.
`;

const UNITS = { ms: 'Milliseconds', s: 'Seconds', duration: 'Written with the number' };

const codes = (texts) => [...new Set(texts)].map((text) => `\`${text.trim()}\``).join(', ');

const timeoutRow = ({ name, versionsRun = ['None'], timeout: { setting, unit, defaultMs, note } }) =>
  `| [${name}](#${name.toLowerCase()}) | ${versionsRun.join(', ')} | ${setting ? codes([setting]) : 'None'} | ${setting ? UNITS[unit] : ''} | ${defaultMs / 1_000} s | ${note?.() ?? ''} |`;

function section({
  name,
  onLoss,
  messages = [],
  commonMessages = [],
  ids = [],
  reactions,
  faults = [],
  hides,
}) {
  const texts = [...messages, ...commonMessages].map(([text]) => text);
  const items = [
    texts.length > 0 && `**Messages:** ${codes(texts)}`,
    ...ids.map(([text, , base]) => `**Session ids:** ${base}, on lines with ${codes([text])}`),
    hides && `**Hidden by default:** the logger ${codes([hides.logger])}, in ${codes([hides.file])}`,
    ...reactions.map((reaction) => `**${reaction.did(name)}** Shown by ${codes(reaction.texts)}`),
    ...faults.map(({ label, explain, fix }) => `**${label()}:** ${[...explain('`…`'), ...fix()].join(' ')}`),
  ];
  return [`## ${name}`, '', onLoss(), '', ...items.filter(Boolean).map((item) => `- ${item}`), ''].join('\n');
}

export function programsPage() {
  const programs = PROGRAMS.toSorted((a, b) => a.name.localeCompare(b.name, 'en'));
  return [
    INTRODUCTION,
    '| Program | Versions run | Session timeout setting | Unit | Default | Note |',
    '| --- | --- | --- | --- | --- | --- |',
    ...programs.map(timeoutRow),
    '',
    ...programs.map(section),
    '<!-- Generated from server/src/zookeeper/programs/ by `npm run docs`. -->\n',
  ].join('\n');
}

if (process.argv[1] === fileURLToPath(import.meta.url))
  writeFileSync(new URL('../docs/reference/programs.md', import.meta.url), programsPage());
