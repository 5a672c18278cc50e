import { t } from '@vscode/l10n';
import type { Server } from '../../../facts/cluster.ts';
import { serverName } from '../../../facts/names.ts';
import { type PeerAddress, showAddress } from '../../../facts/peers/addresses.ts';

/**
 * Returns the caveat that NAT could also explain a peer that is dialed at one address but listens on another.
 */
export const natSentence = (): string => t('A blocked port behind NAT or a port mapping looks the same.');

/** Asks the operator to rule out NAT before correcting an address. */
export const natCheck = (dialed: PeerAddress, peer: Server): string =>
  t(
    'Check whether {0} is meant to be forwarded to {1}. If it is, repair the forwarding or the firewall, and skip the other steps.',
    showAddress(dialed),
    serverName(peer),
  );
