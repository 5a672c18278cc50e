// Writes docs/reference/zookeeper-messages.md from the catalogue of messages (server/src/formats/zookeeper/catalogue/).
import { writeFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';

const INTRODUCTION = `# ZooKeeper log messages

This page explains the messages that ZooKeeper servers 3.0 to 3.10 log, and what to check next. **Search it for a few words of the message.**
Leave out numbers and addresses, which appear here as placeholders such as \`<session>\` or \`<ms>\`. In VS Code, hover over a message to see its meaning.

Do not rely on the log level alone. A routine follower restart can cause an ERROR, while session expiry and elections are logged at INFO.

| Symptom | Where to start |
| --- | --- |
| All clients lose their connections at once | [Roles](#roles): \`Exception when following the leader\` or \`Shutdown called\`, and the preceding lines |
| No leader is elected | [Election](#election), then [Connections between servers](#connections-between-servers) |
| One server keeps dropping out and rejoining | [Leader and learners](#leader-and-learners) in the leader's log, and that server's GC log |
| Sessions expire | [Sessions](#sessions): how many expire at once, and which clients own them |
| Requests are slow | [Disk](#disk): \`fsync-ing the write ahead log\`; then [Requests and pauses](#requests-and-pauses) |
| A server does not start | [Start and stop](#start-and-stop) and [Configuration](#configuration) |
| Clients are refused | [Client connections](#client-connections) and [Authentication and audit](#authentication-and-audit) |

A *learner* is a follower or an observer. \`tickTime\`, \`initLimit\` and \`syncLimit\` are settings in \`zoo.cfg\`. A server logs them at startup.
`;

/** The number of characters of a message that are shown, which is enough to recognize it. */
const MAX_TEMPLATE_LENGTH = 100;

/** Renders the page, with one table for each subject of the catalogue, such as "Election". */
export function messagesPage(subjects) {
  const tables = subjects.map(({ title, rows }) =>
    [
      `## ${title}`,
      '',
      '| Message | Level | Versions | Meaning |',
      '| --- | --- | --- | --- |',
      ...rows.map((row, index) => tableRow(row, rows[index - 1])),
      '',
    ].join('\n'),
  );
  const note = '<!-- Generated from server/src/formats/zookeeper/catalogue/ by `npm run docs`. -->';
  return [INTRODUCTION, ...tables, `${note}\n`].join('\n');
}

/** Renders a message with all its wordings. A meaning that equals the row above is not repeated. */
function tableRow(row, above) {
  const meaning = row.meaning === above?.meaning ? 'Same as above.' : meaningOf(row);
  const cells = [formatWordings(row), row.levels.join(', '), row.versions, meaning];
  return `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
}

const meaningOf = ({ meaning, whatToCheck }) =>
  whatToCheck === undefined ? meaning : `${meaning}<br>**Check:** ${whatToCheck}`;

function formatWordings({ templates, classes }) {
  const texts = templates.map(displayTemplate);
  const wordings = texts.filter((text, at) => !texts.some((other, from) => subsumes(other, text, from < at)));
  if (wordings.some((text) => text === '…')) return `any message from ${classes.map(code).join(', ')}`;
  return wordings.map(code).join('<br>');
}

/** Whether `other` makes `text` redundant by starting with it. Of two equal wordings, the first is kept. */
function subsumes(other, text, isBefore) {
  const [longer, shorter] = [other.toLowerCase(), text.toLowerCase()];
  return longer === shorter ? isBefore : shorter !== '…' && longer.startsWith(shorter.replace(/…$/, ''));
}

const code = (text) => `\`${text}\``;

/** Turns `Expiring session {session}, …` into `Expiring session <session>, …`. */
function displayTemplate(template) {
  const text = template
    .replace(/\{(?:(\w+):)?(\w+)\}/g, (_, name, type) =>
      type === 'rest' && !name ? '…' : `<${baseName(name ?? type)}>`,
    )
    .replace(/ +/g, ' ')
    .replace(/…+/g, '…');
  if (text.length <= MAX_TEMPLATE_LENGTH) return text;
  return `${text.slice(0, MAX_TEMPLATE_LENGTH).replace(/\s*(?:<[^>]*|[^\s>]*)$/, '')} …`;
}

/** Removes the number format from a placeholder's name: `zxidDecimal` becomes `zxid`. */
const baseName = (name) => name.replace(/(?:Decimal|Bare|Hex)$/, '').replace(/^epochZxid$/, 'zxid');

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const { subjects } = await import('../server/src/formats/zookeeper/catalogue/index.ts');
  await writeFile(
    new URL('../docs/reference/zookeeper-messages.md', import.meta.url),
    messagesPage(subjects),
  );
}
