import { t } from '#translate';
import * as vscode from 'vscode';
import type { ServerProcess } from '../../connection/languageClient.ts';
import { visibleText } from '#protocol';
import { SHOW_PAGE } from '../../commands/ids.ts';
import { fileOf } from '../../correlation/correlations.ts';
import { type CauseMark, causeMarksOf, underlineRange } from './marks.ts';
import type { IncidentsView } from './view.ts';

const SETTING = 'logLens.diagnostics.enabled';

const SEVERITIES = {
  error: vscode.DiagnosticSeverity.Error,
  warning: vscode.DiagnosticSeverity.Warning,
  information: vscode.DiagnosticSeverity.Information,
};

/** Shows the causes of the Incidents view in the Problems panel. */
export function causeDiagnostics(view: IncidentsView, server: ServerProcess): vscode.Disposable {
  const collection = vscode.languages.createDiagnosticCollection('logLens');
  const update = (): void => {
    const isOn = vscode.workspace.getConfiguration().get<boolean>(SETTING) !== false;
    const marks = isOn && view.answer ? causeMarksOf(view.answer) : [];
    collection.clear();
    collection.set(marks.map((mark) => [fileOf(mark.at.uri), [diagnosticOf(mark)]]));
  };
  return vscode.Disposable.from(
    collection,
    view.onDidAnswer(update),
    server.onDidChangeLogs(({ replaced }) => replaced && collection.delete(vscode.Uri.parse(replaced))),
    // The range to underline depends on the text of the line, which is known only once the document is open.
    vscode.workspace.onDidOpenTextDocument(({ uri }) => collection.has(uri) && update()),
    vscode.workspace.onDidChangeConfiguration((change) => change.affectsConfiguration(SETTING) && update()),
  );
}

function diagnosticOf({ at, id, severity, title, page, occurrences, related }: CauseMark): vscode.Diagnostic {
  const file = fileOf(at.uri).toString();
  const document = vscode.workspace.textDocuments.find(({ uri }) => uri.toString() === file);
  const [start, end] =
    document && at.line < document.lineCount ? underlineRange(at, document.lineAt(at.line).text) : [0, 0];
  const heading = occurrences > 1 ? t('{0} ({1} times)', title, occurrences) : title;
  const diagnostic = new vscode.Diagnostic(
    new vscode.Range(at.line, start, at.line, end),
    visibleText(heading),
    SEVERITIES[severity],
  );
  diagnostic.source = 'Log Lens';
  // The id links to the page with the details and the steps.
  const query = encodeURIComponent(JSON.stringify([page]));
  diagnostic.code = { value: id, target: vscode.Uri.from({ scheme: 'command', path: SHOW_PAGE, query }) };
  diagnostic.relatedInformation = related.map(
    (line) =>
      new vscode.DiagnosticRelatedInformation(
        new vscode.Location(fileOf(line.uri), new vscode.Position(line.line, 0)),
        // The panel shows only the name of the file, which is the same on all servers.
        visibleText(
          [line.myid === undefined ? line.node : t('server {0}', line.myid), line.title ?? line.text]
            .filter(Boolean)
            .join(' · '),
        ),
      ),
  );
  return diagnostic;
}
