import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { correlateLogs } from '../../server/src/correlation/correlateLogs.ts';
import { isLog } from '../../server/src/files/logFile.ts';
import { openLogText } from '../../server/src/files/recogniseLog.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { zookeeperLine } from '../support/lines.ts';
import { type Client, connectClient } from '../support/lspClient.ts';
import { scopeOf } from '../support/workspace.ts';
import { damagedLogs } from './damagedLogs.ts';
import { type Property, property } from './property.ts';

const START = Date.UTC(2023, 9, 24, 10, 32);
const timeOf = (ms: number): string => new Date(START + ms).toISOString().slice(11, 23).replace('.', ',');

/**
 * Generates the records of a log in line order. Each is a pair: its time in ms after {@link START}, and its
 * number of continuation lines.
 */
const moments = fc.array(fc.tuple(fc.nat(40_000), fc.nat(2)), { minLength: 1, maxLength: 25 });

const textOf = (records: readonly (readonly [ms: number, more: number])[]): string =>
  records
    .map(
      ([ms, more]) =>
        zookeeperLine(timeOf(ms), 'Read timed out', 'WARN') + '\tat a.b(C.java:1)\n'.repeat(more),
    )
    .join('');

const WINDOW_MS = 5_000;

/** The requests that an editor sends for a position in an open document. */
const REQUESTS = [
  'hover',
  'definition',
  'references',
  'documentHighlight',
  'documentSymbol',
  'foldingRange',
  'codeLens',
];

let client: Promise<Client> | undefined;
process.once('exit', () => void client?.then((connectedClient) => connectedClient.dispose()));

export const answerProperties: readonly Property[] = [
  property(
    'a correlation matches a naive search',
    fc.tuple(moments, moments, fc.nat()),
    async ([own, other, position]) => {
      const settings = { ...DEFAULT_SETTINGS, zones: [{ pattern: '*', value: 'UTC' }] };
      const found = await Promise.all(
        [own, other].map((records, index) => openLogText(`untitled:${index}`, 1, textOf(records))),
      );
      const logs = found.filter(isLog);
      const [log] = logs;
      assert.ok(log && logs.length === 2);
      const at = position % own.length;
      const line = own.slice(0, at).reduce((sum, [, more]) => sum + 1 + more, 0);
      const options = { windowMs: WINDOW_MS, maxPerLog: 100 };
      const answer = await correlateLogs({ log, line }, scopeOf(logs, settings), options);
      const pivot = own[at]![0];
      assert.equal(answer.pivot.instant, START + pivot);
      const distances = other.map(([ms]) => ms - pivot);
      const [hits] = answer.logs;
      assert.ok(hits);
      assert.equal(Math.abs(hits.nearest?.deltaMs ?? NaN), Math.min(...distances.map(Math.abs)));
      assert.deepEqual(
        hits.hits.map(({ deltaMs }) => deltaMs),
        distances.filter((ms) => Math.abs(ms) <= WINDOW_MS).sort((a, b) => a - b),
      );
    },
    60,
  ),
  property(
    'the language server answers at any position in any log',
    fc.tuple(
      damagedLogs,
      fc.constantFrom(...REQUESTS),
      fc.integer({ min: -1, max: 20 }),
      fc.integer({ min: -1, max: 300 }),
    ),
    async ([text, request, line, character]) => {
      const { connection, messages, ...editor } = await (client ??= connectClient());
      const uri = 'untitled:Untitled-1';
      await editor.open(uri, text);
      const params = {
        textDocument: { uri },
        position: { line, character },
        context: { includeDeclaration: true },
      };
      await connection.sendRequest(`textDocument/${request}`, params);
      await editor.close(uri);
      assert.deepEqual(messages.splice(0), []);
    },
    60,
  ),
];
