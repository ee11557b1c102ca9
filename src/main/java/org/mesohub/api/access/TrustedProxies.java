package org.mesohub.api.access;

import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/** Finds a client's address behind reverse proxies. Immutable. */
public final class TrustedProxies {
  public static final String HEADER = "x-forwarded-for";

  /** Some load balancers append the client's port. */
  private static final Pattern WITH_PORT = Pattern.compile("^([0-9.]+|\\[.*]):[0-9]+$");

  private final List<IpSubnetFilterRule> ranges;

  /**
   * @param ranges IP addresses, each with an optional prefix length
   */
  public TrustedProxies(List<String> ranges) {
    this.ranges = ranges.stream().map(TrustedProxies::range).toList();
  }

  private static IpSubnetFilterRule range(String text) {
    String[] parts = text.split("/", 2);
    InetAddress address =
        Objects.requireNonNull(NetUtil.createInetAddressFromIpAddressString(parts[0]), text);
    int prefix =
        parts.length == 1 ? Byte.SIZE * address.getAddress().length : Integer.parseInt(parts[1]);
    return new IpSubnetFilterRule(address, prefix, IpFilterRuleType.ACCEPT);
  }

  /**
   * The nearest address that is not a trusted proxy. What lies before it is the client's own claim.
   *
   * @param connection the remote address of the connection
   * @param forwarded the values of {@link #HEADER}
   */
  public String client(String connection, List<String> forwarded) {
    String[] hops = String.join(",", forwarded).split(",", -1);
    String client = connection;
    for (int hop = hops.length - 1; hop >= 0 && isTrusted(client); hop--) {
      InetAddress before =
          NetUtil.createInetAddressFromIpAddressString(
              WITH_PORT.matcher(hops[hop].strip()).replaceFirst("$1"));
      if (before == null) {
        break;
      }
      client = before.getHostAddress();
    }
    return client;
  }

  /** Whether an IP address is that of a trusted proxy. */
  public boolean isTrusted(String text) {
    InetAddress address =
        ranges.isEmpty() ? null : NetUtil.createInetAddressFromIpAddressString(text);
    return address != null
        && ranges.stream().anyMatch(range -> range.matches(new InetSocketAddress(address, 0)));
  }
}
