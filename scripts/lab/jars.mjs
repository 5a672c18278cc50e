// Fetches the jars of a ZooKeeper or Kafka release with Maven.
import { basename } from 'node:path';
import { resolveJars } from '../maven.mjs';

export const DEFAULT_KAFKA = '3.9.1';

/** What ZooKeeper's distribution contains, and its POM leaves to the user. */
const PROVIDED = [
  'io.dropwizard.metrics:metrics-core:4.1.12.1',
  'org.xerial.snappy:snappy-java:1.1.10.5',
  'commons-cli:commons-cli:1.5.0',
  'com.fasterxml.jackson.core:jackson-databind:2.15.2',
];
const JETTY_9 = ['servlet', 'client'].map((name) => `org.eclipse.jetty:jetty-${name}:9.4.57.v20241219`);
/** From 3.10, the AdminServer uses Jetty 12, and Netty is left to the user too. */
const PROVIDED_FROM_3_10 = [
  'org.eclipse.jetty.ee10:jetty-ee10-servlet:12.1.15',
  'org.eclipse.jetty:jetty-client:12.1.15',
  'io.netty:netty-handler:4.1.138.Final',
  'io.netty:netty-transport-native-epoll:4.1.138.Final',
];
const RELOAD4J = 'org.slf4j:slf4j-reload4j:1.7.36';
const LOGBACK_FOR_SLF4J_2 = 'ch.qos.logback:logback-classic:1.3.15';

/** @param {string} version @returns {string[]} */
export function fetchZooKeeper(version) {
  const provided = [...PROVIDED, ...(/^3\.\d\./.test(version) ? JETTY_9 : PROVIDED_FROM_3_10)];
  const artifacts = [`org.apache.zookeeper:zookeeper:${version}`, ...provided];
  const jars = resolveJars(artifacts);
  const has = (/** @type {RegExp} */ name) => jars.some((jar) => name.test(basename(jar)));
  if (has(/^(?:logback-classic|slf4j-log4j12|slf4j-reload4j)-/)) return jars;
  return resolveJars([...artifacts, has(/^slf4j-api-1\./) ? RELOAD4J : LOGBACK_FOR_SLF4J_2]);
}

/** @param {string} version @returns {string[]} */
export const fetchKafka = (version) =>
  resolveJars([`org.apache.kafka:kafka_2.13:${version}`, RELOAD4J], {
    exclude: ['ch.qos.logback:*', 'org.slf4j:slf4j-log4j12', 'log4j:log4j'],
  });
