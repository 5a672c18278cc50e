import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { before, describe, it } from 'node:test';
import { uriOfFile } from '../../server/src/files/fileUris.ts';
import { findReferences } from '../../server/src/search/references.ts';
import { searchTargetOf } from '../../server/src/search/searchTarget.ts';
import type { SessionCatalogue } from '../../server/src/workspace/sessions/sessionCatalogue.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { Workspace } from '../../server/src/workspace/workspace.ts';
import { readSessionId } from '../../server/src/zookeeper/ids.ts';
import { LogFolder } from '../support/logFolder.ts';
import { dataPath } from './dataFolder.ts';

const corpus = dataPath('corpus/ensemble-a');
const NODES = [2, 3, 7, 8, 9];

interface CreatedSession {
  readonly sid: string;
  readonly myid: number;
}

const jsonLines = <Row>(name: string): Row[] =>
  readFileSync(join(corpus, name), 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as Row);

/** Returns a workspace with the logs of some servers, optionally modified by `change`. */
function workspaceOf(nodes: readonly number[], change = (text: string): string => text): Workspace {
  const texts = nodes.map((node): [string, string] => [
    `node${node}/zookeeper.log`,
    change(readFileSync(join(corpus, `node${node}/log/zookeeper.log`), 'utf8')),
  ]);
  const workspace = new Workspace({ unsaved: () => undefined });
  workspace.update({
    folders: [new LogFolder(new Map(texts)).uri()],
    settings: { ...DEFAULT_SETTINGS, zones: [{ pattern: '*', value: 'Asia/Shanghai' }] },
  });
  return workspace;
}

const MAX_ERROR_MS = 200;

/**
 * The logs are from five real servers on one host. A session id holds `System.nanoTime`, in ms, from when its
 * server took its role (the role start). The ground truth records when that shared clock was 0.
 */
describe('sessions of real servers', () => {
  let sessions: readonly CreatedSession[] = [];
  let nanoTimeZero = NaN;
  let workspace: Workspace;
  before(() => {
    sessions = jsonLines<CreatedSession>('sessions.jsonl');
    const truth = jsonLines<{ kind: string; epoch_ms_minus_nano_ms?: number }>('ground-truth.jsonl');
    nanoTimeZero = truth.find(({ kind }) => kind === 'java_nanotime_base')?.epoch_ms_minus_nano_ms ?? NaN;
    workspace = workspaceOf(NODES);
  });

  interface Score {
    right: number;
    wrong: string[];
    unknown: Map<string, number>;
  }

  function scoreOf(catalogue: SessionCatalogue): Score {
    const score: Score = { right: 0, wrong: [], unknown: new Map() };
    for (const { sid } of sessions) {
      const id = BigInt(sid);
      const began = catalogue.roleStartOf(id);
      if (typeof began === 'string') {
        score.unknown.set(began, (score.unknown.get(began) ?? 0) + 1);
        continue;
      }
      const off = Math.abs(began.at - (nanoTimeZero + readSessionId(id).stampMs));
      if (off <= MAX_ERROR_MS && off <= began.plusMinusMs + 1) score.right++;
      else score.wrong.push(`${sid}: off by ${off} ms, ± ${began.plusMinusMs} ms`);
    }
    return score;
  }

  it('have the right creating server and role start', async () => {
    const catalogue = await (await workspace.snapshot()).sessions.all();
    assert.equal(sessions.length, 1317);
    for (const { sid, myid } of sessions)
      assert.equal(catalogue.creatorOf(BigInt(sid))?.node.myid, myid, sid);
    assert.deepEqual(scoreOf(catalogue), { right: 1317, wrong: [], unknown: new Map() });
  });

  it('have the right role start without creation lines, as in ZooKeeper 3.5.5 to 3.5.10', async () => {
    const withoutCreationLines = workspaceOf(NODES, (text) =>
      text.replace(/^.*Committing global session.*\n/gm, ''),
    );
    assert.deepEqual(scoreOf(await (await withoutCreationLines.snapshot()).sessions.all()), {
      right: 1317,
      wrong: [],
      unknown: new Map(),
    });
  });

  it('have an unknown role start, never a wrong one, if no log covers it', async () => {
    const others = workspaceOf([3, 7, 8, 9]);
    const score = scoreOf(await (await others.snapshot()).sessions.all());
    const createdOnServer2 = sessions.filter(({ myid }) => myid === 2).length;
    assert.deepEqual(score, {
      right: sessions.length - createdOnServer2,
      wrong: [],
      unknown: new Map([['unknown: no log of server 2 covers that time', createdOnServer2]]),
    });
    const part = 0.6;
    const ends = workspaceOf(NODES, (text) => text.slice(Math.floor(part * text.length)));
    const partial = scoreOf(await (await ends.snapshot()).sessions.all());
    assert.deepEqual(partial.wrong, []);
    assert.ok(partial.right > 0.5 * (1 - part) * sessions.length, `${partial.right} right`);
    for (const why of partial.unknown.keys())
      assert.match(
        why,
        /^unknown: (?:no log of server \d covers that time|the timestamp matches no role change in the logs of server \d)/,
      );
  });

  it('are not expired by a leader that was frozen and deposed', async () => {
    const catalogue = await (await workspace.snapshot()).sessions.all();
    const { all } = await catalogue.ids();
    const resumedAt = Date.parse('2026-11-23T08:15:12+08:00');
    const expiries = [...all].flatMap((id) => catalogue.life(id).filter(({ kind }) => kind === 'expired'));
    const isByFrozenLeader = ({ member, at }: (typeof expiries)[number]): boolean =>
      member?.node.myid === 7 && at >= resumedAt && at < resumedAt + 1_000;
    assert.equal(expiries.filter(isByFrozenLeader).length, 44);
    assert.ok(expiries.filter(isByFrozenLeader).every(({ doubt }) => doubt?.isCertain));
    assert.ok(expiries.length > 200);
    assert.ok(expiries.every((step) => isByFrozenLeader(step) || !step.doubt?.isCertain));
  });

  it("have the same uncommitted expiries if another server's clock is 47.5 s ahead", async () => {
    const ahead = (text: string): string =>
      text.replace(/^2026-11-23 (\d\d:\d\d:\d\d),(\d{3})/gm, (_, time: string, ms: string) => {
        const shown = new Date(Date.parse(`2026-11-23T${time}.${ms}Z`) + 47_500).toISOString();
        return shown.slice(0, 23).replace('T', ' ').replace('.', ',');
      });
    const off = workspaceOf(NODES, (text) => (text.includes('[myid=8](plain=') ? ahead(text) : text));
    const catalogue = await (await off.snapshot()).sessions.all();
    const { all } = await catalogue.ids();
    const certain = [...all].flatMap((id) => catalogue.life(id).filter(({ doubt }) => doubt?.isCertain));
    assert.equal(certain.length, 44);
    assert.ok(certain.every(({ member }) => member?.node.myid === 7));
  });

  it('have equally many mentions in the catalogue, the references and a plain search', async () => {
    const catalogue = await (await workspace.snapshot()).sessions.all();
    const { logs } = await workspace.snapshot();
    const texts = logs.map((log) => readFileSync(log.path ?? '', 'utf8').split('\n'));
    for (let index = 0; index < sessions.length; index += 97) {
      const id = BigInt(sessions[index]?.sid ?? '');
      const target = searchTargetOf({ kind: 'session', id, start: 0, end: 0 });
      assert.ok(target);
      const references = await findReferences(logs, target);
      const countsByLog = texts.map((lines) => lines.filter((line) => hasHex(line, id.toString(16))).length);
      assert.deepEqual(
        logs.map(
          ({ uri }) =>
            new Set(
              references.filter((location) => location.uri === uri).map(({ range }) => range.start.line),
            ).size,
        ),
        countsByLog,
      );
      assert.equal(
        catalogue.mentionsOf(id)?.lines,
        countsByLog.reduce((sum, count) => sum + count, 0),
      );
    }
  });

  it('are the same in a folder with all collected files, including an archive', async () => {
    const collected = new Workspace({ unsaved: () => undefined });
    collected.update({
      folders: [uriOfFile(corpus)],
      settings: { ...DEFAULT_SETTINGS, zones: [{ pattern: '*', value: 'Asia/Shanghai' }] },
    });
    const { right, wrong } = scoreOf(await (await collected.snapshot()).sessions.all());
    assert.deepEqual([right, wrong], [1317, []]);
  });
});

/** Whether a line has `0x` and these hex digits, with no further digit after them. */
const hasHex = (line: string, hex: string): boolean => new RegExp(`0x${hex}(?![0-9a-f])`).test(line);
