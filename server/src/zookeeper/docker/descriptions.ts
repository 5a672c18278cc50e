// Reads the output of `docker inspect` or `docker compose ps`, and the engine's `config.v2.json`.
import { type ContainerStatement, findJsonStart, statementOn } from './statements.ts';

/** The fields that are read. Any of them may be missing, or have another type. */
interface Description {
  readonly Id?: unknown;
  readonly ID?: unknown;
  readonly Name?: unknown;
  readonly RestartCount?: unknown;
  readonly State?: Partial<
    Record<'Running' | 'Restarting' | 'OOMKilled' | 'ExitCode' | 'StartedAt' | 'FinishedAt', unknown>
  > & { readonly Health?: { readonly Status?: unknown } | null };
  readonly Config?: { readonly Hostname?: unknown; readonly Labels?: Record<string, unknown> | null };
  readonly HostConfig?: { readonly Memory?: unknown };
}

const asText = (value: unknown): string | undefined => (typeof value === 'string' ? value : undefined);
const asPositive = (value: unknown): number | undefined =>
  typeof value === 'number' && value > 0 ? value : undefined;
/** Docker writes the year 1 for what has not happened. */
const asTime = (value: unknown): number | undefined => asPositive(Date.parse(asText(value) ?? ''));

/** Parses the JSON in such a file. Undefined if it has none. Throws a `SyntaxError` if that is cut off. */
export function descriptionsIn(lines: readonly string[]): (Description | null)[] | undefined {
  const start = findJsonStart(lines);
  if (start < 0) return undefined;
  // The next prompt may follow.
  const end = lines.findLastIndex((row) => /[\]}]$/.test(row.trimEnd()));
  return [JSON.parse(lines.slice(start, end + 1).join('\n')) as Description | null].flat();
}

/** Reads the states in such a file. Throws a `SyntaxError` if its JSON is cut off. */
export function statesIn(text: string): ContainerStatement[] {
  const lines = text.split('\n');
  const all = descriptionsIn(lines);
  if (!all) return lines.flatMap((row, line) => statementOn(row, line) ?? []);
  const stateLines = lines.flatMap((row, line) => (row.includes('"OOMKilled":') ? line : []));
  return all
    .filter((description) => description?.State?.OOMKilled !== undefined)
    .flatMap((description, index) => stateOf(description ?? {}, lines, stateLines[index] ?? 0) ?? []);
}

/** The fields of `State` are at most this many lines below `OOMKilled`. */
const STATE_LINES = 12;

function stateOf(
  { Id, ID, Name, RestartCount, State = {}, Config, HostConfig }: Description,
  lines: readonly string[],
  stateLine: number,
): ContainerStatement | undefined {
  const name = asText(Name)?.replace(/^\//, '');
  if (!name) return undefined;
  const isRunning = State.Running === true && State.Restarting !== true;
  const restarts = asPositive(RestartCount);
  // The kill of another process in a running container also sets this field.
  const isOomKilled = State.OOMKilled === true && (!isRunning || restarts !== undefined);
  const finishedAt = asTime(State.FinishedAt);
  // A start resets the exit code.
  const hasEnded = finishedAt !== undefined && (!isRunning || isOomKilled);
  const isUnhealthy = isRunning && State.Health?.Status === 'unhealthy';
  return {
    kind: 'state',
    name,
    hasWholeName: true,
    aliases: [asText(Id ?? ID)?.slice(0, 12), asText(Config?.Hostname)].flatMap((alias) => alias ?? []),
    service: asText(Config?.Labels?.['com.docker.compose.service']),
    ...quote(isOomKilled ? 'OOMKilled' : 'ExitCode', lines, stateLine),
    exitCode: hasEnded ? (asPositive(State.ExitCode) ?? 0) : undefined,
    isRestarted: State.Running === true,
    isOomKilled,
    isUnhealthy,
    restarts,
    memoryBytes: asPositive(HostConfig?.Memory),
    startedAt: asTime(State.StartedAt),
    finishedAt,
  };
}

/** Finds a field of `State`. */
function quote(
  field: string,
  lines: readonly string[],
  from: number,
): Pick<ContainerStatement, 'line' | 'text'> {
  const key = `"${field}":`;
  const offset = lines.slice(from, from + STATE_LINES).findIndex((row) => row.includes(key));
  const line = from + Math.max(0, offset);
  const row = lines[line] ?? '';
  return { line, text: /^[^,}]{0,40}/.exec(row.slice(row.indexOf(key)))?.[0] ?? '' };
}
