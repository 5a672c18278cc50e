// Keeps the fields of pods, events and containers that their readers use. A variable or a command is never one.
import type { Attachment } from '../files/attachment.ts';
import { MAX_OUTPUT_BYTES, readOutput } from '../files/kubernetes/readOutput.ts';
import { bytesAt } from '../reading/source/byteSource.ts';
import { decodeText } from '../reading/text/decodeText.ts';
import type { Masker } from '../workspace/masker.ts';
import { descriptionsIn } from '../zookeeper/docker/descriptions.ts';
import { asMessage, RESTARTED_AT } from '../zookeeper/kubernetes/output.ts';

/** The fields to keep. `true` keeps a text, a number or a boolean. A list has the fields of its items. */
interface Fields {
  readonly [name: string]: Fields | true;
}

const only = (...names: string[]): Fields => Object.fromEntries(names.map((name) => [name, true]));

const STATE = {
  running: only('startedAt'),
  waiting: only('reason', 'message'),
  terminated: only('reason', 'exitCode', 'startedAt', 'finishedAt'),
};
const CONTAINER = {
  ...only('name', 'image'),
  ports: only('name', 'containerPort'),
  resources: { limits: only('cpu', 'memory') },
  livenessProbe: only('initialDelaySeconds', 'timeoutSeconds', 'periodSeconds'),
  volumeMounts: only('name', 'mountPath'),
};
const CONTAINER_STATUS = { ...only('name', 'restartCount'), state: STATE, lastState: STATE };
const POD: Fields = {
  ...only('apiVersion', 'kind'),
  metadata: {
    ...only('name', 'namespace'),
    labels: only('app.kubernetes.io/managed-by', 'app.kubernetes.io/instance', 'heritage', 'release'),
    annotations: only(RESTARTED_AT),
  },
  spec: {
    nodeName: true,
    containers: CONTAINER,
    initContainers: CONTAINER,
    volumes: { name: true, persistentVolumeClaim: only('claimName') },
  },
  status: {
    ...only('phase', 'reason', 'message'),
    conditions: only('type', 'status', 'reason', 'message', 'lastTransitionTime'),
    containerStatuses: CONTAINER_STATUS,
    initContainerStatuses: CONTAINER_STATUS,
  },
};
const EVENT: Fields = {
  ...only('apiVersion', 'kind', 'type', 'reason', 'message', 'note', 'count', 'eventTime'),
  ...only(
    'firstTimestamp',
    'lastTimestamp',
    'deprecatedFirstTimestamp',
    'deprecatedLastTimestamp',
    'deprecatedCount',
  ),
  series: only('count', 'lastObservedTime'),
  involvedObject: only('kind', 'name', 'namespace'),
  regarding: only('kind', 'name', 'namespace'),
};
const DOCKER_CONTAINER: Fields = {
  ...only('Id', 'ID', 'Name', 'RestartCount'),
  State: {
    ...only('Status', 'Running', 'Restarting', 'OOMKilled', 'ExitCode', 'StartedAt', 'FinishedAt'),
    Health: only('Status'),
  },
  Config: { Hostname: true, Labels: only('com.docker.compose.service') },
  HostConfig: only('Memory'),
};

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null;

function withFields(value: unknown, fields: Fields | true, mask: Masker): unknown {
  if (fields === true) {
    if (value instanceof Date) return value;
    if (typeof value === 'string') return mask(asMessage(value));
    return isObject(value) ? undefined : value;
  }
  if (Array.isArray(value)) return value.map((item) => withFields(item, fields, mask));
  if (!isObject(value)) return undefined;
  return Object.fromEntries(
    Object.entries(fields).map(([name, own]) => [name, withFields(value[name], own, mask)]),
  );
}

function fieldsOf({ involvedObject, regarding, spec }: Record<string, unknown>): Fields | undefined {
  if (involvedObject ?? regarding) return EVENT;
  return isObject(spec) && spec['containers'] ? POD : undefined;
}

/**
 * Returns a description in JSON or YAML as JSON, with only its known fields. Undefined if it is in another form, such
 * as a table. Rejects with an I/O error.
 */
export async function knownDescription(file: Attachment, mask: Masker): Promise<string | undefined> {
  const value = file.kind === 'docker' ? await knownContainers(file, mask) : await knownObjects(file, mask);
  return value && JSON.stringify(value, undefined, 4);
}

async function knownObjects(file: Attachment, mask: Masker): Promise<object | undefined> {
  let items: unknown[] | undefined;
  await readOutput(file, (object) => {
    items ??= [];
    for (const item of [object, isObject(object) && object['items']].flat().filter(isObject)) {
      const fields = fieldsOf(item);
      if (fields) items.push(withFields(item, fields, mask));
    }
  });
  return items && { apiVersion: 'v1', items, kind: 'List' };
}

async function knownContainers({ read }: Attachment, mask: Masker): Promise<object | undefined> {
  const text = decodeText(await read((source) => bytesAt(source, 0, MAX_OUTPUT_BYTES)));
  try {
    return descriptionsIn(text.split('\n'))?.map((each) => withFields(each, DOCKER_CONTAINER, mask));
  } catch {
    // A description that is cut off has no known state.
    return undefined;
  }
}
