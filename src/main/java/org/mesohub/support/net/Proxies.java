package org.mesohub.support.net;

import io.vertx.core.net.ProxyOptions;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses a proxy by {@code http_proxy}, {@code https_proxy}, {@code all_proxy} and {@code
 * no_proxy}, in lower or upper case. Loopback addresses are never proxied.
 */
public record Proxies(Map<String, String> environment) {
  public Optional<WebAddress> of(WebAddress target) {
    return setting(target, target.isSecure() ? "https_proxy" : "http_proxy").map(Proxies::parse);
  }

  /** The value of a proxy variable, or else of {@code all_proxy}; empty for an exempt target. */
  public Optional<String> setting(WebAddress target, String name) {
    return isExempt(target) ? Optional.empty() : variable(name).or(() -> variable("all_proxy"));
  }

  /**
   * The proxy for a request of Vert.x.
   *
   * @throws FetchException if the variable names one that is not supported
   */
  public Optional<ProxyOptions> optionsFor(WebAddress target) {
    return of(target).map(Proxies::options);
  }

  /** Reads {@code [http://][user:password@]host:port}; empty for anything else. */
  public static Optional<WebAddress> tryParse(String value) {
    return WebAddress.tryParse(WebAddress.isUrl(value) ? value : "http://" + value)
        .filter(proxy -> !proxy.isSecure());
  }

  public static ProxyOptions options(WebAddress proxy) {
    var options = new ProxyOptions().setHost(proxy.host()).setPort(proxy.port());
    String[] login = proxy.userInfo().split(":", 2);
    return login.length < 2 ? options : options.setUsername(login[0]).setPassword(login[1]);
  }

  private static WebAddress parse(String value) {
    return tryParse(value)
        .orElseThrow(() ->
            FetchException.permanent(
                "the proxy in http_proxy, https_proxy or all_proxy is not supported; expected"
                    + " http://host:port"));
  }

  private boolean isExempt(WebAddress target) {
    String host = target.host();
    List<String> entries =
        List.of(variable("no_proxy").orElse("").toLowerCase(Locale.ROOT).split("[,\\s]+"));
    return host.matches("localhost|127(\\.[0-9]+){3}|\\[::1\\]")
        || new AddressRanges(entries).contains(host)
        || entries.stream()
            .map(entry -> entry.replaceFirst("^\\*?\\.", ""))
            .map(entry -> entry.replaceFirst(":" + target.port() + "$", ""))
            .anyMatch(entry -> entry.equals("*") || ("." + host).endsWith("." + entry));
  }

  private Optional<String> variable(String name) {
    return Stream.of(name, name.toUpperCase(Locale.ROOT))
        .map(key -> environment.getOrDefault(key, "").strip())
        .filter(value -> !value.isEmpty())
        .findFirst();
  }
}
