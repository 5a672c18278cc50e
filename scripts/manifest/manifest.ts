// Writes the parts of package.json that the code defines.
import { readFileSync, writeFileSync } from 'node:fs';
import { tools } from '../../server/src/features/assistants/tools.ts';
import { FIRST_LINES } from './firstLines.ts';

interface Manifest {
  readonly contributes: { readonly languages: readonly { readonly id: string }[] };
}

const contributedTools = (): object[] =>
  Object.entries(tools).map(([name, { description, inputSchema }]) => ({
    name: `logLens_${name}`,
    toolReferenceName: `zookeeper${name.charAt(0).toUpperCase()}${name.slice(1)}`,
    displayName: `%tool.${name}%`,
    modelDescription: description,
    canBeReferencedInPrompt: true,
    when: 'logLens.inUse',
    inputSchema,
  }));

/** Returns a manifest with the assistants' tools and the languages' first lines as the code has them. */
export function withGeneratedParts(text: string): object {
  const manifest = JSON.parse(text) as Manifest;
  const languages = manifest.contributes.languages.map((language) => {
    const firstLine = FIRST_LINES[language.id];
    return firstLine === undefined ? language : { ...language, firstLine };
  });
  const contributes = { ...manifest.contributes, languages, languageModelTools: contributedTools() };
  return { ...manifest, contributes };
}

if (import.meta.main) {
  const file = new URL('../../package.json', import.meta.url);
  writeFileSync(file, `${JSON.stringify(withGeneratedParts(readFileSync(file, 'utf8')), undefined, 2)}\n`);
}
