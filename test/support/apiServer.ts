// Runs `log-lens collect` with a real kubectl, against a loopback server that plays the Kubernetes API.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { dirname } from 'node:path';
import { installProgram } from './condaForge.ts';
import { LogFolder } from './logFolder.ts';
import { type CommandResult, runCli } from './terminal.ts';

/** Installs conda-forge's kubectl once. That on the PATH may be a cloud's wrapper, with connections of its own. */
const kubectl = (): string | undefined => installProgram('kubectl', 'kubernetes-client');

export const needsKubectl = (): { readonly skip: string | false } => ({
  skip: !kubectl() && 'needs micromamba, which installs kubectl',
});

export interface Namespace {
  readonly pods: readonly { readonly metadata: { readonly name: string } }[];
  readonly events: readonly object[];
  /** A pod that is listed, but deleted before its log is read. */
  readonly vanished?: string | undefined;
  readonly logOf: (pod: string, query: URLSearchParams) => string | undefined;
}

/** Any other namespace is forbidden. */
type Cluster = Readonly<Record<string, Namespace>>;

const DISCOVERY: Readonly<Record<string, object>> = {
  '/api': { kind: 'APIVersions', versions: ['v1'] },
  '/apis': { kind: 'APIGroupList', groups: [] },
  '/api/v1': {
    kind: 'APIResourceList',
    groupVersion: 'v1',
    resources: ['Pod', 'Event'].map((kind) => ({
      kind,
      name: `${kind.toLowerCase()}s`,
      namespaced: true,
      verbs: ['get', 'list'],
    })),
  },
};

function answer(cluster: Cluster, { pathname, searchParams }: URL): [number, object | string] {
  if (DISCOVERY[pathname]) return [200, DISCOVERY[pathname]];
  const failure = (code: number, reason: string, message: string): [number, object] => [
    code,
    { kind: 'Status', status: 'Failure', code, reason, message },
  ];
  const [name = '', resource, podName, part] = pathname.split('/').slice(4);
  const namespace = cluster[name];
  if (!namespace) return failure(403, 'Forbidden', `${resource} is forbidden in the namespace "${name}"`);
  if (!resource) return [200, { kind: 'Namespace', metadata: { name } }];
  if (resource === 'events') return [200, { kind: 'EventList', items: namespace.events }];
  if (!podName) return [200, { kind: 'PodList', items: namespace.pods }];
  const pod = namespace.pods.find(({ metadata }) => metadata.name === podName);
  if (!pod || podName === namespace.vanished) return failure(404, 'NotFound', `pods "${podName}" not found`);
  const body = part ? namespace.logOf(podName, searchParams) : { kind: 'Pod', ...pod };
  return body === undefined
    ? failure(400, 'BadRequest', `previous terminated container in pod "${podName}" not found`)
    : [200, body];
}

/** Collects into `out` in a new folder. */
export async function collectFrom(
  cluster: Cluster,
  args: readonly string[],
): Promise<CommandResult & { readonly folder: LogFolder; readonly requests: readonly string[] }> {
  const requests: string[] = [];
  const server = createServer(({ method, url = '' }, response) => {
    requests.push(`${method} ${url}`);
    const [code, body] = answer(cluster, new URL(url, 'http://localhost'));
    response.writeHead(code, {
      'content-type': typeof body === 'string' ? 'text/plain' : 'application/json',
    });
    response.end(typeof body === 'string' ? body : JSON.stringify({ apiVersion: 'v1', ...body }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const config = {
    clusters: [
      { name: 'replay', cluster: { server: `http://127.0.0.1:${(server.address() as AddressInfo).port}` } },
    ],
    contexts: [{ name: 'replay', context: { cluster: 'replay' } }],
    'current-context': 'replay',
  };
  const folder = new LogFolder({ config: JSON.stringify(config) });
  const env = {
    PATH: dirname(kubectl() ?? assert.fail('no kubectl')),
    KUBECONFIG: folder.at('config'),
    HOME: folder.path,
  };
  try {
    return {
      folder,
      requests,
      ...(await runCli(['collect', ...args, '--output', 'out'], { cwd: folder.path, env })),
    };
  } finally {
    server.close();
  }
}
