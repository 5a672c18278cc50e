import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';

interface Manifest {
  readonly displayName: string;
  readonly contributes: {
    readonly configuration: readonly { readonly title: string; readonly properties: object }[];
    readonly commands: readonly { readonly command: string }[];
    readonly menus: { readonly commandPalette: readonly { readonly command: string }[] };
    readonly keybindings: readonly {
      readonly command: string;
      readonly key: string;
      readonly when: string;
    }[];
  };
}

const read = (name: string): string => readFileSync(join(import.meta.dirname, '../..', name), 'utf8');
const { displayName, contributes } = JSON.parse(read('package.json')) as Manifest;

describe('the manifest', () => {
  it('gives Correlate a second key on macOS, wherever the first one works', () => {
    const keys = contributes.keybindings.filter(
      ({ command }) => command === 'logLens.correlateAroundThisLine',
    );
    const conditionOf = (wanted: string): string =>
      keys.find(({ key }) => key === wanted)?.when ?? assert.fail(wanted);
    assert.equal(conditionOf('ctrl+cmd+k'), `isMac && (${conditionOf('ctrl+alt+k')})`);
  });

  it('has at most 13 commands that are always in the palette', () => {
    const conditional = new Set(contributes.menus.commandPalette.map(({ command }) => command));
    const always = contributes.commands.map(({ command }) => command).filter((id) => !conditional.has(id));
    assert.ok(always.length <= 13, always.join());
  });

  it('lists four settings before the advanced ones', () => {
    assert.deepEqual(Object.keys(contributes.configuration[0]?.properties ?? {}), [
      'logLens.servers',
      'logLens.zones',
      'logLens.clockOffsets',
      'logLens.maskSecrets',
    ]);
  });

  it('has the name that the settings, the output channel, the outline and assistants show', () => {
    assert.equal(contributes.configuration[0]?.title, displayName);
    for (const file of ['client/src/extension.ts', 'server/src/lsp/editor.ts', 'server/src/terminal/mcp.ts'])
      assert.ok(read(file).includes(`'${displayName}'`), file);
  });
});
