// Builds the commands of Docker and Compose. They are typed in the folder of the Compose file.
import { t } from '#translate';
import type { Container } from '../facts/containers/containers.ts';
import { hasExitedAtEnd } from '../facts/containers/finalEnds.ts';
import {
  type DeployedServer,
  type Deployment,
  distributionIn,
  membersIn,
  type Targets,
} from './deployment.ts';
import { asOneProgram, joinCommands, nameArg, needsShell, shellArguments } from './shell.ts';
import { type LaunchVerb, sentences } from './step.ts';

/** How commands address a container. `name` is safe for a shell, and may be a placeholder. */
export interface Address {
  readonly by: 'service' | 'container';
  readonly name: string;
  readonly isCompose: boolean;
}

export const PLACEHOLDERS = { service: 'SERVICE', container: 'CONTAINER' } as const;

export function addressOf({ isCompose, service, name }: Container): Address {
  const by = isCompose && (service !== undefined || name === undefined) ? 'service' : 'container';
  return { by, isCompose, name: nameArg(by === 'service' ? service : name) ?? PLACEHOLDERS[by] };
}

/** Addresses the containers of some servers, or of the one that has no log. Empty unless they run in containers. */
export function addressesIn(deployment: Deployment, targets: Targets): Address[] {
  if (distributionIn(deployment, targets).runsIn !== 'container') return [];
  const members = membersIn(deployment, targets);
  const launchers = (members.length > 0 ? members : [deployment.unlisted ?? {}]).map(
    ({ launcher }) => launcher,
  );
  if (launchers.some((launcher) => launcher && launcher.kind !== 'container')) return [];
  return launchers.map((launcher) =>
    addressOf(launcher?.kind === 'container' ? launcher : { isCompose: false }),
  );
}

/** Whether the logs end while a server's container may not run, so that `exec` would fail. */
export const mayHaveExited = ({ server, state }: DeployedServer): boolean =>
  hasExitedAtEnd(server) ?? state === 'out';

/** The argument that names containers for plain `docker`. */
export function idsOf(addresses: readonly Address[]): string {
  const names = [...new Set(addresses.map(({ name }) => name))].join(' ');
  if (addresses.every(({ by }) => by === 'service')) return `$(docker compose ps -aq ${names})`;
  return addresses.every(({ by }) => by === 'container')
    ? names
    : addresses.map((one) => idsOf([one])).join(' ');
}

export const imageOf = ({ by, name }: Address): string =>
  by === 'service' ? `$(docker compose images -q ${name})` : `$(docker inspect -f '{{.Image}}' ${name})`;

/** The service of a container that Compose created. */
export const serviceOf = ({ by, name }: Address): string =>
  by === 'service'
    ? name
    : `$(docker inspect -f '{{index .Config.Labels "com.docker.compose.service"}}' ${name})`;

/** Runs a command in a running container. */
export const inContainer = (command: string, { by, name }: Address): string =>
  `${by === 'service' ? 'docker compose' : 'docker'} exec ${name} ${asOneProgram(command)}`;

/** Replaces the entry point of an image by a command. `rest` is what comes between the program and its arguments. */
function asEntryPoint(command: string, rest: string): string {
  const [program, ...words] = command.split(' ');
  return needsShell(command)
    ? `--entrypoint sh ${rest} ${shellArguments(command)}`
    : `--entrypoint ${program} ${rest} ${words.join(' ')}`;
}

/** Runs a command on the volumes of a container, which need not run. `compose run` would lack its anonymous ones. */
export function onVolumes(command: string, address: Address): string {
  const user = command.startsWith('chown ') ? '-u 0 ' : '';
  return `docker run --rm ${user}--volumes-from ${idsOf([address])} ${asEntryPoint(command, imageOf(address))}`;
}

/** Runs a command in the networks of a container, which need not run. Undefined without Compose. */
export const inNetworks = (command: string, address: Address): string | undefined =>
  address.isCompose
    ? `docker compose run --rm --no-deps ${asEntryPoint(command, serviceOf(address))}`
    : undefined;

/** Runs a tool that images of ZooKeeper lack, on the network interfaces of a running container. */
export function withTool(command: string, address: Address): string {
  const [tool = ''] = command.split(/[ -]/);
  const mount = command.includes(' -w /var/tmp/') ? '-v "$PWD":/var/tmp ' : '';
  const image = `IMAGE_WITH_${tool.toUpperCase()}`;
  return `docker run --rm ${mount}--network container:${idsOf([address])} ${image} ${asOneProgram(command)}`;
}

/** Lists the containers with their states, those that have exited too. */
export const listCommand = ({ isCompose }: Pick<Address, 'isCompose'>): string =>
  isCompose ? 'docker compose ps -a' : 'docker ps -a';

/** Starts, stops or restarts containers. In Compose, only `up` applies a changed environment. */
export function launchContainers(verb: LaunchVerb, addresses: readonly Address[]): string {
  const all = (nameOf: (address: Address) => string): string => [...new Set(addresses.map(nameOf))].join(' ');
  if (!addresses.every(({ isCompose }) => isCompose)) return `docker ${verb} ${idsOf(addresses)}`;
  if (verb !== 'stop')
    return `docker compose up -d --no-deps ${verb === 'restart' ? '--force-recreate ' : ''}${all(serviceOf)}`;
  return addresses.every(({ by }) => by === 'service')
    ? `docker compose stop ${all(serviceOf)}`
    : `docker stop ${idsOf(addresses)}`;
}

/** Says how to replace a container without Compose. The new one exists first, because --rm deletes unused volumes. */
export const newContainerText = (): string =>
  sentences(
    t('A changed environment needs a new container.'),
    t(
      'For that, rename the old one, and repeat its docker run as docker create, with the new values and --volumes-from the old one. Then stop and remove the old one, and start the new one.',
    ),
  );

/** Repeats a command for each container. Where a name is unknown, there is one command with a placeholder. */
export function forEachContainer(
  addresses: readonly Address[],
  build: (address: Address) => string | undefined,
): string | undefined {
  const [first, second] = addresses;
  if (!first || !second) return first && build(first);
  const { by } = first;
  if (addresses.some((other) => other.name === PLACEHOLDERS[other.by]))
    return build({ ...first, name: PLACEHOLDERS[by] });
  if (addresses.some((other) => other.by !== by)) return joinCommands(addresses.map(build), '; ');
  const body = build({ ...first, name: `$${by}` });
  return body && `for ${by} in ${addresses.map(({ name }) => name).join(' ')}; do echo $${by}; ${body}; done`;
}
