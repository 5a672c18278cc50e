import * as vscode from 'vscode';
import { type AskParams, requests } from '#protocol';
import type { ServerProcess } from './languageClient.ts';
import { sendOpenTabs } from './openTabs.ts';

/** The prefix of our tool names in `package.json`, because all extensions share one namespace. */
const PREFIX = 'logLens_';

/** Registers the tools in `package.json`, through which assistants in VS Code query the server. */
export function registerAssistantTools(
  server: ServerProcess,
  { extension }: vscode.ExtensionContext,
  { lm }: { readonly lm?: Partial<typeof vscode.lm> } = vscode,
): vscode.Disposable {
  const registerTool = lm?.registerTool;
  // Some editors that are based on VS Code lack this API.
  if (!registerTool) return vscode.Disposable.from();
  const { contributes } = extension.packageJSON as {
    readonly contributes: { readonly languageModelTools: readonly { readonly name: string }[] };
  };
  return vscode.Disposable.from(
    ...contributes.languageModelTools.map(({ name }) =>
      registerTool<object>(name, {
        invoke: async ({ input }, token) => {
          await sendOpenTabs(server);
          const client = await server.client();
          const params: AskParams = { tool: name.slice(PREFIX.length), input };
          const { text } = await client.request(requests.ask, params, token);
          return new vscode.LanguageModelToolResult([new vscode.LanguageModelTextPart(text)]);
        },
      }),
    ),
  );
}
