import type * as vscode from 'vscode';
import type { PageTarget } from '#protocol';
import type { BundleBranch } from '../bundles/bundles.ts';
import { SAMPLES } from '../bundles/samples.ts';
import type { Services } from '../services.ts';
import type { HitBranch } from '../views/correlatedLogs.ts';
import type { IncidentBranch } from '../views/incidents/branches.ts';
import { addToNotes } from './addToNotes.ts';
import {
  filterAllLogs,
  filterByTemplate,
  goToWarning,
  growAllLogs,
  showAllLogs,
  showLinesAround,
} from './allLogs.ts';
import { askAssistant, copyPrompt, putPromptInChat } from './askAssistant.ts';
import { assignServer } from './assignServer.ts';
import { collectLogs } from './collectLogs.ts';
import { type CorrelateArgument, correlateAroundThisLine } from './correlate.ts';
import { correlateAroundTime } from './correlateAroundTime.ts';
import { copyEvidence, openHit, repeatCorrelation } from './correlatedLogs.ts';
import { decodeSessionId, showSessionHistory } from './decodeSessionId.ts';
import { explain } from './explain.ts';
import * as ids from './ids.ts';
import {
  copyText,
  copyWiresharkFilter,
  findReferencesAt,
  openLine,
  type TextArgument,
} from './hoverLinks.ts';
import { copyIncident, correlateIncident, showIncidents } from './incidents.ts';
import { goBack, stepThroughLogs } from './jump.ts';
import { atCursor, openSliceHere } from './largeLog.ts';
import type { LineArgument } from './logLine.ts';
import { openAroundThisTime, showInWholeLog, stepSlice } from './openAroundThisTime.ts';
import { closeLogBundle, openLogBundle } from './openLogBundle.ts';
import { chooseSample, openSample } from './openSample.ts';
import { openNotedLine } from './openNotedLine.ts';
import { reportSubjectOf, saveReport, saveReportAbout } from './saveReport.ts';
import { shareLogs } from './shareLogs.ts';
import { setClock } from './setClock.ts';
import { openEvidence, showPage, toIncidentRow } from './showPage.ts';
import { showInTimeline, showTimeline } from './showTimeline.ts';
import { copyLogPath, goToEnd, goToLineInLog } from './wholeLog.ts';

/** The argument from a code lens at either end of a slice, or from a button in its editor title. */
type SliceEndArgument = { readonly uri: string; readonly line: number } | vscode.Uri | undefined;

type CommandHandler = (services: Services, ...args: never[]) => Promise<unknown>;

/** The argument from a row of the Incidents view, or from a link on the incident page. */
type FindingTarget = IncidentBranch | PageTarget;

/** Maps every command id to its handler. */
export const commands: Readonly<Record<string, CommandHandler>> = {
  [ids.CORRELATE]: (services, argument: CorrelateArgument) => correlateAroundThisLine(services, argument),
  [ids.CORRELATE_TIME]: (services) => correlateAroundTime(services),
  [ids.NEXT_LOG]: (services) => stepThroughLogs(services, 1),
  [ids.PREVIOUS_LOG]: (services) => stepThroughLogs(services, -1),
  [ids.BACK]: (services) => goBack(services),
  [ids.OPEN_HIT]: (services, branch: HitBranch | undefined) => openHit(services, branch, false),
  [ids.OPEN_HIT_BESIDE]: (services, branch: HitBranch | undefined) => openHit(services, branch, true),
  [ids.WIDER]: (services) => repeatCorrelation(services, 2),
  [ids.NARROWER]: (services) => repeatCorrelation(services, 0.5),
  [ids.COPY_EVIDENCE]: (services) => copyEvidence(services),
  [ids.SET_CLOCK]: setClock,
  [ids.ASSIGN_SERVER]: assignServer,
  [ids.OPEN_AROUND]: atCursor(openAroundThisTime),
  [ids.EARLIER]: (services, argument: SliceEndArgument) => stepSlice(services, 'earlier', argument),
  [ids.LATER]: (services, argument: SliceEndArgument) => stepSlice(services, 'later', argument),
  [ids.SHOW_IN_WHOLE_LOG]: (services, argument: SliceEndArgument) => showInWholeLog(services, argument),
  [ids.OPEN_SLICE]: openSliceHere,
  [ids.FIND]: (services) => services.find.show(),
  [ids.FIND_NEXT]: (services) => services.find.step(false),
  [ids.FIND_PREVIOUS]: (services) => services.find.step(true),
  [ids.GO_TO_LINE]: goToLineInLog,
  [ids.GO_TO_START]: (services) => goToEnd(services, 'start'),
  [ids.GO_TO_END]: (services) => goToEnd(services, 'end'),
  [ids.COPY_PATH]: copyLogPath,
  [ids.COLLECT]: (services) => collectLogs(services),
  [ids.OPEN_BUNDLE]: (services, uri?: vscode.Uri, all?: vscode.Uri[]) => openLogBundle(services, uri, all),
  [ids.CLOSE_BUNDLE]: (services, branch?: BundleBranch) => closeLogBundle(services, branch),
  [ids.FIND_REFERENCES]: findReferencesAt,
  [ids.COPY_TEXT]: (_services, argument: TextArgument) => copyText(argument),
  [ids.COPY_FILTER]: (_services, packets: unknown) => copyWiresharkFilter(packets),
  [ids.SESSION_HISTORY]: showSessionHistory,
  [ids.DECODE_SESSION]: decodeSessionId,
  [ids.EXPLAIN]: explain,
  [ids.ASK_ASSISTANT]: askAssistant,
  [ids.COPY_PROMPT]: (_services, uri?: vscode.Uri) => copyPrompt(uri),
  [ids.PROMPT_TO_CHAT]: (_services, uri?: vscode.Uri) => putPromptInChat(uri),
  [ids.OPEN_LINE]: openLine,
  [ids.SHOW_INCIDENTS]: showIncidents,
  [ids.REFRESH_INCIDENTS]: (services) => services.incidents.refresh(),
  [ids.CORRELATE_INCIDENT]: (services, target?: FindingTarget) =>
    correlateIncident(services, toIncidentRow(services, target)),
  [ids.COPY_INCIDENT]: (services, target?: FindingTarget) =>
    copyIncident(services, toIncidentRow(services, target)),
  [ids.SHOW_PAGE]: showPage,
  [ids.SHOW_UNUSUAL]: (services) => showPage(services, { is: 'unusual' }),
  [ids.SHOW_FILES]: (services) => showPage(services, { is: 'files' }),
  [ids.OPEN_EVIDENCE]: openEvidence,
  [ids.SHOW_TIMELINE]: showTimeline,
  [ids.SHOW_IN_TIMELINE]: atCursor(showInTimeline),
  [ids.SHOW_ALL_LOGS]: atCursor(showAllLogs),
  [ids.FILTER_LOGS]: atCursor(filterAllLogs),
  [ids.HIDE_LIKE]: (services, argument: LineArgument) => filterByTemplate(services, 'unlike', argument),
  [ids.ONLY_LIKE]: atCursor((services, argument: LineArgument) =>
    filterByTemplate(services, 'like', argument),
  ),
  [ids.SHOW_LINES_AROUND]: showLinesAround,
  [ids.UNDO_FILTER]: (services) => services.allLogs.undo(),
  [ids.GROW_ALL_LOGS]: growAllLogs,
  [ids.NEXT_WARNING]: (services) => goToWarning(services, 'later'),
  [ids.PREVIOUS_WARNING]: (services) => goToWarning(services, 'earlier'),
  [ids.ADD_TO_NOTES]: atCursor(addToNotes),
  [ids.OPEN_NOTED_LINE]: openNotedLine,
  [ids.TOGGLE_FOLLOW]: (services) => services.follow.toggle(),
  [ids.TOGGLE_COMPACT]: (services) => services.compact.toggle(),
  [ids.TOGGLE_WORD_WRAP]: (services) => services.compact.toggleWordWrap(),
  [ids.SAVE_REPORT]: (services, branch?: IncidentBranch, target?: vscode.Uri) =>
    saveReport(services, branch, target),
  // VS Code passes the focused row to a button above a view, which would limit the report to that incident.
  [ids.SAVE_FULL_REPORT]: (services) => saveReportAbout(services, {}),
  [ids.SHARE_LOGS]: (services, branch?: IncidentBranch, target?: vscode.Uri) =>
    shareLogs(services, reportSubjectOf(branch) ?? {}, target),
  [ids.SHARE_ALL_LOGS]: (services) => shareLogs(services, {}),
  [ids.CHOOSE_SAMPLE]: chooseSample,
  [ids.OPEN_SAMPLE]: (services) => openSample(services, SAMPLES.incident),
};
