import { t } from '#translate';
import type { Instant } from '../../log/instant.ts';
import { formatTime, offsetMinutes } from '../../log/zone.ts';
import { escapeHtml } from '../../output/escapeHtml.ts';
import { roleLabel } from '../../protocol/member.ts';
import type { Report, ReportedIncident, ReportedLine, ReportedServer } from '../../protocol/report.ts';
import type { ClientLane } from '../../protocol/session.ts';
import { formatSpan } from '../../protocol/spans.ts';
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../protocol/units.ts';

/** Sizes in SVG units, about a pixel each. */
const WIDTH = 960;
const NAMES_WIDTH = 150;
const HEADER_HEIGHT = 56;
/** A compact lane has no room for the host's name. */
const LANE_HEIGHTS = { roomy: 36, compact: 23 };
const BAND_HEIGHT = 18;
/** The minimum width of a bar, so that short periods stay visible. */
const MIN_WIDTH = 2;
/** The estimated width of one letter, to decide whether a label fits. */
const LETTER_WIDTH = 7;

/** More clients than this are left to the table of affected clients. */
const MAX_CLIENTS = 6;
const DISRUPTION_FILL = 'fill="var(--mark)" fill-opacity=".35"';
const EXPIRY_FILL = 'fill="var(--text)" stroke="var(--text)"';

/** As in the timeline, an incident is orange, and red only while writes were impossible. */
const INCIDENT_FILL = 'fill="#d18616"';
const NO_WRITES_FILL = 'fill="var(--still)"';

type PictureLane = Pick<ReportedServer, 'node' | 'myid' | 'roles' | 'still'> & {
  readonly lines: readonly Pick<ReportedLine, 'instant' | 'title' | 'text'>[];
};

type Picture = Pick<Report, 'from' | 'to' | 'zone' | 'noWrites' | 'clients'> & {
  readonly incidents: readonly Pick<ReportedIncident, 'from' | 'to' | 'number' | 'words'>[];
  readonly servers: readonly PictureLane[];
};

/** Maps a time to an x coordinate. */
type Scale = (at: number) => number;

/**
 * Draws an SVG lane for each server, with its roles, pauses and key lines, and the numbered incidents on top.
 * Colours come from the page's variables, and each state also has a pattern or a frame.
 */
export function drawPicture(report: Picture, size: keyof typeof LANE_HEIGHTS = 'roomy'): string {
  const laneHeight = LANE_HEIGHTS[size];
  const { from, to, servers, incidents, noWrites = [] } = report;
  const scale: Scale = (at) =>
    NAMES_WIDTH +
    ((Math.min(to, Math.max(from, at)) - from) / Math.max(1, to - from)) * (WIDTH - NAMES_WIDTH);
  const affected = report.clients
    .map(({ name, disruptions }) => ({
      name,
      disruptions: disruptions.filter((span) => span.from <= to && span.to >= from),
    }))
    .filter(({ disruptions }) => disruptions.length > 0);
  const clients = affected.length <= MAX_CLIENTS ? affected : [];
  const clientsY = HEADER_HEIGHT + servers.length * laneHeight;
  const height = clientsY + clients.length * LANE_HEIGHTS.compact + 26;
  let nextFreeX = 0;
  const bands = incidents.map((incident) => {
    const x = scale(incident.from);
    const width = Math.max(MIN_WIDTH, scale(incident.to) - x);
    const frame = `x="${x.toFixed(1)}" width="${width.toFixed(1)}"`;
    const numberWidth = String(incident.number).length * LETTER_WIDTH + 3;
    const left = Math.min(x, WIDTH - numberWidth);
    const hasRoomForNumber = incidents.length > 1 && left >= nextFreeX;
    if (hasRoomForNumber) nextFreeX = left + numberWidth;
    const number = hasRoomForNumber
      ? `<text x="${left.toFixed(1)}" y="${HEADER_HEIGHT - 16}" font-weight="600">${incident.number}</text>`
      : '';
    return `<g><title>${escapeHtml(incident.words)}</title>${number}<rect ${frame} y="${HEADER_HEIGHT - 8}" height="${height - HEADER_HEIGHT - 18}" ${INCIDENT_FILL} opacity=".09"/><rect ${frame} y="${HEADER_HEIGHT - 12}" height="4" ${INCIDENT_FILL}/></g>`;
  });
  for (const stop of noWrites) {
    const x = scale(stop.from);
    const end = scale(stop.to);
    const frame = `x="${x.toFixed(1)}" width="${Math.max(MIN_WIDTH, end - x).toFixed(1)}"`;
    bands.push(`<rect ${frame} y="${HEADER_HEIGHT - 12}" height="7" ${NO_WRITES_FILL}/>`);
  }
  const lanes = servers
    .map((server) => (size === 'compact' ? withoutSharedId(server, servers) : server))
    .map((server, index) => drawLane(server, scale, HEADER_HEIGHT + index * laneHeight, size === 'compact'))
    .concat(
      clients.map((client, index) => drawClient(client, scale, clientsY + index * LANE_HEIGHTS.compact)),
    )
    .join('\n');
  return `<svg viewBox="0 0 ${WIDTH} ${height}" role="img" aria-label="${t('Server roles over time')}" font-size="12" fill="var(--text)">
<defs><pattern id="away" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><rect width="2" height="6" fill="var(--away)"/></pattern>
<pattern id="down" width="8" height="8" patternUnits="userSpaceOnUse"><path d="M0 0L8 8M8 0L0 8" stroke="var(--away)"/></pattern></defs>
${bands.join('\n')}
${drawAxis(report, scale, height - 22)}
${lanes}
${legend(
  lanes + bands.join(''),
  servers.some(({ roles }) => roles.some(({ role }) => role === 'observing')),
)}
</svg>`;
}

const FILLS: Readonly<Record<string, string>> = {
  leading: 'var(--leader)',
  standalone: 'var(--leader)',
  following: 'var(--follower)',
  observing: 'var(--follower)',
};

const boxesOn =
  (scale: Scale) =>
  (from: number, to: number, top: number, height: number, style: string, tooltip: string): string => {
    const x = scale(from);
    const width = Math.max(MIN_WIDTH, scale(to) - x);
    return `<rect x="${x.toFixed(1)}" y="${top}" width="${width.toFixed(1)}" height="${height}" ${style}><title>${escapeHtml(tooltip)}</title></rect>`;
  };

/** Draws the times in which a client had no connection, and a bar where its session expired. */
function drawClient({ name, disruptions }: ClientLane, scale: Scale, y: number): string {
  const box = boxesOn(scale);
  const bars = disruptions.map(({ from, to, label, words, expiredAt }) => {
    const x = scale(from);
    const end = scale(expiredAt ?? to);
    const fits = end - x > label.length * LETTER_WIDTH + 8;
    return [
      box(from, to, y, BAND_HEIGHT, DISRUPTION_FILL, words),
      expiredAt === undefined
        ? ''
        : box(expiredAt, expiredAt, y, BAND_HEIGHT, EXPIRY_FILL, t('session expired')),
      fits ? `<text x="${(x + 5).toFixed(1)}" y="${y + 13}">${escapeHtml(label)}</text>` : '',
    ].join('');
  });
  return `<text y="${y + 13}">${escapeHtml(shortenName(name))}</text>${bars.join('')}`;
}

/** A compact lane has only one name, so a myid that several servers have cannot be it. */
function withoutSharedId(server: PictureLane, servers: readonly PictureLane[]): PictureLane {
  const { myid, ...rest } = server;
  return servers.some((other) => other !== server && other.myid === myid) ? rest : server;
}

function drawLane(
  { node, myid, roles, still: pauses, lines }: PictureLane,
  scale: Scale,
  y: number,
  isCompact: boolean,
): string {
  const box = boxesOn(scale);
  const bands = roles
    .filter(({ role }) => role !== 'unknown')
    .map(({ from, to, role, serving }) => {
      const hatching = role === 'down' ? 'url(#down)' : 'url(#away)';
      const fill = serving ? FILLS[role] : hatching;
      const roleText = serving ? roleLabel(role) : t('{0}, not serving', roleLabel(role));
      const tooltip = t('{0} for {1}', roleText, formatSpan(to - from));
      return box(from, to, y, BAND_HEIGHT, `fill="${fill ?? 'url(#away)'}"`, tooltip);
    });
  const pauseBars = pauses.map(({ from, to, words: tooltip }) => {
    const label = formatSpan(Math.round((to - from) / 100) * 100);
    const x = scale(from);
    const end = scale(to);
    const fits = end - x > label.length * LETTER_WIDTH + 8;
    const text = fits ? `<text x="${(x + 5).toFixed(1)}" y="${y + 13}">${label}</text>` : '';
    const style = 'fill="var(--page)" stroke="var(--still)" stroke-width="2"';
    return `${box(from, to, y, BAND_HEIGHT, style, tooltip)}${text}`;
  });
  const marks = lines.map(({ instant, title, text }) =>
    box(
      instant,
      instant,
      isCompact ? y + BAND_HEIGHT - 5 : y + BAND_HEIGHT + 3,
      9,
      'fill="var(--mark)"',
      title ?? text,
    ),
  );
  const name = myid === undefined ? node : t('Server {0}', myid);
  const hostLabel =
    myid === undefined || isCompact
      ? ''
      : `<text y="${y + 22}" font-size="11" fill="var(--soft)">${escapeHtml(shortenName(node))}</text>`;
  return `<text y="${y + (hostLabel ? 9 : 13)}">${escapeHtml(shortenName(name))}</text>${hostLabel}${[...bands, ...pauseBars, ...marks].join('')}`;
}

/** Shortens a host name in the middle, because names may differ at either end. */
const shortenName = (name: string): string =>
  name.length > 20 ? `${name.slice(0, 10)}…${name.slice(-9)}` : name;

const TICK_INTERVALS = [
  ...[0.1, 0.2, 0.5, 1, 2, 5, 10, 15, 30].map((seconds) => seconds * SECOND_MS),
  ...[1, 2, 5, 10, 15, 30].map((minutes) => minutes * MINUTE_MS),
  ...[1, 2, 3, 6, 12, 24, 48, 168].map((hours) => hours * HOUR_MS),
];
const MAX_TICKS = 8;

function drawAxis({ from, to, zone }: Picture, scale: Scale, y: number): string {
  const step =
    TICK_INTERVALS.find((candidate) => (to - from) / candidate <= MAX_TICKS) ??
    Math.ceil((to - from) / MAX_TICKS);
  const shift = offsetMinutes(zone, from) * MINUTE_MS;
  const ticks: string[] = [];
  let nextFreeX = 0;
  for (let at = Math.ceil((from + shift) / step) * step - shift; at <= to; at += step) {
    const x = scale(at).toFixed(1);
    const [time = ''] = formatTime(at as Instant, zone).split(' ');
    const shortLabel =
      step >= 24 * HOUR_MS ? new Date(at + shift).toISOString().slice(0, 10) : time.slice(0, 8);
    const label = step < SECOND_MS ? time : shortLabel;
    const halfWidth = (label.length * LETTER_WIDTH) / 2;
    const middle = Math.min(scale(at), WIDTH - halfWidth);
    ticks.push(`<path d="M${x} ${HEADER_HEIGHT - 8}V${y + 4}" stroke="var(--line)"/>`);
    // The last label is moved away from the edge, and may then reach the one before it.
    if (middle - halfWidth < nextFreeX) continue;
    nextFreeX = middle + halfWidth;
    ticks.push(
      `<text x="${middle.toFixed(1)}" y="${y + 17}" text-anchor="middle" fill="var(--soft)">${label}</text>`,
    );
  }
  return ticks.join('');
}

const LEGEND_ENTRIES = [
  ['leader', 'fill="var(--leader)"'],
  ['follower', 'fill="var(--follower)"'],
  ['not serving', 'fill="url(#away)"'],
  ['down', 'fill="url(#down)"'],
  ['pause or freeze', 'fill="var(--page)" stroke="var(--still)" stroke-width="2"'],
  ['no writes', NO_WRITES_FILL],
  ['no connection', DISRUPTION_FILL],
  ['session expired', EXPIRY_FILL],
  ['key line', 'fill="var(--mark)"'],
] as const;

const LEGEND_ENTRY_WIDTH = 122;

/** Explains the styles that the lanes use. */
function legend(lanes: string, hasObserver: boolean): string {
  const used = LEGEND_ENTRIES.filter(
    ([, style]) => lanes.includes(`${style}>`) || lanes.includes(`${style}/>`),
  );
  const step = Math.min(LEGEND_ENTRY_WIDTH, WIDTH / used.length);
  const left = Math.min(NAMES_WIDTH, WIDTH - step * used.length);
  return used
    .map(([label, style], index) => {
      const x = Math.round(left + index * step);
      const text = hasObserver && label === 'follower' ? t('follower/observer') : t(label);
      return `<rect x="${x}" y="6" width="14" height="12" ${style}/><text x="${x + 20}" y="16" fill="var(--soft)">${text}</text>`;
    })
    .join('');
}
