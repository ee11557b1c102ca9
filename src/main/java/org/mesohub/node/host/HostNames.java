package org.mesohub.node.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;

/** How this machine is known to others. The methods block. */
public final class HostNames {
  private static final Path LINUX_NAME = Path.of("/proc/sys/kernel/hostname");

  private HostNames() {}

  /** The host name without its domain; empty if it is unknown. */
  public static String shortName() {
    try {
      // Java reveals the name only if it resolves.
      String name =
          Files.exists(LINUX_NAME)
              ? Files.readString(LINUX_NAME)
              : InetAddress.getLocalHost().getHostName();
      return name.strip().replaceFirst("\\..*", "");
    } catch (IOException e) {
      return "";
    }
  }

  /** The first IPv4 address that other machines may reach, or else that of loopback. */
  public static String address() {
    try {
      return NetworkInterface.networkInterfaces()
          .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
          .flatMap(NetworkInterface::inetAddresses)
          .filter(one ->
              one instanceof Inet4Address && !one.isLoopbackAddress() && !one.isLinkLocalAddress())
          .findFirst()
          .orElse(InetAddress.getLoopbackAddress())
          .getHostAddress();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
