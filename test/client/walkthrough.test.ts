import assert from 'node:assert/strict';
import fs from 'node:fs';
import { describe, it } from 'node:test';

interface Step {
  readonly id: string;
  readonly description: string;
  readonly media: { readonly markdown: string };
  readonly completionEvents?: readonly string[];
}

const root = new URL('../../', import.meta.url);
const { activationEvents, contributes } = JSON.parse(
  fs.readFileSync(new URL('package.json', root), 'utf8'),
) as {
  activationEvents: string[];
  contributes: {
    commands: { command: string }[];
    views: Record<string, { id: string }[]>;
    walkthroughs: { steps: Step[] }[];
  };
};

/** The completion events that VS Code knows. It ignores others, so the step would never be completed. */
const EVENTS = /^(?:onCommand|onView|onContext|onLink|onSettingChanged|extensionInstalled|stepSelected)\b/;

describe('the walkthrough', () => {
  const steps = contributes.walkthroughs.flatMap((walkthrough) => walkthrough.steps);
  const ownCommands = new Set([
    ...contributes.commands.map(({ command }) => command),
    ...activationEvents.flatMap((event) => /^onCommand:(.+)/.exec(event)?.[1] ?? []),
    ...Object.values(contributes.views).flatMap((views) => views.map(({ id }) => `${id}.focus`)),
  ]);

  for (const { id, description, media, completionEvents = [] } of steps) {
    it(`has a step "${id}" that can be completed, with existing commands and a page`, () => {
      assert.ok(completionEvents.length > 0);
      for (const event of completionEvents) assert.match(event, EVENTS);
      for (const [, command = ''] of description.matchAll(/\(command:([\w.]+)/g))
        assert.ok(!command.startsWith('logLens.') || ownCommands.has(command), command);
      assert.ok(fs.existsSync(new URL(media.markdown, root)));
      // VS Code looks for the translated page under this name.
      assert.ok(fs.existsSync(new URL(media.markdown.replace(/\.md$/, '.nls.zh-cn.md'), root)));
    });
  }
});
