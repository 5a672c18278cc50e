import type { ConnectionReader, ConnectionValues, FieldSample, SocketSample } from '../../log/connection.ts';
import { formatEndpoint, parseEndpoint } from '../../log/endpoint.ts';
import { lookUp } from '../lookUp.ts';
import { stateName } from './currentNames.ts';
import type { Parser } from './exportSyntax.ts';
import { type Sample, tagValue } from './sample.ts';
import { unquoted } from './values.ts';

/**
 * Creates a reader for tcpmon's samples of a host's TCP connections. `isSelfContained` means that each line
 * can be parsed without the preceding ones.
 */
export const connectionReader = (parser: () => Parser, isSelfContained: boolean): ConnectionReader => ({
  reader: () => {
    const parse = parser();
    return (line) => {
      // Only four of a socket's 53 lines are needed, and searching for a word is cheaper than parsing.
      if (isSelfContained && !NEEDED_FIELD.test(line)) return undefined;
      const sample = parse(line);
      return sample?.measurement === 'tcp' && sample.tags.length > 0 ? socketOf(sample) : undefined;
    };
  },
  fields: (port, socketFields, hostFields) => {
    const parse = parser();
    const ofSocket = anyWordOf(socketFields);
    const ofHost = anyWordOf(hostFields);
    const isWanted = (text: string): boolean =>
      !isSelfContained || (port.test(text) && ofSocket.test(text)) || ofHost.test(text);
    return (text) =>
      (isWanted(text) ? text.split('\n') : []).flatMap((line, index) => {
        const sample = isWanted(line) ? parse(line.trimEnd()) : undefined;
        return sample ? fieldsOf(sample, index) : [];
      });
  },
  whyMissing:
    'Before 2023-10-19, tcpmon ran ss -4, which omits Java’s dual-stack sockets, including ZooKeeper’s.',
});

const anyWordOf = (words: readonly string[]): RegExp => new RegExp(`(?:${words.join('|')})\\b`);

function fieldsOf(sample: Sample, line: number): FieldSample {
  const { stamp, measurement, values } = sample;
  const address = (tag: string): string => {
    const endpoint = parseEndpoint(tagValue(sample, tag) ?? '');
    return endpoint ? formatEndpoint(endpoint) : '';
  };
  const [subject = '', peer] =
    measurement === 'tcp' ? [address('LocalAddr'), address('PeerAddr')] : [tagValue(sample, 'Name')];
  return { stamp, line, host: tagValue(sample, 'Hostname') ?? '', subject, peer, values };
}

function socketOf(sample: Sample): SocketSample {
  const values: { -readonly [Key in keyof ConnectionValues]: ConnectionValues[Key] } = {};
  for (const { name, value } of sample.values) {
    const field = lookUp(FIELDS, name);
    const number = Number(value);
    if (name === 'State') values.state = stateName(unquoted(value)).replace(/^TCP_/, '');
    else if (field && Number.isFinite(number)) values[field] = number;
  }
  return {
    stamp: sample.stamp,
    local: parseEndpoint(tagValue(sample, 'LocalAddr') ?? ''),
    peer: parseEndpoint(tagValue(sample, 'PeerAddr') ?? ''),
    values,
  };
}

const FIELDS: Readonly<Record<string, Exclude<keyof ConnectionValues, 'state'>>> = {
  RetransTotal: 'retransmitted',
  SendQ: 'unackedBytes',
  RecvQ: 'unreadBytes',
};

const NEEDED_FIELD = new RegExp(`\\b(?:State|${Object.keys(FIELDS).join('|')})\\b`);
