import { DOUBLE, LENGTH_DELIMITED, tagOf, VARINT } from './protobufReader.ts';
import { bytesOf } from './tags.ts';

/**
 * How a value of a socket is stored and printed. `int64` is any 64-bit integer, `fixed` has six decimals, and
 * `flag` is 0 or 1.
 */
export type ValueType = 'state' | 'uint32' | 'int64' | 'fixed' | 'flag';

/** One value of a socket. */
export interface SocketField {
  readonly name: string;
  readonly type: ValueType;
  /**
   * The index under which the value is stored. It is the field number in a SocketMetric, or {@link
   * MEMORY_SLOT} plus the field number in a SocketMemoryUsage.
   */
  readonly slot: number;
}

/** The base of the slots of the nested SocketMemoryUsage. */
export const MEMORY_SLOT = 60;
/** Length of an array with an entry for each slot. */
export const SLOT_COUNT = 72;

/**
 * The values in the order of the export. Each group has its first slot, its type, and the names of
 * consecutive slots.
 */
const FIELD_GROUPS: readonly (readonly [first: number, type: ValueType, names: string])[] = [
  [3, 'state', 'State'],
  [4, 'uint32', 'RecvQ'],
  [5, 'int64', 'SendQ'],
  [
    MEMORY_SLOT + 1,
    'uint32',
    'RmemAlloc RcvBuf WmemAlloc SndBuf FwdAlloc WmemQueued OptMem BackLog SockDrop',
  ],
  [11, 'flag', 'Ts Sack Cubic AppLimited'],
  [15, 'fixed', 'PacingRate DeliveryRate Send'],
  [18, 'uint32', 'SndWscale RcvWscale'],
  [20, 'fixed', 'Rto Rtt Rttvar Minrtt RcvRtt'],
  [25, 'uint32', 'RetransNow RetransTotal'],
  [30, 'fixed', 'Ato'],
  [31, 'uint32', 'Mss Pmtu Rcvmss Advmss Cwnd SndWnd BytesSent'],
  [38, 'int64', 'BytesAcked BytesReceived'],
  [
    40,
    'uint32',
    'SegsOut SegsIn Lastsnd Lastrcv Lastack Delivered BusyMs RcvSpace RcvSsthresh DataSegsOut DataSegsIn RwndLimited ' +
      'SndbufLimited',
  ],
  [53, 'flag', 'Ecn Ecnseen'],
];

/** The 53 values of a socket in the order of the export (tcpmon commits c5d6cc9 to 7f441dd). */
export const SOCKET_FIELDS: readonly SocketField[] = FIELD_GROUPS.flatMap(([first, type, names]) =>
  names.split(' ').map((name, index) => ({ name, type, slot: first + index })),
);

/** The names of the TCP states by tcpmon's numbers. ESTABLISHED is 0 here, whereas the kernel uses 1. */
export const STATES: readonly string[] = (
  'TCP_ESTABLISHED TCP_SYN_SENT TCP_SYN_RECV TCP_FIN_WAIT1 TCP_FIN_WAIT2 TCP_TIME_WAIT TCP_CLOSE TCP_CLOSE_WAIT ' +
  'TCP_LAST_ACK TCP_LISTEN TCP_CLOSING TCP_NEW_SYN_RECV'
).split(' ');

/** The printed size of a state: its name, or its number if it has no name, in quotes. */
export const stateLength = (state: number): number => (STATES[state] ?? String(state)).length + 2;

/** Kinds of a socket's fields. */
export const FieldKind = {
  unknown: 0,
  uint32: 1,
  int64: 2,
  fixed: 3,
  flag: 4,
  state: 5,
  local: 6,
  peer: 7,
  process: 8,
  timer: 9,
  memory: 10,
};

/** The {@link FieldKind} of a field by its protobuf tag. */
export const FIELD_KINDS = new Uint8Array(512);
for (const { type, slot } of SOCKET_FIELDS)
  if (slot < MEMORY_SLOT) FIELD_KINDS[tagOf(slot, type === 'fixed' ? DOUBLE : VARINT)] = FieldKind[type];
for (const [field, kind] of [
  [6, FieldKind.local],
  [7, FieldKind.peer],
  [8, FieldKind.process],
  [9, FieldKind.timer],
  [10, FieldKind.memory],
] as const)
  FIELD_KINDS[tagOf(field, LENGTH_DELIMITED)] = kind;

/** The fixed text on a socket's lines. */
export const FIXED_TEXTS = {
  opening: bytesOf('tcp,LocalAddr='),
  peer: bytesOf(',PeerAddr='),
  process: bytesOf(',Process=cmd:'),
  nextProcess: bytesOf(';cmd:'),
  pid: bytesOf(';pid:'),
  descriptor: bytesOf(';fd:'),
  timer: bytesOf(' Timer="'),
  expiry: bytesOf('",ExpireTimeUs='),
  retrans: bytesOf(',Retrans='),
};
