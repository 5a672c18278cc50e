import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { adviceFor, environment } from '../support/advice.ts';
import { diagnose, serverLog, starts } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { dropsOut, logsWith, syslog } from '../support/recurringDropouts.ts';
import { runCli } from '../support/terminal.ts';

const TIMES = [410, 1_130, 1_420, 2_610, 3_050];
const dropouts = logsWith(TIMES.map(dropsOut), 3_600);

describe('advice follows the findings', () => {
  it('starts with the message that came before the occurrences, and records nothing', async () => {
    const logins = Array.from(
      { length: 170 },
      (_, index) => [index * 21, 'sshd[1]: session opened'] as const,
    );
    const jobs = TIMES.map((seconds) => [seconds - 2, 'backup[9]: freezing volume'] as const);
    const { recurrences } = await diagnose({ ...dropouts, 'zk-1/messages': syslog([...logins, ...jobs]) });
    const fix = recurrences[0]?.cause.fix ?? '';
    assert.match(fix, /^“backup.* freezing volume” came shortly before/);
    assert.doesNotMatch(fix, /record the quorum traffic/);
  });

  it('uses the version that the notes show, but not one that they only mention', async () => {
    const adviceWith = (notes: string): Promise<string> =>
      adviceFor('unknown/lost-connection', { ...dropouts, 'notes.md': `# Dropouts\n\n${notes}\n` });
    assert.doesNotMatch(await adviceWith('```\nzookeeper-3.5.8-2.el8.noarch\n```'), /jvm\.pause\.monitor/);
    assert.match(await adviceWith('We could try ZooKeeper 3.8.4.'), /exists from ZooKeeper 3\.5\.10/);
  });

  it('asks for existing logs, and no recording, after a short paste', async () => {
    const { out } = await runCli(['incidents', '-'], {
      cwd: new LogFolder().path,
      input: serverLog(1, dropsOut(60)),
    });
    assert.match(out, /Add the /);
    assert.doesNotMatch(out, /tcpdump|jvm\.pause\.monitor/);
  });

  it('advises endless bind retries only where a retry looks the name up again', async () => {
    const adviceOn = (version: string): Promise<string> =>
      adviceFor('dns/own-name-unresolved', {
        'zookeeper.log': serverLog(
          1,
          starts('10:00:00'),
          environment('10:00:01', `zookeeper.version=${version}`),
          ...['02', '03', '04'].map(
            (second) =>
              `10:00:${second} ERROR QuorumCnxManager$Listener: Exception while listening\njava.net.SocketException: Unresolved address`,
          ),
        ),
      });
    assert.doesNotMatch(await adviceOn('3.6.2'), /electionPortBindRetry/);
    assert.match(await adviceOn('3.6.3'), /electionPortBindRetry=0/);
  });
});
