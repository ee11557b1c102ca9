package org.mesohub.storage.store.connection;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A connection string, split into what the Java driver implements and the TLS options that it does
 * not. Every option is applied, reported in {@link #warnings} or refused. No message contains a
 * password, even one that lacks its percent-encoding.
 */
final class MongoUri {
  static final String CA_FILE = "tlsCAFile";
  static final String KEY_FILE = "tlsCertificateKeyFile";
  static final String KEY_PASSWORD = "tlsCertificateKeyFilePassword";

  private static final Pattern SHAPE =
      Pattern.compile(
          "(?<server>mongodb(?:\\+srv)?://(?:(?<login>[^@/?]*)@)?(?<hosts>[^@/?]+))"
              + "(?:/(?<database>[^@?]*))?(?:\\?(?<options>.*))?");
  private static final Pattern HOST = Pattern.compile("(\\[[^\\]]+]|[^:]+)(:\\d{1,5})?");

  private static final Set<String> DRIVER_OPTIONS =
      names(
          """
          appName authMechanism authMechanismProperties authSource connectTimeoutMS
          directConnection gssapiServiceName heartbeatFrequencyMS loadBalanced localThresholdMS
          maxConnecting maxIdleTimeMS maxLifeTimeMS maxPoolSize minPoolSize replicaSet retryReads
          retryWrites serverMonitoringMode serverSelectionTimeoutMS socketTimeoutMS srvMaxHosts
          srvServiceName timeoutMS uuidRepresentation waitQueueTimeoutMS wTimeoutMS
          zlibCompressionLevel\
          """);
  private static final Set<String> TLS_VALUES =
      names(CA_FILE + " " + KEY_FILE + " " + KEY_PASSWORD);

  /** Options that durability depends on, each with the only value that needs no warning. */
  private static final Map<String, String> FIXED =
      Map.of(
          "w", "majority",
          "journal", "true",
          "safe", "true",
          "readconcernlevel", "majority",
          "readpreference", "primary");

  private final String base;
  private final List<String> driverOptions = new ArrayList<>();
  private final Map<String, String> tlsValues = new HashMap<>();
  private final List<String> warnings = new ArrayList<>();
  private @Nullable Boolean tls;
  private boolean anyCertificate;
  private boolean anyHostname;

  /** Throws IllegalArgumentException if the text is malformed or cannot be honoured safely. */
  MongoUri(String text) {
    Matcher parts = SHAPE.matcher(text);
    if (!parts.matches()) {
      throw malformed();
    }
    for (String host : parts.group("hosts").split(",", -1)) {
      if (!HOST.matcher(host).matches()) {
        throw malformed();
      }
    }
    // The driver would quote an invalid escape of the password.
    decode(Objects.toString(parts.group("login"), ""));
    base = parts.group("server") + "/" + Objects.toString(parts.group("database"), "");
    for (String option : Objects.toString(parts.group("options"), "").split("[&;]", -1)) {
      if (!option.isEmpty()) {
        read(option);
      }
    }
    resolveTls();
  }

  /** The connection string for the driver; it contains the login password. */
  String forDriver() {
    return driverOptions.isEmpty() ? base : base + "?" + String.join("&", driverOptions);
  }

  /** The decoded value of {@link #CA_FILE}, {@link #KEY_FILE} or {@link #KEY_PASSWORD}. */
  @Nullable String tlsValue(String name) {
    return tlsValues.get(name.toLowerCase(Locale.ROOT));
  }

  boolean acceptsAnyCertificate() {
    return anyCertificate;
  }

  /** Whether the JVM's default trust and key stores do not suffice. */
  boolean customizesTls() {
    return anyCertificate || !tlsValues.isEmpty();
  }

  List<String> warnings() {
    return List.copyOf(warnings);
  }

  private void read(String option) {
    int equals = option.indexOf('=');
    if (equals < 1) {
      throw malformed();
    }
    String name = option.substring(0, equals);
    String key = name.toLowerCase(Locale.ROOT);
    String value = decode(option.substring(equals + 1));
    if (DRIVER_OPTIONS.contains(key)) {
      driverOptions.add(option);
    } else if (TLS_VALUES.contains(key)) {
      tlsValues.put(key, value);
    } else if (option.contains("@")) {
      throw malformed();
    } else if (!FIXED.containsKey(key)) {
      readOther(name, key, value);
    } else if (!value.equalsIgnoreCase(FIXED.get(key))) {
      warnings.add(
          option
              + " is overridden: writes wait for the journal of a majority, and reads go to the"
              + " primary. Remove the option.");
    }
  }

  private void readOther(String name, String key, String value) {
    switch (key) {
      case "tls", "ssl" -> {
        boolean enabled = flag(name, value);
        if (tls != null && tls != enabled) {
          throw new IllegalArgumentException("tls and ssl contradict each other. Keep one.");
        }
        tls = enabled;
      }
      case "tlsinsecure", "tlsallowinvalidcertificates" -> anyCertificate |= flag(name, value);
      case "tlsallowinvalidhostnames", "sslinvalidhostnameallowed" ->
          anyHostname |= flag(name, value);
      case "tlsdisableocspendpointcheck", "tlsdisablecertificaterevocationcheck" -> {
        if (!flag(name, value)) {
          warnings.add(name + " has no effect: revocation is not checked. Remove the option.");
        }
      }
      case "compressors" -> readCompressors(value);
      default -> {
        if (key.startsWith("tls") || key.startsWith("ssl") || key.startsWith("proxy")) {
          throw new IllegalArgumentException(
              "option %s is not supported. Remove it; certificates are set by %s and %s."
                  .formatted(name, CA_FILE, KEY_FILE));
        }
        warnings.add(
            "option " + name + " is not supported and has no effect. Correct or remove it.");
      }
    }
  }

  /** The driver would negotiate snappy and then fail, because its library is not bundled. */
  private void readCompressors(String value) {
    List<String> usable = new ArrayList<>();
    for (String compressor : value.split(",", -1)) {
      if (compressor.equals("zlib") || compressor.equals("zstd")) {
        usable.add(compressor);
      } else {
        warnings.add("compressor " + compressor + " is not supported. Use zstd or zlib.");
      }
    }
    if (!usable.isEmpty()) {
      driverOptions.add("compressors=" + String.join(",", usable));
    }
  }

  private void resolveTls() {
    if (tlsValue(KEY_PASSWORD) != null && tlsValue(KEY_FILE) == null) {
      throw new IllegalArgumentException(
          KEY_PASSWORD + " is set without " + KEY_FILE + ". Add the file.");
    }
    if (Boolean.FALSE.equals(tls)) {
      if (!tlsValues.isEmpty()) {
        throw new IllegalArgumentException(
            "tls=false contradicts the certificate files. Remove one or the other.");
      }
      driverOptions.add("tls=false");
    } else if (tls != null || customizesTls() || anyHostname) {
      driverOptions.add("tls=true");
      if (anyCertificate || anyHostname) {
        driverOptions.add("tlsAllowInvalidHostnames=true");
        warnings.add(
            "the server's %s is not verified, so the server can be impersonated. Use this only for tests."
                .formatted(anyCertificate ? "certificate" : "host name"));
      }
    }
  }

  private static boolean flag(String name, String value) {
    return switch (value.toLowerCase(Locale.ROOT)) {
      case "true", "yes", "1" -> true;
      case "false", "no", "0" -> false;
      default -> throw new IllegalArgumentException("option " + name + " must be true or false.");
    };
  }

  private static String decode(String text) {
    try {
      return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException quotesTheText) {
      throw malformed();
    }
  }

  private static Set<String> names(String list) {
    return Set.of(list.toLowerCase(Locale.ROOT).split("\\s+", -1));
  }

  private static IllegalArgumentException malformed() {
    return new IllegalArgumentException(
        "expected mongodb://[user:password@]host[:port][,...][/database][?name=value&...]."
            + " Percent-encode @ : / ? & ; and % in passwords, for example @ as %40.");
  }
}
