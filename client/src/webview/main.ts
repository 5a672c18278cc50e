import { config } from '@vscode/l10n';
import { t } from '#translate';
import { type Chart, type ChartedMessage, visibleText } from '#protocol';
import { chartName } from './chartTexts.ts';
import { listenToInput } from './input.ts';
import type { TimelineTarget, ToExtension, ToPage } from './messages.ts';
import { decodeTimeline, type TimelineModel } from './model.ts';
import { showPointerTooltip } from './mouse.ts';
import { elementById } from './elements.ts';
import { type SavedState, TimelinePage } from './page.ts';

/** What VS Code keeps over a reload. The extension reads the messages that have lanes. */
type KeptState = SavedState & { readonly messages?: readonly ChartedMessage[] };

interface WebviewApi {
  postMessage(message: ToExtension): void;
  getState(): KeptState | undefined;
  setState(state: KeptState): void;
}
declare function acquireVsCodeApi(): WebviewApi;

const vscodeApi = acquireVsCodeApi();
const keep = (changes: KeptState): void => vscodeApi.setState({ ...vscodeApi.getState(), ...changes });
let page: TimelinePage | undefined;
/** The target to show once the timeline has loaded. */
let pendingTarget: TimelineTarget | undefined;

window.addEventListener('message', ({ data }: MessageEvent<ToPage>) => {
  switch (data.type) {
    case 'texts':
      config({ contents: data.texts });
      return;
    case 'charts':
      page?.showCharts(data.charts);
      listMessages(data.charts);
      keep({ messages: data.messages });
      return;
    case 'behind':
      elementById('renew').textContent = data.text;
      elementById('renew').hidden = data.text === '';
      return;
    case 'notes':
      page?.showNotes(data.notes);
      return;
    case 'timeline': {
      for (const id of ['buttons', 'overview', 'stage', 'legend'])
        elementById(id).classList.toggle('empty', !data.timeline);
      if (!data.timeline) {
        page = undefined;
        document.querySelector('tbody')?.replaceChildren();
        for (const id of ['range', 'messages', 'keys']) elementById(id).hidden = true;
        elementById('span').textContent = '';
        elementById('announcement').textContent = t(
          'No ZooKeeper server log was found. Open a folder or an archive of logs to see the timeline.',
        );
        return;
      }
      const model = decodeTimeline(data.timeline);
      const saved = page?.state ?? vscodeApi.getState() ?? {};
      if (page && saved.ensemble === model.ensembles?.shown) page.update(model);
      else
        page = new TimelinePage(
          model,
          saved.ensemble === model.ensembles?.shown ? saved : {},
          (message) => vscodeApi.postMessage(message),
          keep,
        );
      elementById('span').textContent = t(
        '{0} {1} to {2} · {3}',
        page.timeFormatter.day(model.from),
        page.timeFormatter.time(model.from),
        page.timeFormatter.end(model),
        page.timeFormatter.offset(model.from),
      );
      if (model.provisional) elementById('announcement').classList.add('reserved');
      page.refresh();
      page.announceIncident();
      listEnsembles(model);
      showPendingTarget();
      return;
    }
    case 'line':
      if (page && page.serverInstantAtCursor()?.instant === data.serverInstant.instant)
        showPointerTooltip(page, data.line);
      return;
    case 'cursor':
      if (!page) return;
      page.textCursor = data.instant;
      // Repaints the cursors.
      page.moveCursor(page.cursor);
      return;
    default:
      pendingTarget = data;
      showPendingTarget();
  }
});

/** Lets the user switch between ensembles, if there are several. */
function listEnsembles({ ensembles }: TimelineModel): void {
  const { all = [], shown } = ensembles ?? {};
  elementById('ensembles').hidden = all.length === 0;
  elementById('ensemble-count').textContent = t(
    'Ensemble {0} of {1}',
    all.indexOf(shown ?? '') + 1,
    all.length,
  );
  elementById('ensemble').replaceChildren(
    ...all.map((name) => new Option(visibleText(name), name, false, name === shown)),
  );
}

/** Gives each message that has a lane a button to remove it. */
function listMessages(charts: readonly Chart[]): void {
  const buttons = charts.flatMap(({ name, template }) => {
    if (template === undefined) return [];
    const button = document.createElement('button');
    button.textContent = `${chartName({ name })} ✕`;
    button.title = t('Remove the lane of {0}', name);
    button.addEventListener('click', () => vscodeApi.postMessage({ type: 'removeMessage', template }));
    return button;
  });
  elementById('messages').hidden = buttons.length === 0;
  elementById('messages').replaceChildren(...buttons);
}

function showPendingTarget(): void {
  // An incident's text can be shown before the timeline has loaded.
  if (!page && pendingTarget?.type === 'incident')
    elementById('announcement').textContent = pendingTarget.text;
  if (!page || page.model.provisional || !pendingTarget) return;
  if (pendingTarget.type === 'message')
    page.showMessage(pendingTarget.template, pendingTarget.instant, pendingTarget.node);
  else if (pendingTarget.type === 'span') page.showSpan(pendingTarget, pendingTarget.text);
  else {
    const { incidentStart } = pendingTarget;
    page.showIncident(page.model.incidents.findIndex(({ from }) => from === incidentStart));
  }
  pendingTarget = undefined;
}

listenToInput(() => page);
elementById('renew').addEventListener('click', () => vscodeApi.postMessage({ type: 'renew' }));
elementById('ensemble').addEventListener('change', ({ target }) =>
  vscodeApi.postMessage({ type: 'ensemble', name: (target as HTMLSelectElement).value }),
);
vscodeApi.postMessage({ type: 'ready' });
