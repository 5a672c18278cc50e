import { t } from '@vscode/l10n';

/**
 * Translates a text that matches one of these templates, such as `first packet of {0}`. Undefined for any
 * other text.
 */
export function translated(text: string, templates: readonly string[]): string | undefined {
  for (const template of templates) {
    const match = patternOf(template).exec(text);
    if (match) return t(template, ...match.slice(1));
  }
  return undefined;
}

const patterns = new Map<string, RegExp>();

function patternOf(template: string): RegExp {
  const existing = patterns.get(template);
  if (existing) return existing;
  const literals = template.split(/\{\d\}/).map((text) => text.replace(/[.*+?^$()[\]\\|]/g, '\\$&'));
  const pattern = new RegExp(`^${literals.join('(.+?)')}$`);
  patterns.set(template, pattern);
  return pattern;
}
