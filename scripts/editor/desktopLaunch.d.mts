export function testArguments(
  paths: { workspace: string; extension: string; tests: string; profile: string },
  platform: NodeJS.Platform,
): { extensionDevelopmentPath: string; extensionTestsPath: string; launchArgs: string[] };
export function spawnArguments(
  file: string,
  args: string[],
): { command: string; args: string[]; shell: boolean };
export function editorCommands(platform: NodeJS.Platform, home: string): string[];
export function startProfile(
  platform: NodeJS.Platform,
  folders: { home: string; cacheFolder: string; folders: string[] },
): string;
export function shortTemporaryFolder(platform: NodeJS.Platform, usual: string): string;
export function downloadedExecutable(file: string): string;
