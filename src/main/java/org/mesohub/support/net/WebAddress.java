package org.mesohub.support.net;

import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.UsageException;

/** An HTTP or HTTPS URL. Its credentials are kept apart, and {@link #toString} has no secrets. */
public final class WebAddress {
  private static final Pattern SCHEME = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]+://");
  private static final Pattern USER_INFO = Pattern.compile("(?i)((?:https?:)?//)([^/?#]*)@");
  private static final Pattern SECRET =
      Pattern.compile(
          "(?i)([?&;][^=&;]*(?:token|key|pass|pwd|secret|auth|sig|cred|appid)[^=&;]*=)[^&;]*");

  /** Characters that people type in queries and that must be percent-encoded. */
  private static final String UNSAFE = "\"<>[\\]^`{|}";

  private static final Pattern NON_ASCII = Pattern.compile("[\\x80-\\xFF]");

  private static final int NAME_CHARS_MAX = 64;
  private static final int PORT_MAX = 65_535;

  private final URL url;
  private final String userInfo;

  private WebAddress(URL url, String userInfo) {
    this.url = url;
    this.userInfo = userInfo;
  }

  /** Whether an argument is a URL of any scheme rather than a file. */
  public static boolean isUrl(String argument) {
    return SCHEME.matcher(argument).lookingAt();
  }

  /**
   * @throws UsageException when the text is no HTTP or HTTPS URL
   */
  public static WebAddress parse(String text) {
    return tryParse(text)
        .orElseThrow(() ->
            new UsageException(
                (text.contains("@") ? "a URL with credentials" : masked(text))
                    + " is not of the form http[s]://[user:password@]host[:port]/path;"
                    + " percent-encode / ? and # in a password"));
  }

  public static Optional<WebAddress> tryParse(String text) {
    String withoutFragment = text.strip().replaceFirst("#.*", "");
    Matcher user = USER_INFO.matcher(withoutFragment);
    boolean hasUser = user.lookingAt();
    String rest = hasUser ? user.group(1) + withoutFragment.substring(user.end()) : withoutFragment;
    try {
      var parsed = new URL(rest);
      String scheme = parsed.getProtocol();
      if (!(scheme.equals("http") || scheme.equals("https"))
          || !parsed.getHost().matches("[^\\s\\p{Cntrl}]+")
          || parsed.getPort() > PORT_MAX) {
        return Optional.empty();
      }
      var url = new URL(scheme, parsed.getHost(), parsed.getPort(), encode(parsed.getFile()));
      return Optional.of(new WebAddress(url, hasUser ? decode(user.group(2)) : ""));
    } catch (MalformedURLException e) {
      return Optional.empty();
    }
  }

  private static String encode(String file) {
    var encoded = new StringBuilder(file.startsWith("/") ? "" : "/");
    for (byte b : file.getBytes(StandardCharsets.UTF_8)) {
      if (b <= ' ' || b == 0x7F || UNSAFE.indexOf(b) >= 0) {
        encoded.append('%').append(HexFormat.of().withUpperCase().toHexDigits(b));
      } else {
        encoded.append((char) b);
      }
    }
    return encoded.toString();
  }

  /**
   * Percent-encodes the bytes beyond ASCII, which some programs send as they are.
   *
   * @param sent a request's target or a header, with one character for each byte
   */
  public static String escapeBytes(String sent) {
    return NON_ASCII.matcher(sent).replaceAll(b -> "%%%02X".formatted((int) b.group().charAt(0)));
  }

  private static String decode(String text) {
    return URLDecoder.decode(
        text.replace("+", "%2B").replaceAll("%(?![0-9A-Fa-f]{2})", "%25"), StandardCharsets.UTF_8);
  }

  /** The target of a redirect; empty when it is no HTTP or HTTPS URL. */
  public Optional<WebAddress> resolve(String location) {
    try {
      // URL drops the last path segment for a reference that is only a query.
      String reference = location.startsWith("?") ? url.getPath() + location : location;
      return tryParse(isUrl(location) ? location : new URL(url, reference).toString());
    } catch (MalformedURLException e) {
      return Optional.empty();
    }
  }

  /** Without credentials. */
  public URL url() {
    return url;
  }

  public boolean isSecure() {
    return url.getProtocol().equals("https");
  }

  public String host() {
    return url.getHost().toLowerCase(Locale.ROOT);
  }

  public int port() {
    return url.getPort() < 0 ? url.getDefaultPort() : url.getPort();
  }

  public boolean isSameOrigin(WebAddress other) {
    return isSecure() == other.isSecure() && host().equals(other.host()) && port() == other.port();
  }

  /** {@code user:password}, decoded; empty without credentials. */
  public String userInfo() {
    return userInfo.isEmpty() || userInfo.contains(":") ? userInfo : userInfo + ":";
  }

  /** The credentials as the value of an authorization header. */
  public Optional<String> basic() {
    byte[] bytes = userInfo().getBytes(StandardCharsets.UTF_8);
    return bytes.length == 0
        ? Optional.empty()
        : Optional.of("Basic " + Base64.getEncoder().encodeToString(bytes));
  }

  /** The source name: the last segment of the path, like a file's name, or else the host. */
  public String name() {
    String path = url.getPath().replaceAll(";[^/]*", "").replaceFirst("/+$", "");
    String name = decode(path.substring(path.lastIndexOf('/') + 1)).replaceAll("\\p{Cntrl}", "_");
    boolean fits = name.getBytes(StandardCharsets.UTF_8).length <= 4 * NAME_CHARS_MAX;
    return name.isEmpty() ? host() : fits ? name : name.substring(0, NAME_CHARS_MAX);
  }

  private static String masked(String text) {
    return SECRET.matcher(text).replaceAll("$1***");
  }

  @Override
  public String toString() {
    return masked(url.toString());
  }
}
