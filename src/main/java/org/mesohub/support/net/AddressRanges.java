package org.mesohub.support.net;

import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.Stream;

/** Some IP addresses and ranges of them. No name is ever resolved. Immutable. */
public final class AddressRanges {
  private final List<IpSubnetFilterRule> ranges;

  /**
   * @param texts IP addresses, each with an optional prefix length; other texts match nothing
   */
  public AddressRanges(List<String> texts) {
    this.ranges = texts.stream().flatMap(AddressRanges::range).toList();
  }

  private static Stream<IpSubnetFilterRule> range(String text) {
    String[] parts = text.split("/", 2);
    InetAddress address = NetUtil.createInetAddressFromIpAddressString(parts[0]);
    if (address == null || (parts.length == 2 && !parts[1].matches("[0-9]{1,3}"))) {
      return Stream.empty();
    }
    int bits = Byte.SIZE * address.getAddress().length;
    int prefix = parts.length == 1 ? bits : Integer.parseInt(parts[1]);
    return prefix > bits
        ? Stream.empty()
        : Stream.of(new IpSubnetFilterRule(address, prefix, IpFilterRuleType.ACCEPT));
  }

  /** False for a text that is no IP address. */
  public boolean contains(String text) {
    InetAddress address =
        ranges.isEmpty() ? null : NetUtil.createInetAddressFromIpAddressString(text);
    return address != null
        && ranges.stream().anyMatch(range -> range.matches(new InetSocketAddress(address, 0)));
  }
}
