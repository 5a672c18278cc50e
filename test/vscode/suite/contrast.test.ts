import * as assert from 'node:assert/strict';
import * as fs from 'node:fs';
import * as path from 'node:path';
import * as vscode from 'vscode';

interface Theme {
  readonly id?: string;
  readonly label: string;
  readonly uiTheme: string;
  readonly path: string;
}

type Style = string | { readonly foreground: string };

/** Colours by theme selector, such as `[*Dark*][Abyss]`. */
type ByThemes<Colours> = Readonly<Record<string, Colours>>;

interface Manifest {
  readonly contributes: {
    readonly configurationDefaults: {
      readonly 'editor.semanticTokenColorCustomizations': ByThemes<{
        readonly rules: Readonly<Record<string, Style>>;
      }>;
      readonly 'editor.tokenColorCustomizations': ByThemes<{
        readonly textMateRules: readonly {
          readonly scope: string[];
          readonly settings: { foreground: string };
        }[];
      }>;
    };
  };
}

/** The minimum contrast ratio that WCAG requires for text. */
const MIN_CONTRAST = 4.5;

/** The default editor background of each base theme. */
const BACKGROUNDS: Readonly<Record<string, string>> = {
  vs: '#ffffff',
  'vs-dark': '#1e1e1e',
  'hc-black': '#000000',
  'hc-light': '#ffffff',
};

/** Returns the background that a theme's file sets, directly or through an include. */
function backgroundIn(file: string): string | undefined {
  const text = fs.readFileSync(file, 'utf8');
  const [, background] = /"editor\.background":\s*"(#[\da-f]{6})/i.exec(text) ?? [];
  const [, included] = /"include":\s*"([^"]+)"/.exec(text) ?? [];
  return (
    background ?? (included === undefined ? undefined : backgroundIn(path.join(path.dirname(file), included)))
  );
}

const builtInThemes = vscode.extensions.all
  .filter(({ id }) => id.startsWith('vscode.theme-'))
  .flatMap(({ extensionPath, packageJSON }) =>
    ((packageJSON as { contributes: { themes?: Theme[] } }).contributes.themes ?? []).map((theme) => ({
      name: theme.id ?? theme.label,
      background: backgroundIn(path.join(extensionPath, theme.path)) ?? BACKGROUNDS[theme.uiTheme] ?? '',
    })),
  );

/** Returns the colours that apply to a theme. In a selector, `*` matches any text. */
function coloursFor<Colours>(byThemes: ByThemes<Colours>, theme: string): Colours {
  const matching = Object.entries(byThemes).filter(([key]) =>
    [...key.matchAll(/\[(.+?)\]/g)].some(([, name = '']) =>
      new RegExp(`^${name.replaceAll('*', '.*')}$`).test(theme),
    ),
  );
  assert.equal(matching.length, 1, `${theme} has ${matching.length} sets of colours`);
  return matching[0]?.[1] ?? assert.fail();
}

function luminance(colour: string): number {
  const [red = 0, green = 0, blue = 0] = [1, 3, 5].map((at) => {
    const part = parseInt(colour.slice(at, at + 2), 16) / 255;
    return part <= 0.03928 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4;
  });
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

function contrast(first: string, second: string): number {
  const [light = 0, dark = 0] = [luminance(first), luminance(second)].sort((a, b) => b - a);
  return (light + 0.05) / (dark + 0.05);
}

describe('Colours of errors, warnings and the like', () => {
  const extension = vscode.extensions.getExtension('zookeeper-log-lens.zookeeper-log-lens');
  const defaults = (extension!.packageJSON as Manifest).contributes.configurationDefaults;

  it('are readable in every built-in theme', () => {
    assert.ok(builtInThemes.length > 10, `${builtInThemes.length} themes`);
    const lowContrast: string[] = [];
    for (const { name, background } of builtInThemes) {
      const { rules } = coloursFor(defaults['editor.semanticTokenColorCustomizations'], name);
      const { textMateRules } = coloursFor(defaults['editor.tokenColorCustomizations'], name);
      const colours = [
        ...Object.entries(rules).map(([type, style]) => [
          type,
          typeof style === 'string' ? style : style.foreground,
        ]),
        ...textMateRules.map(({ scope, settings }) => [scope[0], settings.foreground]),
      ];
      for (const [what = '', colour = ''] of colours) {
        const ratio = contrast(colour, background);
        if (!(ratio >= MIN_CONTRAST)) lowContrast.push(`${name}: ${what} ${ratio.toFixed(1)}`);
      }
    }
    assert.deepEqual(lowContrast, []);
  });
});
