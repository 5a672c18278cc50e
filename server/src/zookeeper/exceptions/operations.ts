import type { Actor } from './failure.ts';

/** What code was doing, recognised by a frame of its stack trace. */
export interface Operation {
  readonly frame: RegExp;
  /** Absent if both servers and clients do this. */
  readonly actor?: Actor;
  /** Says that it failed, after the name of the process. Translated when it is shown. */
  readonly verbPhrase: string;
}

/** The innermost frame that matches decides. */
export const OPERATIONS: readonly Operation[] = [
  { frame: /\.Login[.$]|\.Krb5LoginModule\./, verbPhrase: 'could not log in with JAAS' },
  {
    frame: /X509Util\.(?:create(?:SSLContext|Key|Trust|Netty)|load)|\.KeyStore\.load/,
    verbPhrase: 'could not set up TLS',
  },
  {
    frame: /\.InetAddress\.get(?:All)?ByName|\.InetAddress\.getLocalHost/,
    verbPhrase: 'could not look up a host name',
  },
  { frame: /\.(?:ServerSocket|Net)\.bind/, verbPhrase: 'could not open a port' },
  {
    frame: /\.ServerSocket(?:ChannelImpl)?\.accept|AcceptThread\.doAccept/,
    verbPhrase: 'could not accept a connection',
  },
  { frame: /\.ZooKeeperSaslClient\./, actor: 'client', verbPhrase: 'could not authenticate' },
  { frame: /\.ClientCnxnSocketNIO\.createSock/, actor: 'client', verbPhrase: 'could not open a socket' },
  {
    frame: /\.ClientCnxn\$SendThread\.startConnect|\.ClientCnxnSocket\w{3,5}\.connect|\.FourLetterWordMain\./,
    actor: 'client',
    verbPhrase: 'could not connect',
  },
  {
    frame: /\.ClientCnxn\$EventThread\.|\.ZkEventThread\./,
    actor: 'client',
    verbPhrase: 'failed in a watcher or callback of the application',
  },
  {
    frame: /\.ClientCnxn(?:\$SendThread\.|Socket\w{0,5}\.do)/,
    actor: 'client',
    verbPhrase: 'failed on its connection to a server',
  },
  { frame: /\.ZooKeeper\.<init>/, actor: 'client', verbPhrase: 'could not be created' },
  {
    frame: /zookeeper\.ZooKeeper\.(?!close)[a-z]/,
    actor: 'client',
    verbPhrase: 'could not complete a request',
  },
  {
    frame: /\.(?:QuorumPeerConfig|ServerConfig)\.parse/,
    actor: 'server',
    verbPhrase: 'could not read its configuration',
  },
  {
    frame: /\.(?:ZKDatabase\.loadDataBase|FileTxnSnapLog\.restore)/,
    actor: 'server',
    verbPhrase: 'could not load its data',
  },
  {
    frame: /\.FileTxnLog\.(?:append|commit)/,
    actor: 'server',
    verbPhrase: 'could not write its transaction log',
  },
  {
    frame: /\.FileTxnSnapLog\.save|\.takeSnapshot/,
    actor: 'server',
    verbPhrase: 'could not write a snapshot',
  },
  { frame: /\.PurgeTxnLog\./, actor: 'server', verbPhrase: 'could not purge old files' },
  {
    frame: /\.JettyAdminServer\.start|\.AdminServerFactory\./,
    actor: 'server',
    verbPhrase: 'could not start its AdminServer',
  },
  {
    frame: /\.Learner(?:\$LeaderConnector)?\.connectToLeader/,
    actor: 'learner',
    verbPhrase: 'could not connect to the leader',
  },
  {
    frame: /\.Learner\.(?:registerWith|syncWith)Leader/,
    actor: 'learner',
    verbPhrase: 'could not sync with the leader',
  },
  {
    frame: /\.(?:Follower\.follow|Observer\.observe)Leader|\.SendAckRequestProcessor\.|\.LearnerSender\./,
    actor: 'learner',
    verbPhrase: 'lost the connection to the leader',
  },
  {
    frame: /\.Leader\.(?:getEpochToPropose|waitFor(?:Epoch|NewLeader)Ack)/,
    actor: 'leader',
    verbPhrase: 'could not take over as leader',
  },
  { frame: /\.LearnerHandler[.$]/, actor: 'leader', verbPhrase: 'lost a connection on its quorum port' },
  { frame: /\.Leader\.lead/, actor: 'leader', verbPhrase: 'stopped leading' },
  {
    frame: /\.QuorumCnxManager\.(?:connectOne|initiateConnection)/,
    actor: 'server',
    verbPhrase: "could not connect to a peer's election port",
  },
  { frame: /\.QuorumCnxManager[.$]/, actor: 'server', verbPhrase: 'failed on an election connection' },
  { frame: /\.(?:NIO|Netty)ServerCnxn\./, actor: 'server', verbPhrase: "failed on a client's connection" },
  {
    frame: /RequestProcessor\.(?:p|process)Request/,
    actor: 'server',
    verbPhrase: 'could not process a request',
  },
  {
    frame:
      /\.(?:QuorumPeer|ZooKeeperServer)Main\.|ServerCnxnFactory\.(?:startup|configure)|\.ZooKeeperServer\.<(?:cl)?init>/,
    actor: 'server',
    verbPhrase: 'could not start',
  },
];
