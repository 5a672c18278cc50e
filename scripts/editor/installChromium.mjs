import { setTimeout } from 'node:timers/promises';
import { SetupError } from './programs.mjs';

/** The headless shell starts and draws faster than the full browser. */
const SHELL = 'chromium-headless-shell';
const COMMON_NAMES = [
  SHELL,
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
  'chrome',
];

/**
 * Finds a Chromium to drive. Without one, it tries apt-get as root, and then Playwright's download.
 * @param {import('./installChromium.d.mts').Machine} machine
 * @returns {Promise<string>} its executable
 */
export async function findOrInstallChromium(machine) {
  const found = await findChromium(machine);
  if (found) return found;
  const canUseApt = machine.isRoot && machine.find('apt-get');
  const failures = [];
  for (const install of canUseApt ? [installWithApt, download] : [download]) {
    await install(machine).catch((error) => failures.push(`(${error.message})`));
    const installed = await findChromium(machine);
    if (installed) return installed;
  }
  const advice =
    `No Chromium or Chrome found: install one (Debian: apt-get install ${SHELL}), ` +
    'or name it in the environment variable CHROMIUM.';
  throw new SetupError([advice, ...failures].join(' '));
}

async function findChromium({ named, find, run, playwright }) {
  const installed = (named ? [named] : COMMON_NAMES).map(find).find(Boolean);
  if (installed) return installed;
  if (named) throw new SetupError(`CHROMIUM names ${named}, which is not an executable file.`);
  const downloaded = find(playwright.browser);
  if (!downloaded) return undefined;
  // Unlike a package, the download does not bring the libraries that it needs.
  await run(downloaded, ['--version']).catch((error) => {
    throw new SetupError(
      `Playwright's Chromium does not start (${error.message}). ` +
        'Install its libraries: npx playwright-core install-deps chromium',
    );
  });
  return downloaded;
}

async function installWithApt({ run, report }) {
  report('Chromium: installing with apt-get, once …');
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  const aptGet = (...args) => run('apt-get', [...args, '-o', 'DPkg::Lock::Timeout=300'], { env });
  // Another test stage may be installing too, and `update` ignores that timeout.
  const update = (retries) =>
    aptGet('update').catch(async (error) => {
      if (retries === 0 || !error.message.includes('lists/lock')) throw error;
      await setTimeout(1_000);
      return update(retries - 1);
    });
  await update(120);
  // A bare machine has no fonts, so every label would be drawn as empty boxes.
  await aptGet('install', '-y', '--no-install-recommends', SHELL, 'fonts-dejavu-core');
}

async function download({ run, report, playwright }) {
  report('Chromium: downloading with Playwright, once …');
  // Playwright's API gives the path of the full browser only.
  await run(process.execPath, [playwright.script, 'install', '--no-shell', 'chromium']);
}
