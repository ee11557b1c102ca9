package org.mesohub.api.access;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.List;
import java.util.regex.Pattern;
import org.mesohub.support.net.AddressRanges;

/** Finds a client's address behind reverse proxies. Immutable. */
public final class TrustedProxies {
  public static final String HEADER = "x-forwarded-for";

  /** Some load balancers append the client's port. */
  private static final Pattern WITH_PORT = Pattern.compile("^([0-9.]+|\\[.*]):[0-9]+$");

  private final AddressRanges ranges;

  /**
   * @param ranges IP addresses, each with an optional prefix length
   */
  public TrustedProxies(List<String> ranges) {
    this.ranges = new AddressRanges(ranges);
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
    return ranges.contains(text);
  }
}
