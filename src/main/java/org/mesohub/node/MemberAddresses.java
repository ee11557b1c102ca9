package org.mesohub.node;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.api.config.ConfigSource;
import org.mesohub.api.config.HostPort;
import org.mesohub.storage.placement.Member;

/** Chooses the addresses of a new member on this machine. The methods block. */
final class MemberAddresses {
  private static final int BUS_PORT = 7201;
  private static final int INTERNAL_PORT = 7301;
  private static final int PUBLIC_PORT = 8080;
  private static final int OFFSETS = 100;

  private MemberAddresses() {}

  /**
   * The usual ports, or the next ones that are free. Nodes that share a machine begin at different
   * offsets, so that they can join at the same time.
   *
   * @param listen its port is 0 if that is to be chosen too
   */
  static Member choose(String id, int number, String host, HostPort listen, List<Member> others) {
    requireUsable(host);
    List<Member> neighbours = others.stream().filter(one -> one.host().equals(host)).toList();
    int first = neighbours.isEmpty() ? 0 : number - 1;
    for (int attempt = 0; attempt < OFFSETS; attempt++) {
      int offset = (first + attempt) % OFFSETS;
      int discovery = ConfigSource.DISCOVERY_PORT + offset;
      int port = listen.port() == 0 ? PUBLIC_PORT + offset : listen.port();
      if (neighbours.stream().noneMatch(one -> one.discoveryPort() == discovery)
          && Stream.of(discovery, BUS_PORT + offset, INTERNAL_PORT + offset)
              .allMatch(one -> isFree(new InetSocketAddress(one)))
          && (listen.port() != 0 || isFree(new InetSocketAddress(port)))) {
        return new Member(
            id,
            number,
            host,
            discovery,
            BUS_PORT + offset,
            INTERNAL_PORT + offset,
            new HostPort(host, port).toString(),
            true);
      }
    }
    throw ApiException.invalid(
        "this machine has no free ports for a member: configure cluster.members, and use mesohub node add");
  }

  static void requireUsable(String host) {
    var address = new HostPort(host, 0);
    if (HostPort.parse(address.toString()).isEmpty()
        || address.isWildcard()
        || new InetSocketAddress(host, 0).isUnresolved()) {
      throw ApiException.invalid(
          "--host '"
              + host
              + "': expected an address or a resolvable name of this node, without a port");
    }
  }

  static boolean isFree(InetSocketAddress address) {
    try (var socket = new ServerSocket()) {
      socket.bind(address);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** The address from which this machine would call the members. Sends nothing. */
  static String towards(List<Member> members) {
    for (Member member : members) {
      try (var socket = new DatagramSocket()) {
        socket.connect(new InetSocketAddress(member.host(), member.internalPort()));
        InetAddress local = socket.getLocalAddress();
        // Debian resolves the machine's own name to loopback.
        return local.isLoopbackAddress() && !member.isLoopback()
            ? member.host()
            : local.getHostAddress();
      } catch (IOException e) { // another member may have a route
      }
    }
    throw ApiException.invalid(
        "this machine cannot resolve or reach the members %s: check its network, or invite again with --host"
            .formatted(members.stream().map(Member::host).toList()));
  }
}
