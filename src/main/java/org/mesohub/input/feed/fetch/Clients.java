package org.mesohub.input.feed.fetch;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.auth.CredentialsProviderBuilder;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClientBuilder;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.impl.routing.DefaultProxyRoutePlanner;
import org.apache.hc.client5.http.impl.routing.DefaultRoutePlanner;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.client5.http.ssl.HostnameVerificationPolicy;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultHttpResponseParserFactory;
import org.apache.hc.core5.ssl.SSLContexts;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;
import org.mesohub.UsageException;
import org.mesohub.support.net.WebAddress;

/**
 * Makes an HTTP client for each request. It follows no redirect, repeats nothing, keeps no cookie
 * and decodes no content, because {@link Fetcher} and {@link Download} have their own rules.
 */
final class Clients {
  private static final Http1Config LIMITS =
      Http1Config.custom().setMaxLineLength(64 << 10).setMaxHeaderCount(500).build();

  private final Timeout timeout;
  private final SSLContext tls;

  /**
   * @param timeout longest wait for a connection or for the next bytes
   * @param authority PEM file of the CAs to trust; null for those of the system
   */
  Clients(Duration timeout, @Nullable Path authority) {
    this.timeout = Timeout.ofMilliseconds(Math.min(Integer.MAX_VALUE, timeout.toMillis()));
    this.tls = authority == null ? SSLContexts.createSystemDefault() : trusting(authority);
  }

  private static SSLContext trusting(Path authority) {
    try (InputStream in = Files.newInputStream(authority)) {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      for (Certificate one : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        store.setCertificateEntry("ca" + store.size(), one);
      }
      if (store.size() == 0) {
        throw new CertificateException("it has no certificates");
      }
      return SSLContexts.custom().loadTrustMaterial(store, null).build();
    } catch (IOException | GeneralSecurityException e) {
      throw new UsageException(
          "--url-ca %s cannot be used (%s); expected a PEM file".formatted(authority, e));
    }
  }

  long timeoutMillis() {
    return timeout.toMilliseconds();
  }

  /**
   * @param proxy null for a direct connection; only that gets its credentials
   */
  CloseableHttpClient create(@Nullable WebAddress proxy) {
    var connections =
        PoolingHttpClientConnectionManagerBuilder.create()
            .setTlsSocketStrategy(
                new DefaultClientTlsStrategy(tls, HostnameVerificationPolicy.BUILTIN, null))
            .setConnectionFactory(
                ManagedHttpClientConnectionFactory.builder()
                    .http1Config(LIMITS)
                    .responseParserFactory(new DefaultHttpResponseParserFactory(LIMITS))
                    .build())
            .setDefaultConnectionConfig(
                ConnectionConfig.custom()
                    .setConnectTimeout(timeout)
                    .setSocketTimeout(timeout)
                    .build());
    var credentials = CredentialsProviderBuilder.create();
    if (proxy != null && !proxy.userInfo().isEmpty()) {
      String[] login = proxy.userInfo().split(":", 2);
      credentials.add(host(proxy), login[0], login[1].toCharArray());
    }
    return HttpClientBuilder.create()
        .setConnectionManager(connections.build())
        .setRoutePlanner(
            proxy == null
                ? new DefaultRoutePlanner(null)
                : new DefaultProxyRoutePlanner(host(proxy)))
        .setDefaultCredentialsProvider(credentials.build())
        .setDefaultRequestConfig(RequestConfig.custom().setProtocolUpgradeEnabled(false).build())
        .setUserAgent("mesohub")
        .disableRedirectHandling()
        .disableAutomaticRetries()
        .disableCookieManagement()
        .disableContentCompression()
        .build();
  }

  static HttpHost host(WebAddress at) {
    return new HttpHost(
        at.url().getProtocol(), at.host().replaceAll("^\\[|]$", ""), at.url().getPort());
  }
}
