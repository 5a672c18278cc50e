/** A sample archive in `dist`, and the 0-based line at which it opens. */
export interface Sample {
  readonly archive: string;
  readonly log: string;
  readonly line: number;
}

export const SAMPLES = {
  /** Five real servers, with packets and transactions. It opens at the leader's read timeout. */
  incident: { archive: 'sample-incident.tar.zst', log: 'zk-5/zookeeper.log', line: 285 },
  /** Three real servers, with their hosts' syslogs. It opens at the application's first error. */
  firewall: { archive: 'firewall-incident.tar.zst', log: 'shop-1/checkout.log', line: 663 },
  /** Three real brokers and three servers. It opens where the controller learns that its session expired. */
  kafka: { archive: 'kafka-incident.tar.zst', log: 'mq3/server.log', line: 492 },
  /** Three real pods, with their states and events. It opens at a client's first error. */
  kubernetes: { archive: 'kubernetes-incident.tar.zst', log: 'indexer-558984c754-4db9j/app.log', line: 64 },
  /** One generated hour, with tcpmon exports. It opens at the leader's read timeout. */
  tcpmon: { archive: 'tcpmon-incident.tar.zst', log: 'zk-9-node-143/zookeeper.log', line: 227 },
} satisfies Record<string, Sample>;
