import { readFile, stat } from 'node:fs/promises';
import { t } from '#translate';

/** No report is larger. */
const MAX_REPORT_BYTES = 256 << 20;

const HTML_POLICY = `content="default-src 'none'; style-src 'unsafe-inline'">\n<title>`;
/** The title, perhaps a paragraph from the notes, and the line with the report's scope. */
const MARKDOWN_START = /^# .*\n\n(?:.+\n\n)?(?:\d|.* · )/;
/** An entry of Add to Notes. Reports have no such links. */
const NOTE_ENTRY = /#L\d+\)\n```/;
const JSON_FIELDS = ['incidents', 'problems', 'servers', 'pauses', 'clocks'];

const isHtmlReport = (text: string): boolean =>
  text.startsWith('<!doctype html>\n') && text.slice(0, 400).includes(HTML_POLICY);

function isMarkdownReport(text: string): boolean {
  const appendix = text.split(`\n## ${t('Appendix')}`)[1];
  if (appendix === undefined || !MARKDOWN_START.test(text) || NOTE_ENTRY.test(text)) return false;
  const firstHeading = /^### (.*)/m.exec(appendix)?.[1];
  if (firstHeading === undefined) return !appendix.trim().includes('\n');
  return [t('Time zones and clock corrections'), t('Files not read'), t('Servers')].includes(firstHeading);
}

const isJsonReport = (text: string): boolean =>
  text.startsWith('{\n  "from": ') && JSON_FIELDS.every((field) => text.includes(`\n  "${field}": `));

/** Whether writing to a path loses nothing of the user's: it has no file, an empty one, or an earlier report. */
export async function mayTakeReport(path: string): Promise<boolean> {
  const existing = await stat(path).catch(() => undefined);
  if (!existing?.isFile() || existing.size === 0) return true;
  if (existing.size > MAX_REPORT_BYTES) return false;
  const text = (await readFile(path, 'utf8').catch(() => '')).replaceAll('\r\n', '\n');
  return isHtmlReport(text) || isMarkdownReport(text) || isJsonReport(text);
}
