// The tolerances that several parts of the analysis share, in ms. One that only a single file needs stays there,
// under a name that says what it is for.

/** The accepted difference between the clocks of two hosts. */
export const CLOCK_TOLERANCE_MS = 2_000;

/** The same for votes and attempts to join, which follow each other closely. */
export const NARROW_CLOCK_TOLERANCE_MS = 1_000;

/** The accepted difference between a pause and its effects, also in the log of another server. */
export const PAUSE_TOLERANCE_MS = 250;

/** Timestamps and session ids are truncated to the millisecond, so an event may be up to this much later. */
export const TRUNCATION_MS = 1;

/** How far records may be out of order, because a thread takes its timestamp before it gets the log's lock. */
export const MAX_DISORDER_MS = 5_000;

/** How far records are usually out of order at most. A larger step back suggests another log. */
export const USUAL_DISORDER_MS = 1_000;

/** The lines of one event are logged within this time. */
export const SAME_EVENT_MS = 1_000;

/** A server that resumes after a freeze logs what it missed within this time. */
export const RESUME_MS = 500;

/** A process logs its environment within this time after its start. */
export const BANNER_MS = 60_000;

/** A process exits within this time after the error that ends it. */
export const EXITING_MS = 5_000;

/** Servers that are stopped together look for a new leader for at most this long before the last one exits. */
export const STOPPING_MS = 5_000;

/** The longest gap between the retries of a server that looks for a leader. It retries at least once a minute. */
export const ELECTION_RETRY_MS = 70_000;

/** The start and the end of an incident are uncertain by about this much. */
export const INCIDENT_TOLERANCE_MS = 5_000;

/** A client with a short timeout may lose its connection this long before the servers' logs show the fault. */
export const CLIENT_LEAD_MS = 5_000;
