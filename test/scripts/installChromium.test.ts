import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { findOrInstallChromium, type Machine } from '../../scripts/editor/installChromium.mjs';

const BROWSER = '/cache/chrome';
const DOWNLOAD = 'node cli.js install --no-shell chromium';

/** Mocks a machine that has apt-get and these programs. Commands that match `failing` fail. */
function machineWith(programs: readonly string[], failing?: RegExp): Machine & { commands: string[] } {
  const present = new Set(['apt-get', ...programs]);
  const commands: string[] = [];
  return {
    commands,
    isRoot: false,
    playwright: { script: 'cli.js', browser: BROWSER },
    find: (program) => (present.has(program) ? program : undefined),
    report: () => undefined,
    run: (program, args) => {
      const command = [program === process.execPath ? 'node' : program, ...args].join(' ');
      commands.push(command);
      if (failing?.test(command)) return Promise.reject(new Error('its reason'));
      if (command === DOWNLOAD) present.add(BROWSER);
      if (command.startsWith('apt-get install')) present.add('chromium-headless-shell');
      return Promise.resolve('');
    },
  };
}

describe('the browser for the tests', () => {
  it('is an installed one, preferably the headless shell', async () => {
    const machine = machineWith([BROWSER, 'chromium', 'chromium-headless-shell']);
    assert.equal(await findOrInstallChromium(machine), 'chromium-headless-shell');
    assert.deepEqual(machine.commands, []);
  });

  it('is downloaded once by Playwright, without root', async () => {
    const machine = machineWith([]);
    assert.equal(await findOrInstallChromium(machine), BROWSER);
    assert.equal(await findOrInstallChromium(machine), BROWSER);
    assert.deepEqual(
      machine.commands.filter((command) => !command.endsWith('--version')),
      [DOWNLOAD],
    );
  });

  it('comes from apt-get as root, or from Playwright if that fails', async () => {
    assert.equal(
      await findOrInstallChromium({ ...machineWith([]), isRoot: true }),
      'chromium-headless-shell',
    );
    assert.equal(await findOrInstallChromium({ ...machineWith([], /^apt-get/), isRoot: true }), BROWSER);
  });

  it('comes from apt-get while another stage updates the package lists', async () => {
    const machine = machineWith([]);
    const errors = [new Error('E: Could not get lock /var/lib/apt/lists/lock.')];
    const run: Machine['run'] = (...args) => {
      const error = errors.pop();
      return error ? Promise.reject(error) : machine.run(...args);
    };
    assert.equal(await findOrInstallChromium({ ...machine, run, isRoot: true }), 'chromium-headless-shell');
  });

  it('is asked for if the download fails', async () => {
    await assert.rejects(findOrInstallChromium(machineWith([], /^node/)), /install one .*\(its reason\)$/);
  });

  it('is reported if its download lacks libraries', async () => {
    await assert.rejects(findOrInstallChromium(machineWith([], /--version/)), /its reason.*install-deps/);
  });

  it('is never another than CHROMIUM names', async () => {
    const machine = machineWith(['chromium', 'edge']);
    assert.equal(await findOrInstallChromium({ ...machine, named: 'edge' }), 'edge');
    await assert.rejects(findOrInstallChromium({ ...machine, named: 'egde' }), /CHROMIUM names egde/);
    assert.deepEqual(machine.commands, []);
  });
});
