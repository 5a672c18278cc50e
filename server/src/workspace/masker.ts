import { cached } from '../log/cached.ts';
import { maskSecretsExcept } from '../log/secrets.ts';
import { originsIn } from './origin.ts';
import type { Snapshot } from './snapshot.ts';

export type Masker = (text: string) => string;

/** The hosts and pods that have logs or are servers, in lower case, with each label of their domains. */
const knownNames = cached((origins: ReturnType<typeof originsIn>, { ensembleIfBuilt }: Snapshot) => {
  const { nodes = [], statedHosts } = ensembleIfBuilt?.roster ?? {};
  const names = [
    ...Array.from(origins.values(), ({ host }) => host),
    ...nodes.flatMap(({ addresses }) => addresses),
    ...[...(statedHosts?.values() ?? [])].flat(),
  ];
  return new Set(
    names.flatMap((name) => name.toLowerCase().split(/[./\\]/)).filter((name) => /[a-z]/.test(name)),
  );
});

/** Returns what masks the secrets in an answer. It keeps the names of hosts, which the answer shows anyway. */
export function maskerOf(snapshot: Snapshot, masksSecrets = snapshot.settings.masksSecrets): Masker {
  if (!masksSecrets) return String;
  // Most answers quote no command, and need no names.
  const has = (name: string): boolean =>
    knownNames(originsIn(snapshot, snapshot.ensembleIfBuilt), snapshot).has(name);
  return (text) => maskSecretsExcept({ has }, text);
}
