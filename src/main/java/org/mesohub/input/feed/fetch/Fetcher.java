package org.mesohub.input.feed.fetch;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.hc.client5.http.ClientProtocolException;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.utils.DateUtils;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpRequest;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.Method;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.io.CloseMode;
import org.jspecify.annotations.Nullable;
import org.mesohub.support.net.FetchException;
import org.mesohub.support.net.Proxies;
import org.mesohub.support.net.WebAddress;

/** Makes GET requests and follows their redirects. Failures are {@link FetchException}s. */
public final class Fetcher {
  private static final int REDIRECTS_MAX = 10;
  private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
  private static final Duration RETRY_AFTER_MAX = Duration.ofDays(1);
  private static final int QUOTED_CHARS_MAX = 80;

  private final Clients clients;
  private final Proxies proxies;

  /**
   * @param timeout longest wait for a connection or for the next bytes
   * @param authority PEM file of the CAs to trust; null for those of the system
   */
  public Fetcher(Duration timeout, Map<String, String> environment, @Nullable Path authority) {
    this.clients = new Clients(timeout, authority);
    this.proxies = new Proxies(environment);
  }

  /** The body of a resource; empty when it still matches the validators. */
  public Optional<Download> get(WebAddress start, Validators known) {
    WebAddress at = start;
    for (int redirects = 0; redirects <= REDIRECTS_MAX; redirects++) {
      CloseableHttpClient client = clients.create(proxies.of(at).orElse(null));
      Download download = null;
      try {
        var request = new BasicClassicHttpRequest(Method.GET, Clients.host(at), at.url().getFile());
        request.setHeader("Accept", "*/*");
        request.setHeader("Accept-Encoding", "gzip");
        (at.isSameOrigin(start) ? start.basic() : at.basic())
            .ifPresent(login -> request.setHeader("Authorization", login));
        boolean conditional = addConditions(request, at, known);

        ClassicHttpResponse response = client.executeOpen(Clients.host(at), request, null);
        int status = response.getCode();
        if (status == HttpStatus.SC_OK || status == HttpStatus.SC_NON_AUTHORITATIVE_INFORMATION) {
          download = new Download(client, response.getEntity(), validators(response, at));
          return Optional.of(download);
        }
        if (status == HttpStatus.SC_NOT_MODIFIED && conditional) {
          return Optional.empty();
        }
        if (!REDIRECTS.contains(status)) {
          throw statusError(response, start, at);
        }
        at = redirect(at, header(response, "Location"));
      } catch (ClientProtocolException e) {
        throw FetchException.permanent("the response is not HTTP; check the scheme and the port");
      } catch (IOException e) {
        throw connectionError(at, e);
      } finally {
        if (download == null) {
          client.close(CloseMode.IMMEDIATE);
        }
      }
    }
    throw FetchException.permanent(
        "more than " + REDIRECTS_MAX + " redirects; the server may require a login or cookies");
  }

  private static boolean addConditions(HttpRequest request, WebAddress at, Validators known) {
    if (!known.url().equals(at.url().toString())) {
      return false;
    }
    if (!known.etag().isEmpty()) {
      request.setHeader("If-None-Match", known.etag());
    }
    if (!known.lastModified().isEmpty()) {
      request.setHeader("If-Modified-Since", known.lastModified());
    }
    return !known.etag().isEmpty() || !known.lastModified().isEmpty();
  }

  private static Validators validators(HttpResponse response, WebAddress at) {
    // A resource can change again within the second of its Last-Modified.
    Instant sent = DateUtils.parseStandardDate(response, "Date");
    Instant modified = DateUtils.parseStandardDate(response, "Last-Modified");
    boolean racy = sent != null && modified != null && !sent.isAfter(modified);
    return new Validators(
        at.url().toString(),
        header(response, "ETag"),
        racy ? "" : header(response, "Last-Modified"));
  }

  private static WebAddress redirect(WebAddress from, String location) {
    WebAddress to =
        Optional.of(location)
            .filter(text -> !text.isEmpty())
            .map(WebAddress::escapeBytes)
            .flatMap(from::resolve)
            .orElseThrow(() ->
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

  private static FetchException statusError(
      HttpResponse response, WebAddress start, WebAddress at) {
    int status = response.getCode();
    String answer =
        ("HTTP " + status + " " + printable(Objects.toString(response.getReasonPhrase(), "")))
                .strip()
            + (at == start ? "" : " from " + at);
    if (status == 408 || status == 429 || (status >= 500 && status != 501)) {
      return FetchException.temporary(
          answer + ": the server is unavailable or busy", retryAfter(response));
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

  private static Duration retryAfter(HttpResponse response) {
    String value = header(response, "Retry-After");
    Instant now =
        Objects.requireNonNullElseGet(DateUtils.parseStandardDate(response, "Date"), Instant::now);
    Instant then = Objects.requireNonNullElse(DateUtils.parseStandardDate(value), now);
    long millis =
        value.matches("[0-9]{1,15}")
            ? Long.parseLong(value) * 1_000
            : Duration.between(now, then).toMillis();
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
                ? "no response for " + clients.timeoutMillis() + " ms; see --timeout"
                : failure.getMessage() + "; check the URL and the server";
    return FetchException.temporary("cannot download from " + server + ": " + why);
  }

  private static String header(HttpResponse response, String name) {
    Header last = response.getLastHeader(name);
    return last == null ? "" : last.getValue().strip();
  }

  /** A server's text, safe for a terminal. */
  static String printable(String text) {
    return text.substring(0, Math.min(text.length(), QUOTED_CHARS_MAX)).replaceAll("\\p{Cc}", "?");
  }
}
