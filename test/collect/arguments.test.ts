import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { parseCollectArguments } from '../../server/src/terminal/collectArguments.ts';

describe('the arguments of collect', () => {
  it('take several namespaces in either form', () => {
    for (const line of ['--namespace a b', '-n a --namespace=b']) {
      const args = parseCollectArguments([...line.split(' '), '--output', 'out']);
      assert.deepEqual(typeof args === 'object' && [args.namespaces, args.hosts], [['a', 'b'], []]);
    }
  });

  it('take users, aliases and addresses', () => {
    const hosts = ['ops@zk1', 'ops@example.test@zk2', 'zk_3', '192.0.2.1', '2001:db8::1'];
    const args = parseCollectArguments([...hosts, '--output', 'out']);
    assert.deepEqual(typeof args === 'object' && args.hosts, hosts);
  });

  it('take a date, and reach back to its start', () => {
    const yesterday = new Date(Date.now() - 86_400_000).toISOString().slice(0, 10);
    const args = parseCollectArguments(['zk1', '--since', yesterday, '--output', 'out']);
    assert.match(typeof args === 'object' ? args.since : '', /^[23]d$/);
  });

  const REFUSED: readonly (readonly [string[], RegExp])[] = [
    ...['-v', 'ops@-v', 'a;b', 'a b', '$(a)', '../a', 'a\n', 'zk1:22', ''].map((host): [string[], RegExp] => [
      ['--', host],
      /is not \[USER@\]HOST/,
    ]),
    [[], /name hosts or a --namespace/],
    [['a@zk1', 'b@zk1'], /only once/],
    [['--namespace=../a'], /not the name of a namespace/],
    [['--namespace=-A'], /not the name of a namespace/],
    [['zk1', '--namespace', 'a'], /two runs/],
    [['--namespace', 'a', '--data'], /--data works only with hosts/],
    [['zk1', '--context', 'a'], /--context works only with --namespace/],
    [['zk1', '--since', '2'], /expected a duration/],
    [['zk1', '--since', '2999-01-01'], /a past date/],
    [['zk1', '--add', '/a\n/b'], /control characters/],
    [['zk1', '--json'], /Unknown option '--json'/],
    [['--script'], /no other arguments/],
  ];
  for (const [args, message] of REFUSED)
    it(`refuse ${JSON.stringify(args)}`, () =>
      assert.throws(() => parseCollectArguments(['--output', 'out', ...args]), message));
});
