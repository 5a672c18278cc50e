import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { parseSync, type Span, Visitor } from 'oxc-parser';
import { relativePath } from '../support/platform.ts';

const ROOT = join(import.meta.dirname, '../..');

const files = readdirSync(join(ROOT, 'client/src'), { recursive: true, withFileTypes: true })
  .filter((entry) => entry.isFile() && entry.name.endsWith('.ts'))
  .map((entry) => relativePath(ROOT, join(entry.parentPath, entry.name)))
  .sort();

/** Node modules that give no access to files or other processes. */
const HARMLESS_MODULES = new Set(['node:path']);

/** The VS Code APIs that read files. */
const FILE_READING_APIS = new Map([
  ['workspace.fs', 'reads the bytes of any file'],
  ['workspace.openTextDocument', 'reads a file to give its text to the extension'],
  ['workspace.findTextInFiles', 'reads all files of the workspace'],
  ['workspace.openNotebookDocument', 'reads a file'],
]);

/** Files that may open virtual documents, whose text comes from the server, each with the scheme it uses. */
const VIRTUAL_DOCUMENT_OPENERS = new Map([
  ['client/src/documents/slices.ts', 'SLICE_SCHEME'],
  ['client/src/documents/promptFiles.ts', 'PROMPT_SCHEME'],
]);

/** It edits the text of a settings file, which VS Code's API cannot do without losing comments. */
const SETTINGS_EDITOR = 'client/src/settings/storeSettings.ts';

interface SourceUses {
  readonly imports: readonly string[];
  /** `workspace.fs` for `vscode.workspace.fs`, also if it is destructured from `vscode.workspace`. */
  readonly accesses: readonly string[];
}

/** Finds the imports and property accesses in a client source file, ignoring comments and strings. */
function usesIn(name: string, text: string): SourceUses {
  const imports: string[] = [];
  const accesses: string[] = [];
  const unquoted = ({ start, end }: Span): string => text.slice(start, end).replace(/^['"`]|['"`]$/g, '');
  const lastName = (node: Span): string => /(?:^|\.)(\w+)$/.exec(unquoted(node))?.[1] ?? '';
  const recordImport = ({ source }: { readonly source: Span | null }): void => {
    if (source) imports.push(unquoted(source));
  };
  new Visitor({
    ImportDeclaration: recordImport,
    ImportExpression: recordImport,
    ExportAllDeclaration: recordImport,
    ExportNamedDeclaration: recordImport,
    CallExpression({ callee, arguments: [source = null] }) {
      if (unquoted(callee) === 'require') recordImport({ source });
    },
    MemberExpression({ object, property }) {
      accesses.push(`${lastName(object)}.${unquoted(property)}`);
    },
    VariableDeclarator({ id, init }) {
      if (id.type !== 'ObjectPattern' || !init) return;
      for (const property of id.properties)
        accesses.push(
          `${lastName(init)}.${unquoted(property.type === 'Property' ? property.key : property.argument)}`,
        );
    },
  }).visit(parseSync(name, text).program);
  return { imports, accesses };
}

/** Describes everything in a source file that reads files. */
function fileAccessesIn(name: string, text: string): string[] {
  const { imports, accesses } = usesIn(name, text);
  return [
    ...imports
      .filter(
        (module) =>
          /^node:|^(?:fs|child_process|net|http|https)(?:\/|$)/.test(module) && !HARMLESS_MODULES.has(module),
      )
      .map((module) => `${name} imports ${module}`),
    ...accesses
      .filter((access) => FILE_READING_APIS.has(access))
      .filter((access) => !(access === 'workspace.fs' && name === SETTINGS_EDITOR))
      .filter(
        (access) =>
          !(
            access === 'workspace.openTextDocument' &&
            text.includes(VIRTUAL_DOCUMENT_OPENERS.get(name) ?? '\0')
          ),
      )
      .map((access) => `${name} uses ${access}, which ${FILE_READING_APIS.get(access) ?? ''}`),
  ];
}

describe('the client', () => {
  it('reads no files but the settings, and asks the server, which runs where the logs are', () => {
    assert.ok(files.length > 20);
    const fileAccesses = files.flatMap((file) =>
      fileAccessesIn(file, readFileSync(join(ROOT, file), 'utf8')),
    );
    assert.deepEqual(fileAccesses, [], 'Let the server read, and ask it.');
  });

  it('opens only its own documents, whose text comes from the server', () => {
    for (const [file, scheme] of VIRTUAL_DOCUMENT_OPENERS) {
      const text = readFileSync(join(ROOT, file), 'utf8');
      assert.ok(
        usesIn(file, text).accesses.includes('workspace.openTextDocument'),
        `${file}: remove it from the list`,
      );
      assert.ok(text.includes(scheme), file);
    }
  });

  const violations: [string, RegExp][] = [
    ["import fs from 'node:fs';", /imports node:fs/],
    ["import { readFile } from 'node:fs/promises';", /imports node:fs\/promises/],
    ["import fs from 'fs';", /imports fs/],
    ["const fs = await import('node:fs');", /imports node:fs/],
    ["const { spawn } = require('child_process');", /imports child_process/],
    ['const bytes = await vscode.workspace.fs.readFile(uri);', /workspace\.fs/],
    ["const bytes = await vscode.workspace['fs'].readFile(uri);", /workspace\.fs/],
    ['const { fs } = vscode.workspace;', /workspace\.fs/],
    ['const { openTextDocument: open } = vscode.workspace;', /openTextDocument/],
    ['const document = await workspace.openTextDocument(log);', /openTextDocument/],
  ];
  for (const [text, message] of violations) {
    it(`would fail this check with: ${text}`, () =>
      assert.match(fileAccessesIn('x.ts', text).join('\n'), message));
  }

  it('would pass this check with mentions in comments and strings, and with harmless APIs', () => {
    const text = `
      import path from 'node:path';
      // vscode.workspace.fs and workspace.openTextDocument read files.
      const said = 'vscode.workspace.fs';
      const offsets = vscode.workspace.getConfiguration();`;
    assert.deepEqual(fileAccessesIn('x.ts', text), []);
  });

  it('is declared as a workspace extension, so that it runs on the host with the logs', () => {
    const manifest = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as Record<string, unknown>;
    assert.deepEqual(
      manifest['extensionKind'],
      ['workspace'],
      'never "ui": that runs on the desktop, away from the logs',
    );
    assert.equal(manifest['browser'], undefined, 'a web extension has no server where the logs are');
    assert.match(
      readFileSync(join(ROOT, 'docs/reference/fleet.md'), 'utf8'),
      /"extensionKind": \["workspace"\]/,
    );
  });
});
