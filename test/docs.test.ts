import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, it } from 'node:test';
import { COMMANDS, OPTIONS } from '../server/src/terminal/help.ts';

const ROOT = join(import.meta.dirname, '..');
const FOLDERS = ['client', 'docs', 'l10n', 'media', 'samples', 'scripts', 'server'];

const pages = [
  ...readdirSync(ROOT),
  'test/README.md',
  'test/cases/README.md',
  'test/reliability.md',
  ...readdirSync(join(ROOT, 'test/fixtures'))
    .map((name) => `test/fixtures/${name}/README.md`)
    .filter((name) => existsSync(join(ROOT, name))),
  ...FOLDERS.flatMap((folder) =>
    readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name)),
  ),
].filter((name) => name.endsWith('.md'));

const read = (name: string): string => readFileSync(join(ROOT, name), 'utf8');

/** Returns the anchors that GitHub generates for the headings of a page. */
const anchorsOf = (page: string): string[] =>
  [...read(page).matchAll(/^#+ (.+)$/gm)].map((match) =>
    stripMarkdown(match[1]!)
      .toLowerCase()
      .replace(/[^\p{L}\p{N}\- ]/gu, '')
      .replaceAll(' ', '-'),
  );

const stripMarkdown = (text: string): string =>
  text
    .replace(/\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replaceAll('`', '')
    .replaceAll('\\|', '|');

/** Returns the commands in a page's shell blocks. In a block with output, those are the lines after a prompt. */
const commandsOf = (page: string): string[] =>
  [...read(page).matchAll(/^ *(`{3,})(\w*)\r?\n([^]*?)^ *\1\r?$/gm)]
    .filter(([, , language = '']) => /^(?:|(?:ba|z)?sh|shell|console|powershell)$/.test(language))
    .flatMap(([, , , block = '']) => block.match(/^ *\$ .*/gm) ?? block.split(/\r?\n/));

describe('the docs', () => {
  it('have no broken links', () => {
    const broken = pages.flatMap((page) =>
      [...read(page).matchAll(/\]\((?!\w+:)([^)#\s]*)(?:#([^)\s]+))?\)/g)]
        .filter(([, path = '', anchor]) => {
          const target = path === '' ? page : join(dirname(page), path);
          if (!existsSync(join(ROOT, target))) return true;
          return anchor !== undefined && target.endsWith('.md') && !anchorsOf(target).includes(anchor);
        })
        .map(([link]) => `${page}: ${link}`),
    );
    assert.deepEqual(broken, []);
  });

  // Interactive zsh passes a comment on as arguments, and PowerShell 5 rejects `&&`.
  it('have no command with a comment or &&', () => {
    assert.ok(commandsOf('README.md').includes('npm start'));
    const unportable = pages.flatMap((page) =>
      commandsOf(page)
        .filter((command) => /&&|(?:^|\s)#(?:\s|$)/.test(command.replace(/'[^']*'|"[^"]*"/g, '')))
        .map((command) => `${page}: ${command}`),
    );
    assert.deepEqual(unportable, []);
  });

  it('use the current version in the names of .vsix and .tgz files', () => {
    const { version } = JSON.parse(read('package.json')) as { readonly version: string };
    const versions = pages.flatMap((page) =>
      [...read(page).matchAll(/zookeeper-log-lens-(\d[\d.]*)\.(?:vsix|tgz)/g)].map(([, namedVersion]) => [
        page,
        namedVersion,
      ]),
    );
    assert.ok(versions.length > 0);
    assert.deepEqual(
      versions.filter(([, namedVersion]) => namedVersion !== version),
      [],
    );
  });

  it('match --help for each command and option', () => {
    const rows = read('docs/reference/options.md')
      .split('\n')
      .filter((line) => line.startsWith('| `'))
      .map((line) => line.slice(2, -2).split(' | ').map(stripMarkdown));
    const commands = Object.entries(COMMANDS).map(([name, [usage, description]]) => [
      `${name} ${usage}`.trimEnd(),
      description,
    ]);
    for (const row of commands)
      assert.deepEqual(
        rows.find(([syntax]) => syntax === row[0]),
        row,
      );
    for (const [syntax, optionCommands, description] of OPTIONS) {
      const [, documentedCommands = '', documentedDescription] =
        rows.find((row) => row[0] === syntax && row[2] === description) ?? [];
      assert.equal(documentedDescription, description, syntax);
      if (!documentedCommands.startsWith('all'))
        assert.equal(documentedCommands, optionCommands.join(', '), syntax);
    }
  });
});
