package org.mesohub.grpc;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The hosts by which a node without tokens may be addressed: loopback names, IP addresses, which
 * DNS cannot rebind, and configured names. Case, a port and a final dot do not matter. Immutable.
 */
public final class AllowedHosts {
  private static final String WILDCARD = "*";

  private static final Pattern IP_ADDRESS =
      Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}|\\[[0-9a-f:.]{2,45}]");
  private static final Pattern PORT = Pattern.compile(":[0-9]{0,5}\\z");

  /** Allows every host, for a node that is protected by tokens. */
  public static final AllowedHosts ANY = new AllowedHosts(List.of(WILDCARD));

  private final Set<String> names;

  /**
   * @param names host names; {@code *.example.org} stands for all below that domain, {@code *} for
   *     any
   */
  public AllowedHosts(Collection<String> names) {
    this.names = names.stream().map(AllowedHosts::name).collect(Collectors.toUnmodifiableSet());
  }

  boolean isAny() {
    return names.contains(WILDCARD);
  }

  /**
   * @param authority a host, with or without a port
   */
  boolean acceptsHost(String authority) {
    String host = name(authority);
    return host.isEmpty() || IP_ADDRESS.matcher(host).matches() || isTrusted(host);
  }

  private boolean isTrusted(String host) {
    // RFC 6761 reserves the names below localhost for loopback.
    return host.equals("localhost")
        || host.endsWith(".localhost")
        || names.contains(host)
        || names.stream()
            .anyMatch(name -> name.startsWith(WILDCARD) && host.endsWith(name.substring(1)));
  }

  private static String name(String authority) {
    String host = PORT.matcher(authority.toLowerCase(Locale.ROOT)).replaceFirst("");
    return host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
  }
}
