// Which container wrote a log, and by which name the user can address it.
import type { LogFile } from '../../files/logFile.ts';
import { fileOf } from '../../files/partAt.ts';
import { cached } from '../../log/cached.ts';
import type { Instant } from '../../log/instant.ts';
import { only } from '../../log/lists.ts';
import { BUNDLE_EXTENSION, parseBundleUri } from '../../protocol/documentUris.ts';
import { type ContainerStatement, labelOn } from '../../zookeeper/docker/statements.ts';

/** A container outside Kubernetes. All names are untrusted text. */
export interface Container {
  readonly isCompose: boolean;
  /** Its service in Compose, if that is known and has no other container. */
  readonly service?: string | undefined;
  /** Its name in Docker. */
  readonly name?: string | undefined;
  /** The name that Compose puts before its lines. */
  readonly label?: string | undefined;
}

export type LocatedStatement = ContainerStatement & { readonly uri: string };

export interface StatedContainer extends Container {
  readonly statements: readonly LocatedStatement[];
  /** The name that the statements have for it, with its project. */
  readonly wholeName?: string | undefined;
  /** True if a description has the id that its log shows. */
  readonly isIdentified?: boolean;
}

/** The end of a container's process, on the clock of its log. */
export interface ContainerEnd {
  readonly statement: LocatedStatement;
  /** The time of the end if `isExact`, and otherwise that of the last record before it. */
  readonly at: Instant;
  readonly isExact: boolean;
  /** True if the log has no later record. */
  readonly isFinal: boolean;
}

/** Whether a log was converted from an export, whose hosts are then written like labels. */
function isConvertedUri(uri: string): boolean {
  const bundle = parseBundleUri(fileOf(uri));
  return bundle !== undefined && !BUNDLE_EXTENSION.test(bundle.inside.at(-2) ?? bundle.file);
}

/** Returns the one label on some lines. Compose's own lines have none. */
const commonLabelOf = (lines: readonly string[]): string | undefined =>
  only([...new Set(lines.flatMap((line) => labelOn(line) ?? []))]);

/** Returns the name before the lines of a log, if it is written as Compose does. */
export const labelOfLog = cached(({ stated, quoted, uri }: LogFile): string | undefined => {
  if (quoted) return commonLabelOf([...quoted.values()]);
  return stated?.isLabel && !isConvertedUri(uri) ? stated.host : undefined;
});

/**
 * Reads a label, given all others and the host name in its log. Compose writes `SERVICE-1`, unless the container has
 * a name of its own. Some versions write the whole name, which begins with the project.
 */
export function containerOfLabel(label: string, labels: readonly string[], host?: string): Container {
  const stem = /^(.+)[-_]1$/.exec(label)?.[1];
  const hasSiblings = labels.some((other) => other !== label && other.replace(/[-_]\d+$/, '') === stem);
  const isService = stem !== undefined && !hasSiblings && host !== label && !stem.endsWith(`-${host}`);
  return { isCompose: true, label, ...(isService ? { service: stem } : { name: label }) };
}

/** For a label that is known to be the whole name. It does not show where the service begins. */
export const containerOfWholeName = (label: string): Container => ({ isCompose: true, label, name: label });

export const containerOfState = ({ name, service }: ContainerStatement): Container => ({
  isCompose: service !== undefined,
  name,
  service,
});
