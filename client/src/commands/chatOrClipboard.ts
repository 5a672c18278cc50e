// Hands a prompt to the user. Nothing here sends it.

/** What is needed of the editor. */
export interface ChatHost {
  /** Names the product: `vscode-insiders`. */
  readonly uriScheme: string;
  readonly isChatDisabled: boolean;
  /** Whether the active editor has the prompt. The chat attaches that editor's file, and a log is not masked. */
  isPromptActive(): boolean;
  runCommand(command: string, argument: object): PromiseLike<unknown>;
  /** Returns the text of each chat input that extensions can see. */
  chatInputs(): string[];
  copy(text: string): PromiseLike<void>;
}

/** Other editors replace VS Code's chat, and may send the text at once. */
const WITH_VS_CODE_CHAT = /^(?:vscode|code-oss|vscodium)(?:-insiders)?$/;

/** The chat takes `#name` for a tool to call, also in a quoted line. It reads `@` and `/` only at the start. */
const TOOL_REFERENCE = /(?<=\s)#(?=[a-z_])/gi;

const ARRIVAL_CHECKS = 10;
const ARRIVAL_CHECK_MS = 50;

export const withoutToolReferences = (prompt: string): string => prompt.replace(TOOL_REFERENCE, '\\#');

export const mayHaveChat = ({ isChatDisabled, uriScheme }: ChatHost): boolean =>
  !isChatDisabled && WITH_VS_CODE_CHAT.test(uriScheme);

/** Puts a prompt into the chat's input. Copies it if a log would be attached, or it is not seen to arrive. */
export async function toChatOrClipboard(prompt: string, host: ChatHost): Promise<'chat' | 'clipboard'> {
  const text = withoutToolReferences(prompt);
  if (mayHaveChat(host) && host.isPromptActive() && (await fillChat(text, host))) return 'chat';
  await host.copy(text);
  return 'clipboard';
}

async function fillChat(query: string, host: ChatHost): Promise<boolean> {
  try {
    // A partial query is not sent. The text quotes logs, and in Ask mode it cannot edit files or run commands.
    await host.runCommand('workbench.action.chat.open', { query, isPartialQuery: true, mode: 'ask' });
  } catch {
    return false;
  }
  // The command succeeds without a chat too.
  for (let check = 0; check < ARRIVAL_CHECKS; check++) {
    if (host.chatInputs().some((input) => linesOf(input) === linesOf(query))) return true;
    await new Promise((resolve) => setTimeout(resolve, ARRIVAL_CHECK_MS));
  }
  return false;
}

const linesOf = (text: string): string => text.replaceAll('\r\n', '\n');
