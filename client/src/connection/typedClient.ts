import {
  type CancellationToken,
  ExecuteCommandRequest,
  type LanguageClient,
  RequestType,
} from 'vscode-languageclient/node';
import type { Command, Request } from '#protocol';

/** The connection to a running server. It sends only what `protocol/requests.ts` declares. */
export interface Client extends Pick<LanguageClient, 'onProgress' | 'sendNotification'> {
  request<Params, Result>(
    method: Request<Params, Result>,
    params: NoInfer<Params>,
    token?: CancellationToken,
  ): Promise<Result>;
  execute<Params, Result>(
    command: Command<Params, Result>,
    params: NoInfer<Params>,
    token?: CancellationToken,
  ): Promise<Result>;
}

export const typedClient = (client: LanguageClient): Client => ({
  onProgress: client.onProgress.bind(client),
  sendNotification: client.sendNotification.bind(client),
  request: <Params, Result>(method: Request<Params, Result>, params: Params, token?: CancellationToken) =>
    client.sendRequest(new RequestType<unknown, Result, void>(method), params, token),
  execute: (command, params, token) =>
    client.sendRequest(ExecuteCommandRequest.type, { command, arguments: [params] }, token),
});
