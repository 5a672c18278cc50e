import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { reportViewer } from '../../client/src/commands/reportViewer.ts';

describe('a saved report', () => {
  const windows = { platform: 'win32', isRemote: false };

  it('opens in the browser', () => {
    assert.equal(reportViewer('/c:/logs (1)/incidents.html', windows), 'browser');
    assert.equal(reportViewer('/故障/incidents.html', { platform: 'darwin', isRemote: false }), 'browser');
  });

  it('is shown in its folder on Windows if its path is not ASCII', () => {
    for (const path of ['/c:/故障/incidents.html', '/c:/logs/Störung.html'])
      assert.equal(reportViewer(path, windows), 'file manager');
  });

  it('opens in the editor if it is Markdown or remote', () => {
    assert.equal(reportViewer('/c:/故障/incidents.MD', windows), 'editor');
    assert.equal(reportViewer('/c:/故障/incidents.html', { ...windows, isRemote: true }), 'editor');
  });
});
