package org.mesohub.federation;

import io.vertx.core.Future;
import io.vertx.core.net.ProxyOptions;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.settings.Settings;
import org.mesohub.federation.FederationSettings.Endpoint;
import org.mesohub.proto.internal.v1.PartnerLink;
import org.mesohub.support.net.Proxies;
import org.mesohub.support.net.WebAddress;
import org.mesohub.support.tls.PinnedKey;

/**
 * How this cluster connects with a partner by invitation.
 *
 * @param key the key of this cluster
 * @param listener opens this node's partner listener if necessary, and supplies its loopback port
 * @param settings where the link is stored; null during a join
 */
public record LinkRoute(
    PartnerLink link,
    PinnedKey key,
    Supplier<Future<Integer>> listener,
    @Nullable Settings settings) {
  /**
   * Converts {@code host:port} or a URL to its stored form; fails as INVALID.
   *
   * @param tls whether a port other than 443 is assumed to have TLS
   */
  public static String url(String address, boolean tls) {
    Optional<String> url =
        WebAddress.isUrl(address)
            ? Optional.of(address)
            : HostPort.parse(address)
                .map(at -> (tls || at.port() == 443 ? "https://" : "http://") + at);
    return url.flatMap(WebAddress::tryParse)
        .filter(at ->
            at.port() > 0 && at.userInfo().isEmpty() && HostPort.parse(authority(at)).isPresent())
        .map(at -> (at.isSecure() ? "https://" : "http://") + authority(at))
        .orElseThrow(() ->
            ApiException.invalid(
                "--address: expected HOST:PORT, or a URL without credentials such as https://hub.example.org"));
  }

  /** The host and port of a result of {@link #url}. */
  public static HostPort hostPort(String url) {
    return HostPort.parse(authority(WebAddress.parse(url))).orElseThrow();
  }

  private static String authority(WebAddress url) {
    return url.host() + ":" + url.port();
  }

  /** The partner's public ports, verified ones first; none if it opens the connections. */
  public List<HostPort> addresses() {
    return Stream.concat(link.getVerifiedList().stream(), link.getAddressesList().stream())
        .map(LinkRoute::hostPort)
        .distinct()
        .toList();
  }

  /** Rejects malformed URLs, wildcards and a remote inviter's loopback. Resolves no names. */
  boolean mayProbe(String url) {
    boolean local = addresses().stream().anyMatch(HostPort::isLoopback);
    return WebAddress.tryParse(url)
        .flatMap(at -> HostPort.parse(authority(at)))
        .filter(at -> !at.isWildcard() && (local || !at.isLoopback()))
        .isPresent();
  }

  public boolean hasTls(Endpoint endpoint) {
    String url = "https://" + endpoint;
    return link.getAddressesList().contains(url) || link.getMembersMap().containsValue(url);
  }

  /** Null for a direct connection; fails as INVALID. */
  public @Nullable ProxyOptions proxy() {
    String text = link.getProxy();
    if (text.isEmpty()) {
      return null;
    }
    return Proxies.tryParse(text)
        .map(Proxies::options)
        .orElseThrow(() ->
            ApiException.invalid(
                "the proxy of --proxy or https_proxy is not supported: expected http://[user:password@]host:port, or --proxy none"));
  }

  /** Omits the key and the proxy's password. */
  @Override
  public String toString() {
    return "LinkRoute" + addresses();
  }
}
