import type { Field } from './field.ts';

// Each line has a field's name, its unit, `c` for a counter or `g` for a gauge, and its meaning.

const IP = `
  IpForwarding code g Whether IP forwarding is enabled (1 yes, 2 no)
  IpDefaultTtl hops g Default TTL of outgoing packets
  IpInReceives packets c Received, including those with errors
  IpInHdrErrors packets c Dropped because of IP header errors
  IpInAddrErrors packets c Dropped because of an invalid destination address
  IpForwDatagrams packets c Forwarded
  IpInUnknownProtos packets c Dropped because of an unknown or unsupported protocol
  IpInDiscards packets c Valid incoming packets dropped, usually for lack of memory
  IpInDelivers packets c Delivered to upper-layer protocols (TCP, UDP, ICMP)
  IpOutRequests packets c Submitted for sending by upper-layer protocols (TCP, UDP, ICMP)
  IpOutDiscards packets c Outgoing packets dropped, usually for lack of memory
  IpOutNoRoutes packets c Outgoing packets dropped because there was no route
  IpReasmTimeout times c Reassemblies that timed out waiting for a fragment
  IpReasmReqds packets c Fragments received that needed reassembly
  IpReasmOks packets c Packets reassembled from fragments
  IpReasmFails times c Failed reassemblies
  IpFragOks packets c Packets fragmented
  IpFragFails packets c Dropped because they needed fragmentation but could not be fragmented
  IpFragCreates packets c Fragments created
  IpInNoRoutes packets c Incoming packets dropped because there was no route
  IpInTruncatedPkts packets c Received truncated (shorter than the length in the IP header)
  IpInMcastPkts packets c Multicast traffic received
  IpOutMcastPkts packets c Multicast traffic sent
  IpInBcastPkts packets c Broadcast traffic received
  IpOutBcastPkts packets c Broadcast traffic sent
  IpInOctets bytes c IP traffic received
  IpOutOctets bytes c IP traffic sent
  IpInMcastOctets bytes c Multicast traffic received
  IpOutMcastOctets bytes c Multicast traffic sent
  IpInBcastOctets bytes c Broadcast traffic received
  IpOutBcastOctets bytes c Broadcast traffic sent
  IpInCsumErrors packets c Dropped because of a checksum error
  IpInNoEctPkts packets c Received without ECN support (Not-ECT)
  IpInEct1Pkts packets c Received ECN-capable, marked ECT(1)
  IpInEct0Pkts packets c Received ECN-capable, marked ECT(0)
  IpInCePkts packets c Received with the ECN mark Congestion Experienced (CE)
  IpReasmOverlaps times c Overlapping fragments
`;

const UDP = `
  UdpInDatagrams datagrams c Delivered to processes
  UdpNoPorts datagrams c Received for a port with no listener
  UdpInErrors datagrams c Received but not delivered, for reasons other than a closed port
  UdpOutDatagrams datagrams c UDP datagrams sent
  UdpRcvbufErrors datagrams c Dropped because the receive buffer of a socket was full
  UdpSndbufErrors datagrams c Not sent because the send buffer of a socket was full
  UdpInCsumErrors datagrams c Dropped because of a checksum error
  UdpIgnoredMulti datagrams c Multicast or broadcast datagrams with no receiving socket
  UdpMemErrors datagrams c Dropped because the UDP memory limit was reached
`;

const TCP = `
  TcpRtoAlgorithm code g Retransmission timeout algorithm: 1 other, 2 constant, 3 RSRE, 4 Van Jacobson
  TcpRtoMin ms g Minimum retransmission timeout
  TcpRtoMax ms g Maximum retransmission timeout
  TcpMaxConn connections g Maximum number of connections (-1 means no limit)
  TcpActiveOpens connections c Outgoing connections opened by this host
  TcpPassiveOpens connections c Incoming connections accepted by this host
  TcpAttemptFails connections c Failed connection attempts, incoming or outgoing
  TcpEstabResets connections c Connections reset in state ESTABLISHED or CLOSE_WAIT
  TcpCurrEstab connections g Connections currently in state ESTABLISHED or CLOSE_WAIT
  TcpInSegs segments c Received, including those with errors
  TcpOutSegs segments c Segments sent, excluding retransmissions
  TcpRetransSegs segments c TCP retransmissions on all connections of the host
  TcpInErrs segments c Received with errors
  TcpOutRsts segments c Resets (RST) sent
  TcpInCsumErrors segments c Received with a checksum error
`;

/**
 * The counters of /proc/net/netstat. Meanings follow the kernel's networking/snmp_counter documentation and
 * source.
 */
const TCP_EXTENDED = `
  TcpTimeouts times c Retransmission timeouts (RTO)
  TcpLostRetransmit segments c Retransmissions that were also lost
  TcpFastRetrans segments c Fast retransmissions, triggered by duplicate ACKs or SACK
  TcpSlowStartRetrans segments c Retransmitted while recovering from a timeout
  TcpLossProbes segments c Tail loss probes (TLP) sent
  TcpLossProbeRecovery times c Losses repaired by a tail loss probe
  TcpSackRecovery times c Fast recoveries from a loss, with SACK
  TcpRenoRecovery times c Fast recoveries from a loss, without SACK
  TcpSackRecoveryFail times c Timeouts during a fast recovery with SACK
  TcpRenoRecoveryFail times c Timeouts during a fast recovery without SACK
  TcpSackFailures times c Timeouts after SACK reported gaps, before fast recovery started
  TcpRenoFailures times c Timeouts after duplicate ACKs without SACK, before fast recovery started
  TcpLossFailures times c Timeouts while still recovering from an earlier timeout
  TcpSpuriousRtos times c Spurious retransmission timeouts detected by F-RTO
  TcpRetransFail segments c Retransmissions that could not be passed to the IP layer
  TcpSynRetrans segments c SYN and SYN-ACK retransmissions
  TcpSpuriousRtxHostQueues times c Retransmissions skipped because the original was still queued on this host
  TcpFullUndo times c Congestion window reductions undone because nothing was lost
  TcpPartialUndo times c Congestion window reductions undone after a partial ACK
  TcpDsackUndo times c Congestion window reductions undone because D-SACK showed spurious retransmissions
  TcpLossUndo times c Congestion window reductions undone after a spurious timeout
  TcpSackReneging times c The peer discarded data that it had acknowledged with SACK
  TcpSackReorder times c Packet reordering detected by SACK
  TcpRenoReorder times c Packet reordering detected by duplicate ACKs
  TcpTsReorder times c Packet reordering detected by TCP timestamps
  TcpSackDiscard times c SACK blocks discarded as invalid
  TcpSackShifted times c SACKed data shifted between buffers of the send queue
  TcpSackMerged times c SACKed buffers merged in the send queue
  TcpSackShiftFallback times c SACKed buffers that could not be shifted or merged
  TcpDsackOldSent times c D-SACKs sent for duplicates of acknowledged segments
  TcpDsackOfoSent times c D-SACKs sent for duplicates of out-of-order segments
  TcpDsackRecv times c D-SACKs received for duplicates of acknowledged segments
  TcpDsackOfoRecv times c D-SACKs received for duplicates of out-of-order segments
  TcpDsackIgnoredOld times c Invalid D-SACKs ignored while retransmissions could be undone
  TcpDsackIgnoredNoUndo times c Invalid D-SACKs ignored while there was nothing to undo
  TcpDsackIgnoredDubious times c D-SACKs ignored because they covered more than was retransmitted
  TcpDsackRecvSegs segments c Segments reported as duplicates by D-SACK
  TcpListenOverflows times c The accept queue of a listening socket overflowed
  TcpListenDrops times c Connection requests dropped by a listening socket, including accept queue overflows
  TcpReqQFullDrop times c SYNs dropped because the SYN queue was full
  TcpReqQFullDoCookies times c SYN cookies sent because the SYN queue was full
  TcpSyncookiesSent times c SYN cookies sent
  TcpSyncookiesRecv times c Valid SYN cookies received
  TcpSyncookiesFailed times c Invalid SYN cookies received
  TcpEmbryonicRsts times c Resets received for connections that were not yet established
  TcpDeferAcceptDrop packets c Pure ACKs dropped because the listener uses TCP_DEFER_ACCEPT
  TcpMigrateReqSuccess times c Pending connections moved from a closed listener to another
  TcpMigrateReqFailure times c Pending connections that could not be moved from a closed listener
  TcpFastOpenActive connections c Successful outgoing TCP Fast Open connections
  TcpFastOpenActiveFail connections c Failed outgoing TCP Fast Open attempts
  TcpFastOpenPassive connections c Accepted incoming TCP Fast Open connections
  TcpFastOpenPassiveFail times c Rejected incoming TCP Fast Open requests
  TcpFastOpenListenOverflow times c TCP Fast Open requests beyond the listener's queue limit
  TcpFastOpenCookieReqd times c Incoming requests for a TCP Fast Open cookie
  TcpFastOpenBlackhole times c TCP Fast Open was disabled because the network appears to drop it
  TcpFastOpenPassiveAltKey times c TCP Fast Open cookies validated with the backup key
  TcpAbortOnTimeout connections c Aborted after timing out waiting for the peer
  TcpAbortOnData connections c Reset because data arrived after the local close, or by a close with SO_LINGER 0
  TcpAbortOnClose connections c Reset because the process closed the socket with unread data
  TcpAbortOnMemory connections c Aborted for lack of memory or because of too many orphaned sockets
  TcpAbortOnLinger connections c Reset instead of waiting in FIN_WAIT2 (negative TCP_LINGER2)
  TcpAbortFailed times c Resets that could not be sent, usually for lack of memory
  TcpMemoryPressures times c TCP on this host came under memory pressure
  TcpMemoryPressuresChrono ms c Time that TCP on this host spent under memory pressure
  TcpBacklogDrop packets c Dropped because the socket's backlog queue was full
  TcpBacklogCoalesce packets c Coalesced in the socket's backlog queue
  TcpRcvCollapsed packets c Collapsed in a receive queue to free memory
  TcpRcvCoalesce packets c Coalesced in a receive queue
  TcpPruneCalled times c A receive queue exceeded its buffer limit and was pruned
  TcpRcvPruned packets c Dropped because pruning the receive queue did not free enough memory
  TcpOfoPruned times c Out-of-order segments were discarded to free receive buffer space
  TcpOfoQueue segments c Received out of order and queued
  TcpOfoDrop segments c Received out of order and dropped for lack of memory
  TcpOfoMerge segments c Received out of order and merged with overlapping segments
  TcpRcvQDrop packets c Dropped because a receive queue was full
  TcpZeroWindowDrop packets c Dropped because the advertised window was zero
  TcpWqueueTooBig times c Segments not split because the send queue was too large
  TcpPfMemallocDrop packets c Dropped because they used the kernel's emergency memory reserve
  TcpMinTtlDrop packets c Dropped because their TTL was below the socket's minimum
  TcpTimeWaitOverflow times c TIME_WAIT was skipped because too many sockets were in that state
  TcpIpReversePathFilter packets c Dropped by reverse path filtering (rp_filter)
  TcpOutOfWindowIcmps messages c ICMP messages dropped because the sequence number was outside the window
  TcpLockDroppedIcmps messages c ICMP messages dropped because the socket was locked
  TcpArpFilter packets c ARP requests ignored because of arp_filter
  TcpFromZeroWindowAdv times c The advertised receive window reopened from zero
  TcpToZeroWindowAdv times c The advertised receive window dropped to zero
  TcpWantZeroWindowAdv times c A zero window was needed, but the advertised window could not shrink
  TcpWinProbe segments c Zero window probes sent
  TcpKeepAlive segments c Keepalive probes sent
  TcpDelayedAcks ACKs c Delayed ACKs sent
  TcpDelayedAckLocked ACKs c Delayed ACKs postponed because the socket was locked
  TcpDelayedAckLost times c The peer retransmitted data that was already received. An ACK may have been lost or late
  TcpHpHits segments c Data segments handled on the fast path (header prediction)
  TcpPureAcks ACKs c Pure ACKs received on the slow path
  TcpHpAcks ACKs c Pure ACKs received on the fast path
  TcpAckCompressed ACKs c ACKs saved by ACK compression
  TcpChallengeAck ACKs c Challenge ACKs sent (RFC 5961)
  TcpSynChallenge ACKs c Challenge ACKs sent in reply to a SYN on an established connection
  TcpAckSkippedSynRecv ACKs c ACKs skipped by the rate limit in state SYN_RECV
  TcpAckSkippedPaws ACKs c ACKs skipped by the rate limit after an old timestamp (PAWS)
  TcpAckSkippedSeq ACKs c ACKs skipped by the rate limit after an out-of-window sequence number
  TcpAckSkippedFinWait2 ACKs c ACKs skipped by the rate limit in state FIN_WAIT2
  TcpAckSkippedTimeWait ACKs c ACKs skipped by the rate limit in state TIME_WAIT
  TcpAckSkippedChallenge ACKs c Challenge ACKs skipped by the rate limit
  TcpTw connections c Sockets that completed TIME_WAIT
  TcpTwRecycled connections c TIME_WAIT sockets reused early
  TcpTwKilled connections c Sockets that completed a shortened TIME_WAIT
  TcpPawsActive packets c SYN-ACKs rejected because of an old timestamp (PAWS)
  TcpPawsEstab packets c Dropped on established connections because of an old timestamp (PAWS)
  TcpOrigDataSent segments c Data segments sent, excluding retransmissions
  TcpDelivered segments c Data segments delivered to peers, including retransmissions
  TcpDeliveredCe segments c Data segments delivered with the ECN mark Congestion Experienced (CE)
  TcpAutoCorking times c Small writes delayed so that they could be coalesced (autocorking)
  TcpBusyPollRxPackets packets c Received by busy polling
  TcpHystartTrainDetect times c HyStart ended slow start because of the ACK train length
  TcpHystartTrainCwnd segments c Sum of the congestion windows at the events in TcpHystartTrainDetect
  TcpHystartDelayDetect times c HyStart ended slow start because the round-trip time increased
  TcpHystartDelayCwnd segments c Sum of the congestion windows at the events in TcpHystartDelayDetect
  TcpMtupFail times c Failed path MTU probes
  TcpMtupSuccess times c Successful path MTU probes
  TcpTimeoutRehash times c Flow rehashed to try another path after a timeout
  TcpDuplicateDataRehash times c Flow rehashed to try another path after receiving duplicate data
  TcpPlbRehash times c Flow rehashed to try another path because of congestion (PLB)
  TcpMd5NotFound segments c Segments missing the expected MD5 signature
  TcpMd5Unexpected segments c Segments with an unexpected MD5 signature
  TcpMd5Failure segments c Segments with an invalid MD5 signature
`;

const ICMP = `
  IcmpInMsgs messages c ICMP messages received
  IcmpInErrors messages c Received with errors
  IcmpInCsumErrors messages c Received with a checksum error
  IcmpOutMsgs messages c ICMP messages sent
  IcmpOutErrors messages c Not sent because of an error
  IcmpOutRateLimitGlobal messages c Not sent because of the global ICMP rate limit
  IcmpOutRateLimitHost messages c Not sent because of the per-destination ICMP rate limit
`;

/** Types of ICMP messages: each is counted as `IcmpIn…` and `IcmpOut…`. */
const ICMP_TYPES: Readonly<Record<string, string>> = {
  DestUnreachs: 'destination unreachable',
  TimeExcds: 'time exceeded',
  ParmProbs: 'parameter problem',
  SrcQuenchs: 'source quench',
  Redirects: 'redirect',
  Echos: 'echo request (ping)',
  EchoReps: 'echo reply',
  Timestamps: 'timestamp request',
  TimestampReps: 'timestamp reply',
  AddrMasks: 'address mask request',
  AddrMaskReps: 'address mask reply',
};

/**
 * Returns the 216 host fields that tcpmon exports since 2023-10-09 (its commit 91c4bc1), by name.
 * `parseTable` reads the tables above.
 */
export function netFields(parseTable: (text: string) => Map<string, Field>): Map<string, Field> {
  const types = Object.entries(ICMP_TYPES).flatMap(([suffix, type]) => [
    `IcmpIn${suffix} messages c Received: ${type}`,
    `IcmpOut${suffix} messages c Sent: ${type}`,
  ]);
  return parseTable(
    [IP, UDP, TCP, TCP_EXTENDED, ICMP, types.join('\n')].map((part) => part.trim()).join('\n'),
  );
}
