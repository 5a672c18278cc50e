// Short lines about peers, for `serverLog`.

export const listens = (time: string, address: string): string =>
  `${time}.300 INFO QuorumCnxManager: My election bind port: /${address}`;

/** A vote for `leader` that was received from `sender`. */
export const vote = (
  time: string,
  sender: number,
  { state = 'LOOKING', leader = sender, round = 1, epoch = 1, zxid = '0x100000005' } = {},
): string =>
  `${time} INFO FastLeaderElection: Notification: my state:LOOKING; n.sid:${sender}, n.state:${state}, n.leader:${leader}, n.round:0x${round}, n.peerEpoch:0x${epoch}, n.zxid:${zxid}, message format version:0x2, n.config version:0x0`;

/** Refused connections to servers 2 and 3, throughout one minute such as `10:01`. */
export const refusals = (
  minute: string,
  addressOf = (myid: number): string => `10.0.0.${myid}:3888`,
): string[] =>
  [10, 20, 35, 55].flatMap((second) =>
    [2, 3].map(
      (myid) =>
        `${minute}:${second} WARN QuorumCnxManager: Cannot open channel to ${myid} at election address /${addressOf(myid)}\njava.net.ConnectException: Connection refused`,
    ),
  );
