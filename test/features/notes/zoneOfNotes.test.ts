import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { isLog } from '../../../server/src/files/logFile.ts';
import { gcLog, zookeeperLine } from '../../support/lines.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { createWorkspace } from '../../support/workspace.ts';

describe('notes outside their excerpts', () => {
  it('show times in the time zone of most server logs', async () => {
    const line = zookeeperLine('10:32:31,666', 'LOOKING');
    const folder = new LogFolder({
      'zk-1/zookeeper.log': line,
      'zk-1/gc.log': gcLog('2023-10-24T10:32:31.666+0800'),
      'zk-2/gc.log': gcLog('2023-10-24T02:32:31.666+0000'),
      'notes.md': `\`\`\`\n${line}\`\`\`\n\n\`\`\`\ns=0x400021d7c6d0000\n\`\`\`\n`,
    });
    const snapshot = await createWorkspace(folder, { zones: [] }).snapshot(folder.uri('notes.md'));
    const notes = snapshot.find(folder.uri('notes.md'));
    assert.ok(notes && isLog(notes));
    assert.equal((await snapshot.datedExcerpt(notes, []))?.clock.zone.name, '+08:00');
  });
});
