package org.mesohub.input.feed.fetch;

import java.io.IOException;
import java.io.InputStream;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.mesohub.UsageException;
import org.mesohub.support.net.FetchException;
import org.mesohub.support.net.Proxies;
import org.mesohub.support.net.WebAddress;

/** Makes GET requests and follows their redirects. Failures are {@link FetchException}s. */
public final class Fetcher {
  private static final int REDIRECTS_MAX = 10;
  private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
  private static final Duration RETRY_AFTER_MAX = Duration.ofDays(1);
  private static final int QUOTED_CHARS_MAX = 80;
  private static final Pattern NON_ASCII = Pattern.compile("[\\x80-\\xFF]");

  private final int timeoutMillis;
  private final Proxies proxies;
  private final @Nullable SSLSocketFactory tls;

  /**
   * @param timeout longest wait for a connection or for the next bytes
   * @param authority PEM file of the CAs to trust; null for those of the system
   */
  public Fetcher(Duration timeout, Map<String, String> environment, @Nullable Path authority) {
    this.timeoutMillis = (int) Math.min(Integer.MAX_VALUE, timeout.toMillis());
    this.proxies = new Proxies(environment);
    this.tls = authority == null ? null : trusting(authority);
    // By default the JDK withholds the proxy's credentials from a tunnel.
    System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
  }

  private static SSLSocketFactory trusting(Path authority) {
    try (InputStream in = Files.newInputStream(authority)) {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      for (Certificate one : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        store.setCertificateEntry("ca" + store.size(), one);
      }
      if (store.size() == 0) {
        throw new CertificateException("it has no certificates");
      }
      var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context.getSocketFactory();
    } catch (IOException | GeneralSecurityException e) {
      throw new UsageException(
          "--url-ca %s cannot be used (%s); expected a PEM file".formatted(authority, e));
    }
  }

  /** The body of a resource; empty when it still matches the validators. */
  public Optional<Download> get(WebAddress start, Validators known) {
    WebAddress at = start;
    for (int redirects = 0; redirects <= REDIRECTS_MAX; redirects++) {
      HttpURLConnection connection = null;
      Download download = null;
      try {
        connection = open(at);
        Optional<String> login = at.isSameOrigin(start) ? start.basic() : at.basic();
        if (login.isPresent()) {
          connection.setRequestProperty("Authorization", login.get());
        }
        boolean conditional = addConditions(connection, at, known);
        connection = FinalResponse.of(connection);
        int status = connection.getResponseCode();
        if (status == HttpURLConnection.HTTP_OK
            || status == HttpURLConnection.HTTP_NOT_AUTHORITATIVE) {
          download = new Download(connection, validators(connection, at));
          return Optional.of(download);
        }
        if (status == HttpURLConnection.HTTP_NOT_MODIFIED && conditional) {
          return Optional.empty();
        }
        if (!REDIRECTS.contains(status)) {
          throw statusError(connection, start, at);
        }
        at = redirect(at, header(connection, "Location"));
      } catch (IOException e) {
        throw connectionError(at, e);
      } finally {
        if (connection != null && download == null) {
          connection.disconnect();
        }
      }
    }
    throw FetchException.permanent(
        "more than " + REDIRECTS_MAX + " redirects; the server may require a login or cookies");
  }

  private HttpURLConnection open(WebAddress at) throws IOException {
    Optional<WebAddress> proxy = proxies.of(at);
    var connection =
        (HttpURLConnection)
            at.url()
                .openConnection(
                    proxy
                        .map(via -> InetSocketAddress.createUnresolved(via.host(), via.port()))
                        .map(address -> new Proxy(Proxy.Type.HTTP, address))
                        .orElse(Proxy.NO_PROXY));
    if (tls != null && connection instanceof HttpsURLConnection secure) {
      secure.setSSLSocketFactory(tls);
    }
    if (proxy.isPresent() && !proxy.get().userInfo().isEmpty()) {
      connection.setAuthenticator(new ProxyLogin(proxy.get().userInfo()));
    }
    connection.setInstanceFollowRedirects(false);
    connection.setConnectTimeout(timeoutMillis);
    connection.setReadTimeout(timeoutMillis);
    connection.setRequestProperty("User-Agent", "mesohub");
    connection.setRequestProperty("Accept", "*/*");
    connection.setRequestProperty("Accept-Encoding", "gzip");
    return connection;
  }

  private static boolean addConditions(
      HttpURLConnection connection, WebAddress at, Validators known) {
    if (!known.url().equals(at.url().toString())) {
      return false;
    }
    if (!known.etag().isEmpty()) {
      connection.setRequestProperty("If-None-Match", known.etag());
    }
    if (!known.lastModified().isEmpty()) {
      connection.setRequestProperty("If-Modified-Since", known.lastModified());
    }
    return !known.etag().isEmpty() || !known.lastModified().isEmpty();
  }

  private static Validators validators(HttpURLConnection connection, WebAddress at) {
    // A resource can change again within the second of its Last-Modified.
    boolean racy =
        connection.getDate() != 0 && connection.getDate() <= connection.getLastModified();
    return new Validators(
        at.url().toString(),
        header(connection, "ETag"),
        racy ? "" : header(connection, "Last-Modified"));
  }

  private static WebAddress redirect(WebAddress from, String location) {
    WebAddress to =
        Optional.of(location)
            .filter(text -> !text.isEmpty())
            .map(Fetcher::percentEncoded)
            .flatMap(from::resolve)
            .orElseThrow(
                () ->
                    FetchException.permanent(
                        "the server redirects to something that is no HTTP or HTTPS URL; check"
                            + " the URL"));
    if (from.isSecure() && !to.isSecure()) {
      throw FetchException.permanent(
          "the server redirects from HTTPS to "
              + to
              + ", which is not encrypted; to accept that, put that URL");
    }
    return to;
  }

  /** A header has one character per byte, and servers send paths as raw UTF-8. */
  private static String percentEncoded(String header) {
    return NON_ASCII.matcher(header).replaceAll(b -> "%%%02X".formatted((int) b.group().charAt(0)));
  }

  private static FetchException statusError(
      HttpURLConnection connection, WebAddress start, WebAddress at) throws IOException {
    int status = connection.getResponseCode();
    if (status < 0) {
      return FetchException.permanent("the response is not HTTP; check the scheme and the port");
    }
    String answer =
        ("HTTP " + status + " " + printable(Objects.toString(connection.getResponseMessage(), "")))
                .strip()
            + (at == start ? "" : " from " + at);
    if (status == 408 || status == 429 || (status >= 500 && status != 501)) {
      return FetchException.temporary(
          answer + ": the server is unavailable or busy", retryAfter(connection));
    }
    String advice =
        switch (status) {
          case 401, 403 ->
              start.basic().isEmpty()
                  ? "if the server requires a login, use http[s]://user:password@host/path"
                  : at.isSameOrigin(start)
                      ? "check the user and the password"
                      : "credentials do not follow a redirect to another origin; put that URL with them";
          case 407 -> "put the proxy's user:password into http_proxy or https_proxy";
          default -> "check the URL";
        };
    return FetchException.permanent(answer + "; " + advice);
  }

  private static Duration retryAfter(HttpURLConnection connection) {
    String value = header(connection, "Retry-After");
    long now = connection.getDate() != 0 ? connection.getDate() : System.currentTimeMillis();
    long millis =
        value.matches("[0-9]{1,15}")
            ? Long.parseLong(value) * 1_000
            : connection.getHeaderFieldDate("Retry-After", now) - now;
    return Duration.ofMillis(Math.max(0, Math.min(millis, RETRY_AFTER_MAX.toMillis())));
  }

  private FetchException connectionError(WebAddress at, IOException failure) {
    String server =
        at.host()
            + ":"
            + at.port()
            + proxies
                .of(at)
                .map(via -> " through the proxy " + via.host() + ":" + via.port())
                .orElse("");
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof CertificateException) {
        return FetchException.permanent(
            "the certificate of %s is not accepted (%s); check the host name, or name its CA with --url-ca"
                .formatted(server, cause.getMessage()));
      }
    }
    String why =
        failure instanceof UnknownHostException
            ? "no such host; check the URL"
            : failure instanceof SocketTimeoutException
                ? "no response for " + timeoutMillis + " ms; see --timeout"
                : failure.getMessage() + "; check the URL and the server";
    return FetchException.temporary("cannot download from " + server + ": " + why);
  }

  private static String header(HttpURLConnection connection, String name) {
    return Objects.toString(connection.getHeaderField(name), "").strip();
  }

  /** A server's text, safe for a terminal. */
  static String printable(String text) {
    return text.substring(0, Math.min(text.length(), QUOTED_CHARS_MAX)).replaceAll("\\p{Cc}", "?");
  }

  /** Answers the challenges of a proxy, and never those of a server. */
  private static final class ProxyLogin extends Authenticator {
    private final String userInfo;
    private boolean asked;

    ProxyLogin(String userInfo) {
      this.userInfo = userInfo;
    }

    @Override
    protected @Nullable PasswordAuthentication getPasswordAuthentication() {
      if (getRequestorType() != RequestorType.PROXY || asked) {
        return null;
      }
      asked = true;
      int colon = userInfo.indexOf(':');
      return new PasswordAuthentication(
          userInfo.substring(0, colon), userInfo.substring(colon + 1).toCharArray());
    }
  }
}
