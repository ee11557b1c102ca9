package org.mesohub.node;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import org.jspecify.annotations.Nullable;
import org.mesohub.cluster.bus.ClusteredBus.Bind;
import org.mesohub.node.host.HostNames;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Chooses where a member listens for the other members. */
final class BindAddress {
  private static final Logger LOG = LoggerFactory.getLogger(BindAddress.class);
  private static final String ALL_INTERFACES = "0.0.0.0";

  /** The address of a machine's own name in Debian's /etc/hosts. */
  private static final String DEBIAN_SELF = "127.0.1.1";

  private BindAddress() {}

  /**
   * The configured address, or else the member's host. If other machines cannot connect to the
   * host's local address, as behind NAT, the TLS ports bind all interfaces, and discovery binds the
   * one that leads to the other members. Blocks while it resolves names.
   */
  static Bind choose(Members members, @Nullable String configured, boolean tls) {
    String host = members.self().host();
    try {
      InetAddress own = InetAddress.getByName(host);
      if (configured != null) {
        InetAddress chosen = InetAddress.getByName(configured);
        if (!isLocal(chosen)) {
          throw new IllegalStateException(
              "cluster.bind: %s is not an address of this machine; correct or remove it"
                  .formatted(configured));
        }
        return new Bind(chosen.getHostAddress(), configured);
      }
      if (own.isLoopbackAddress() ? isSingleMachine(members, own) : isLocal(own)) {
        // The bus binds before it has the system's resolver, and its own lacks names such as mDNS.
        return new Bind(own.getHostAddress(), host);
      }
      String reason =
          "this member's host %s (%s) is not an external address of this machine"
              .formatted(host, own.getHostAddress());
      if (!tls || members.self().isLoopback()) {
        throw new IllegalStateException(reason + ": set a host that the other members can reach");
      }
      String discovery = routeSource(members);
      LOG.info(
          "{}; binding all interfaces, and {} for discovery (see cluster.bind)", reason, discovery);
      return new Bind(ALL_INTERFACES, discovery);
    } catch (IOException e) {
      throw new IllegalStateException(
          "cannot resolve the host of this member or cluster.bind: " + e.getMessage(), e);
    }
  }

  private static boolean isLocal(InetAddress address) throws IOException {
    return address.isAnyLocalAddress()
        || address.isLoopbackAddress()
        || NetworkInterface.getByInetAddress(address) != null;
  }

  /** The local address of the route to a remote member. Connecting a UDP socket sends nothing. */
  private static String routeSource(Members members) {
    for (Member other : members.others()) {
      try (var socket = new DatagramSocket()) {
        socket.connect(new InetSocketAddress(other.host(), other.discoveryPort()));
        if (!socket.getLocalAddress().isLoopbackAddress()) {
          return socket.getLocalAddress().getHostAddress();
        }
      } catch (IOException e) {
        LOG.debug("no route to member {}", other.id(), e);
      }
    }
    return HostNames.address();
  }

  /**
   * Whether a host's loopback address is intended. A sole member with the machine's own name
   * expects others, to whom that name has another address.
   */
  private static boolean isSingleMachine(Members members, InetAddress own) {
    Member self = members.self();
    boolean machineName =
        own.getHostAddress().equals(DEBIAN_SELF)
            || self.host().replaceFirst("\\..*", "").equalsIgnoreCase(HostNames.shortName());

    return members.others().stream().noneMatch(BindAddress::isRemote)
        && (self.isLoopback() || !machineName || !members.others().isEmpty());
  }

  private static boolean isRemote(Member member) {
    try {
      return !InetAddress.getByName(member.host()).isLoopbackAddress();
    } catch (UnknownHostException e) {
      return true;
    }
  }
}
