import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { appendFileSync, cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { after, describe, it } from 'node:test';
import { accuracyOf } from '../scripts/accuracy/accuracyOf.mjs';
import { accuracyFolder } from './support/accuracyFolder.ts';
import { removeFolder } from './support/platform.ts';

const ROOT = resolve(import.meta.dirname, '..');
const FIXTURE = join(import.meta.dirname, 'fixtures/accuracy');
const FOREIGN = join(import.meta.dirname, 'foreign');

/** Returns a modified copy of a fixture. */
function modifiedCopy(change: (folder: string) => void, fixture = FIXTURE): string {
  const folder = mkdtempSync(join(tmpdir(), 'modified-'));
  after(() => removeFolder(folder));
  cpSync(fixture, folder, { recursive: true });
  change(folder);
  return folder;
}

describe('the accuracy script', () => {
  it('runs as a command and exits with its verdict', () => {
    const command = ['--import', 'tsx', 'scripts/accuracy/accuracy.mjs'];
    const { status, stdout, stderr } = spawnSync(process.execPath, [...command, FIXTURE], {
      cwd: ROOT,
      encoding: 'utf8',
    });
    assert.equal(status, 0, stderr);
    assert.match(stdout, /truth that two parsers share *\| 2 of 2 \(100 %\)/);
    const badUsage = spawnSync(process.execPath, [...command, '--fast'], { cwd: ROOT, encoding: 'utf8' });
    assert.deepEqual([badUsage.status, badUsage.stdout], [2, '']);
    assert.match(badUsage.stderr, /FOLDER/);
  });

  it('passes on the fixture, and lists missing files', async () => {
    const { code, out, err } = await accuracyOf([FIXTURE]);
    assert.equal(code, 0, out + err);
    assert.match(out, /truth that two parsers share *\| 2 of 2 \(100 %\) *\| ≥ 97 % of files *\| yes/);
    assert.match(out, /truth of one parser or disputed *\| 1 of 1 \(100 %\)/);
    assert.match(out, /head lines of 1 logs: .*\| 7 of 7 \(100 %\)/);
    assert.match(out, /with a kind *\| 2 of 2 \(100 %\)/);
    assert.match(out, /of 1 logs of other programs claimed *\| 0 /);
    assert.match(out, /- lost\.log: absent/);
  });

  it('fails and lists the pauses that differ from the ground truth', async () => {
    const folder = modifiedCopy((copy) => {
      const truth = join(copy, 'gc/expected-pauses.tsv');
      writeFileSync(truth, readFileSync(truth, 'utf8').replace('0.061195', '0.0613'));
    });
    const { code, out } = await accuracyOf([folder]);
    assert.equal(code, 1);
    assert.match(out, /- unified\.log: 0\.06119\d* s in all for 0\.0613/);
  });

  it('fails if a log of another program is recognised as ours', async () => {
    const folder = modifiedCopy((copy) =>
      cpSync(join(copy, 'zookeeper/zookeeper.log'), join(copy, 'not-ours/other.log')),
    );
    const { code, out } = await accuracyOf([folder]);
    assert.equal(code, 1);
    assert.match(out, /- .*not-ours\/other\.log: taken for a ZooKeeper server log/);
  });

  it('fails for a WARN line that is not in the catalogue', async () => {
    const folder = modifiedCopy((copy) =>
      appendFileSync(
        join(copy, 'zookeeper/zookeeper.log'),
        '2023-10-24T10:32:43,000 [myid:] - WARN  [main:QuorumPeer@1] - words of no release\n',
      ),
    );
    const { code, out } = await accuracyOf([folder]);
    assert.equal(code, 1);
    assert.match(out, /- 1 × QuorumPeer: words of no release/);
  });

  it('reports usage errors', async () => {
    for (const [folders, message] of [
      [[], /FOLDER/],
      [['--fast'], /FOLDER/],
      [[join(FIXTURE, 'nowhere')], /nowhere: no such folder/],
      [[join(FIXTURE, 'gc/../../gc-log')], /nothing to measure/],
    ] as const) {
      const { code, out, err } = await accuracyOf(folders);
      assert.deepEqual([code, out], [2, '']);
      assert.match(err, message);
    }
  });
});

describe('the accuracy script on generated tcpmon data', () => {
  it('checks every damaged and unusual file against NOTES.json', async () => {
    const folder = await accuracyFolder();
    const { code, out, err } = await accuracyOf([folder]);
    assert.equal(code, 0, out + err);
    assert.match(out, /as their notes say.*\| 36 of 36 \(100 %\)/);
    assert.match(out, /steps of retransmissions in 1 exports.*\| 5 of 5 \(100 %\), 0 false/);
    const truthFile = join(folder, 'tcpmon/truth.json');
    writeFileSync(truthFile, readFileSync(truthFile, 'utf8').replace('"by":1', '"by":2'));
    const exportFile = join(folder, 'tcpmon/exports/node-9.txt');
    writeFileSync(
      exportFile,
      readFileSync(exportFile, 'utf8').replace('9007199254740993', '9007199254740992'),
    );
    // The damaged files are unchanged, so they need no second check.
    removeFolder(join(folder, 'tcpmon/edge'));
    const again = await accuracyOf([folder]);
    assert.equal(again.code, 1);
    assert.match(again.out, /not reported: .* \+2/);
    assert.match(again.out, /not so: .* \+1/);
    assert.match(again.out, /BytesAcked = 9007199254740993 for 9007199254740992/);
  });
});

describe('the accuracy script on incidents with injected faults', () => {
  const INCIDENTS = join(import.meta.dirname, 'fixtures/incidents');

  it('passes if the server at fault and the cause are reported', async () => {
    const { code, out, err } = await accuracyOf([INCIDENTS]);
    assert.equal(code, 0, out + err);
    assert.match(out, /losses of service reported .*\| 15 of 15 \(100 %\)/);
    assert.match(out, /without a provoked cause *\| 0 of /);
    assert.match(out, /frozen processes named where service was lost *\| 5 of 5 /);
  });

  it('fails if another server was at fault, or no fault was injected', async () => {
    const folder = modifiedCopy(
      (copy) => {
        const truth = join(copy, 'truth.jsonl');
        const text = readFileSync(truth, 'utf8');
        writeFileSync(
          truth,
          text
            .replace('"SIGTERM","node":2', '"SIGTERM","node":3')
            .replace('"SIGTERM","node":4', '"none","node":4'),
        );
      },
      join(INCIDENTS, 'rolling-restart'),
    );
    const { code, out } = await accuracyOf([folder]);
    assert.equal(code, 1);
    assert.match(out, /reported .*\| 3 of 4 /);
    assert.match(out, /18:24:18\.\d+ 3 ended: reported as .* first 2, ended/);
    assert.match(out, /without a provoked cause *\| 1 of 5 /);
  });
});

describe('logs of other programs', () => {
  it('are not recognised by any format', async () => {
    const { code, out } = await accuracyOf([FOREIGN]);
    assert.equal(code, 0, out);
  });
});
