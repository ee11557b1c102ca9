package org.mesohub.api;

import java.util.List;

/**
 * The settings of a peer, like an entry of {@code peers} in the configuration. Unset texts are
 * empty.
 *
 * @param endpoints each as host:port
 * @param dial empty, in, out or contract
 * @param token the credential that this cluster presents to it
 * @param fingerprint SHA-256 of its certificate
 * @param authority trusted certificates in PEM, or {@code system}
 */
public record PeerSettings(
    String cluster,
    List<String> endpoints,
    String dial,
    String token,
    String fingerprint,
    String authority) {
  public PeerSettings {
    endpoints = List.copyOf(endpoints);
  }

  /** Omits the token, which is secret. */
  @Override
  public String toString() {
    return "PeerSettings[cluster=" + cluster + ", endpoints=" + endpoints + "]";
  }
}
