import { parseArgs } from 'node:util';
import { archiveNameOf, type HostOptions } from '../collect/ssh.ts';
import { isCollectRange, isKubernetesName, isSshTarget } from '../protocol/collect.ts';
import { DAY_MS } from '../protocol/units.ts';
import { parseArguments, UsageError } from './arguments.ts';

/** What to collect. Either `hosts` or `namespaces` is empty. */
export interface CollectArguments extends HostOptions {
  readonly hosts: readonly string[];
  readonly namespaces: readonly string[];
  readonly folder: string;
  readonly since: string;
  readonly context: string | undefined;
  readonly selector: string | undefined;
}

const SYNTAX = {
  allowPositionals: true,
  tokens: true,
  options: {
    output: { type: 'string' },
    since: { type: 'string' },
    sudo: { type: 'boolean' },
    add: { type: 'string', multiple: true },
    data: { type: 'boolean' },
    namespace: { type: 'string', multiple: true, short: 'n' },
    context: { type: 'string' },
    selector: { type: 'string', short: 'l' },
    script: { type: 'boolean' },
    language: { type: 'string' },
    help: { type: 'boolean', short: 'h' },
  },
} as const;

function refuse(problem: string): never {
  throw new UsageError(`collect: ${problem}`);
}

function parseOptions(argv: readonly string[]): ReturnType<typeof parseArgs<typeof SYNTAX>> {
  try {
    return parseArgs({ ...SYNTAX, args: [...argv] });
  } catch (error) {
    return refuse(`${(error as Error).message.split(/\.\s/)[0]} (see --help)`);
  }
}

/** Converts a date to the days that reach back to its start in any time zone. Any other range stays. */
function asDuration(range: string): string {
  if (!/^\d{4}-\d\d-\d\d$/.test(range)) return range;
  return `${Math.ceil((Date.now() - Date.parse(`${range}T00:00+14:00`)) / DAY_MS)}d`;
}

/** Parses the arguments of `collect`. Unlike the commands that only read, it ignores no option. */
export function parseCollectArguments(argv: readonly string[]): CollectArguments | 'script' | 'help' {
  const { values, positionals, tokens } = parseOptions(argv);
  const { output: folder, since: range = '2d', context, selector, add = [], language } = values;
  if (language !== undefined) parseArguments([`--language=${language}`]);
  if (values.help) return 'help';
  if (values.script)
    return tokens.length === (language === undefined ? 1 : 2)
      ? 'script'
      : refuse('--script takes no other arguments. Pass --since, --add and --data to the script');

  const namespaces = values.namespace ? [...new Set([...values.namespace, ...positionals])] : [];
  const hosts = values.namespace ? [] : [...new Set(positionals)];
  const first = tokens.find((token) => token.kind !== 'option' || token.name === 'namespace');
  if (hosts.length + namespaces.length === 0)
    refuse('name hosts or a --namespace, as in: log-lens collect zk1 zk2 zk3 --sudo --output incident');
  if (values.namespace && first?.kind !== 'option')
    refuse('collect hosts and namespaces in two runs, which can have the same --output');
  for (const option of values.namespace ? ['sudo', 'add', 'data'] : ['context', 'selector'])
    if (option in values) refuse(`--${option} works only with ${values.namespace ? 'hosts' : '--namespace'}`);
  for (const name of namespaces)
    if (!isKubernetesName(name)) refuse(`${name} is not the name of a namespace`);
  for (const host of hosts)
    if (!isSshTarget(host) || /^[^:]+:\d+$/.test(host))
      refuse(`${host} is not [USER@]HOST. Set ports and jump hosts in ~/.ssh/config`);
  if (new Set(hosts.map(archiveNameOf)).size < hosts.length) refuse('name each host only once');
  if (add.some((path) => !/^\P{Cc}+$/u.test(path))) refuse('--add takes a path without control characters');
  if (context === '') refuse('--context needs a name');
  const since = asDuration(range);
  if (!isCollectRange(since))
    refuse(`--since ${range}: expected a duration such as 2d, 6h or 30m, or a past date such as 2024-03-01`);
  if (!folder) refuse('name the folder to write with --output DIR');
  const hostOptions = { usesSudo: values.sudo ?? false, includesData: values.data ?? false, addedPaths: add };
  return { hosts, namespaces, folder, since, context, selector, ...hostOptions };
}
