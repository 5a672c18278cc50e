// Which statements of Docker are about one container. Its id decides, and else its whole name.
import { only } from '../../log/lists.ts';
import { type ContainerStatement, isContainerId } from '../../zookeeper/docker/statements.ts';

/** What the log of a container shows about it. */
export interface ContainerIdentity {
  /** The name that Compose puts before its lines. */
  readonly label: string;
  /** The labels of all logs. */
  readonly labels: readonly string[];
  /** The host names in its log. Without a host name of its own, that is the container's id. */
  readonly hosts: readonly string[];
}

const NUMBER_SUFFIX = /[-_]\d+$/;

/** Whether a statement has the id of a container. Undefined unless both show an id. */
export function hasSameId({ aliases }: ContainerStatement, hosts: readonly string[]): boolean | undefined {
  const ids = hosts.filter(isContainerId);
  if (ids.length === 0 || !aliases.some(isContainerId)) return undefined;
  return aliases.some((alias) => ids.includes(alias));
}

/** Whether a name is a label with some project before it. Only Compose's own labels end with a number. */
export const endsWithLabel = (name: string, label: string): boolean =>
  NUMBER_SUFFIX.test(label) && (name.endsWith(`-${label}`) || name.endsWith(`_${label}`));

/** Whether a statement may give the whole name of a container, in an unknown project. */
function mayName(statement: ContainerStatement, { label, labels }: ContainerIdentity): boolean {
  const { name, service, hasWholeName } = statement;
  if (!hasWholeName || !endsWithLabel(name, label)) return false;
  if (service !== undefined) return service === label.replace(NUMBER_SUFFIX, '');
  return !labels.some(
    (other) => other.length > label.length && (name === other || endsWithLabel(name, other)),
  );
}

/** Finds the name that Docker has for a container. Undefined if the statements show none, or those of several projects. */
export function wholeNameOf(
  identity: ContainerIdentity,
  statements: readonly ContainerStatement[],
): string | undefined {
  const identified = statements.find((statement) => hasSameId(statement, identity.hosts));
  if (identified) return identified.name;
  const possible = statements.filter((statement) => hasSameId(statement, identity.hosts) === undefined);
  if (possible.some(({ name, hasWholeName }) => hasWholeName && name === identity.label))
    return identity.label;
  const candidates = possible.filter((statement) => mayName(statement, identity));
  // What Compose prints beside a log is about one project. There, a longer name is that of another service.
  const [printed] = candidates
    .filter(({ kind }) => kind === 'event')
    .sort((a, b) => a.name.length - b.name.length);
  return printed?.name ?? only([...new Set(candidates.map(({ name }) => name))]);
}

/** Selects the statements about the container that has a label. */
export function statementsAbout<Statement extends ContainerStatement>(
  identity: ContainerIdentity,
  statements: readonly Statement[],
): Statement[] {
  const { label, hosts } = identity;
  const wholeName = wholeNameOf(identity, statements);
  const isOwnName = ({ name, kind, isUnhealthy }: Statement): boolean => {
    const isOwnService =
      kind === 'event' && isUnhealthy === true && name === label.replace(NUMBER_SUFFIX, '');
    return name === label || name === wholeName || isOwnService;
  };
  return statements.filter((statement) => hasSameId(statement, hosts) ?? isOwnName(statement));
}

/** Whether a statement is about the container that has one of some names, which no label shows. */
export const isAboutNames = (statement: ContainerStatement, names: readonly string[]): boolean =>
  hasSameId(statement, names) ?? [statement.name, ...statement.aliases].some((own) => names.includes(own));
