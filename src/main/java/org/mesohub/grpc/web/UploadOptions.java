package org.mesohub.grpc.web;

import static org.mesohub.api.ApiException.invalid;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.GivenColumns;
import org.mesohub.api.PutOptions;
import org.mesohub.grpc.wire.RequestCodec;
import org.mesohub.observation.TimeExpression;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutToken;
import org.mesohub.support.hash.Sha256;

/**
 * The options of an upload, from its URL and its idempotency key.
 *
 * @param file the name in the path, else the source
 * @param strict whether a rejected row or cell makes the response an error
 */
record UploadOptions(PutHeader header, String file, boolean strict, boolean isIgnored) {
  static final String KEY_HEADER = "Idempotency-Key";

  /** The source of an upload that names none. */
  static final String DEFAULT_SOURCE = "upload";

  static final List<String> PARAMETERS =
      List.of(
          "source",
          "licence",
          "network",
          "station",
          "zone",
          "date",
          "format",
          "mapping",
          "time-format",
          "decimal",
          "encoding",
          "table-interval",
          "sheet",
          "dry-run",
          "preview",
          "accept",
          "remember",
          "strict",
          "replace",
          "replace-all",
          "column",
          "units");

  /** ChirpStack appends this parameter to the URL of a webhook. */
  private static final String WEBHOOK_EVENT = "event";

  /** ChirpStack's events besides {@code up}. Any other value may be another sender's. */
  private static final Set<String> EVENTS_WITHOUT_READINGS =
      Set.of("join", "status", "ack", "txack", "log", "error", "location", "integration");

  private static final Map<String, String> ALIASES =
      Map.of("timeFormat", "time-format", "tableInterval", "table-interval", "dryRun", "dry-run");

  /** The parameters that decide which rows a body yields. */
  private static final List<String> KEY_SCOPE =
      List.of(
          "network",
          "station",
          "zone",
          "date",
          "mapping",
          "time-format",
          "decimal",
          "table-interval");

  /** A blank that was the plus sign of an offset or of {@code now+1h}. */
  private static final Pattern LOST_PLUS = Pattern.compile("(?<=:[0-9.]{2,12}|^now) (?=[0-9])");

  private static final Pattern HEADER_FIELD = Pattern.compile("^header\\.(?:default_)?(\\w+)");

  /**
   * Fails as INVALID, naming the parameter.
   *
   * @param path as sent
   * @param query as sent; null for none
   * @param keys the values of the idempotency header
   */
  static UploadOptions parse(
      String path, @Nullable String query, List<String> keys, String principal, long nowMicros) {
    Map<String, String> given = parameters(query == null ? "" : query);
    String name = name(path);
    String source = text(given, "source").isEmpty() ? name : text(given, "source");
    boolean replace = flag(given, "replace") || flag(given, "replace-all");
    if (source.isEmpty() && replace) {
      throw invalid("replace: name the source to replace, with source=NAME or /observations/NAME");
    }
    boolean accept = flag(given, "accept");
    boolean remember = flag(given, "remember");
    PutHeader.Builder header =
        PutHeader.newBuilder()
            .setSource(source.isEmpty() ? DEFAULT_SOURCE : source)
            .setLicence(text(given, "licence"))
            .setDefaultNetwork(text(given, "network"))
            .setStation(text(given, "station"))
            .setZone(text(given, "zone").replace(' ', '+'))
            .setAboutUs(date(text(given, "date"), nowMicros))
            .setFormat(text(given, "format"))
            .setAccept(accept)
            .setRemember(remember)
            .setReportQuestions(true)
            .setEncoding(text(given, "encoding"))
            .setSheet(text(given, "sheet"))
            .setMapping(text(given, "mapping"))
            .setTimeFormat(text(given, "time-format"))
            .setDecimal(text(given, "decimal"))
            .setIntervalS(interval(text(given, "table-interval")))
            .setDryRun(flag(given, "dry-run") || flag(given, "preview"))
            .setPreview(flag(given, "preview"))
            .setReplace(replace)
            .setReplaceAll(flag(given, "replace-all"));
    try {
      GivenColumns.addTo(header, text(given, "column").lines().toList(), text(given, "units"));
    } catch (IllegalArgumentException e) {
      throw invalid(String.valueOf(e.getMessage()));
    }
    if (!keys.isEmpty()) {
      header.setToken(token(keys, principal, given, header.getReplace()));
    }
    return new UploadOptions(
        validated(header.build()),
        name.isEmpty() ? header.getSource() : name,
        flag(given, "strict"),
        EVENTS_WITHOUT_READINGS.contains(text(given, WEBHOOK_EVENT)));
  }

  private static PutHeader validated(PutHeader header) {
    try {
      RequestCodec.options(header, "");
      return header;
    } catch (ApiException e) {
      throw invalid(
          HEADER_FIELD
              .matcher(String.valueOf(e.getMessage()))
              .replaceFirst(field -> field.group(1).replace('_', '-')));
    }
  }

  private static String name(String path) {
    String prefix = UploadTranscoder.PATH + "/";
    return path.startsWith(prefix) ? decoded("the path", path.substring(prefix.length())) : "";
  }

  /** Only an ampersand separates parameters: a semicolon may be part of a mapping. */
  private static Map<String, String> parameters(String query) {
    var given = new HashMap<String, String>();
    for (String pair : query.split("&", -1)) {
      if (pair.isEmpty()) {
        continue;
      }
      String[] parts = pair.replace('+', ' ').split("=", 2);
      String spelled = decoded("a parameter's name", parts[0]);
      String name = ALIASES.getOrDefault(spelled, spelled);
      if (!PARAMETERS.contains(name) && !name.equals(WEBHOOK_EVENT)) {
        throw invalid(
            "unknown parameter '%s': expected %s".formatted(name, String.join(", ", PARAMETERS)));
      }
      String value = parts.length == 1 ? "" : decoded(name, parts[1]);
      if (name.equals("column")) {
        given.merge(name, value, (earlier, later) -> earlier + "\n" + later);
      } else if (given.put(name, value) != null && !name.equals(WEBHOOK_EVENT)) {
        throw invalid(name + ": given more than once; give each parameter once");
      }
    }
    return given;
  }

  /**
   * Percent-decodes strictly, where the JDK would substitute characters silently.
   *
   * @param text each character is a byte of the request
   */
  private static String decoded(String subject, String text) {
    var bytes = new ByteArrayOutputStream(text.length());
    try {
      for (int at = 0; at < text.length(); at++) {
        if (text.charAt(at) == '%') {
          bytes.write(HexFormat.fromHexDigits(text, at + 1, at + 3));
          at += 2;
        } else {
          bytes.write(text.charAt(at));
        }
      }
      return StandardCharsets.UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(bytes.toByteArray()))
          .toString();
    } catch (CharacterCodingException | IllegalArgumentException | IndexOutOfBoundsException e) {
      throw invalid(subject + ": expected percent-encoded UTF-8; write a percent sign as %25");
    }
  }

  private static String text(Map<String, String> given, String name) {
    return given.getOrDefault(name, "");
  }

  private static boolean flag(Map<String, String> given, String name) {
    String value = given.getOrDefault(name, "false");
    return switch (value.toLowerCase(Locale.ROOT)) {
      case "", "true", "1", "yes" -> true;
      case "false", "0", "no" -> false;
      default -> throw invalid("%s '%s': expected true or false".formatted(name, value));
    };
  }

  private static long date(String text, long nowMicros) {
    if (text.isEmpty()) {
      return 0;
    }
    return PutOptions.aboutField(
        TimeExpression.micros(LOST_PLUS.matcher(text).replaceFirst("+"), nowMicros)
            .orElseThrow(
                () -> invalid("date '" + text + "': expected " + TimeExpression.EXPECTED)));
  }

  private static int interval(String text) {
    if (text.isEmpty()) {
      return 0;
    }
    long seconds = TimeExpression.seconds(text).orElse(0);
    if (seconds <= 0 || seconds > Integer.MAX_VALUE) {
      throw invalid(
          "table-interval '" + text + "': expected a duration such as 30s, 10m, 1h or 1d");
    }
    return (int) seconds;
  }

  /**
   * Derives a put token from the idempotency key. Keys have no order, so each is a client of its
   * own: as sequences of one client, the expiry watermark of one key would reject others. The log
   * compares only the bytes of a repeated put, so the options that change their meaning are part of
   * the client's name. Otherwise the same file for a second station would be treated as a replay
   * and never stored.
   */
  private static PutToken token(
      List<String> keys, String principal, Map<String, String> given, boolean replace) {
    if (keys.size() > 1 || keys.get(0).isBlank()) {
      throw invalid(KEY_HEADER + ": expected one header with a text that identifies this upload");
    }
    MessageDigest digest = Sha256.newDigest();
    update(digest, principal);
    update(digest, keys.get(0));
    update(digest, Boolean.toString(replace));
    KEY_SCOPE.forEach(name -> update(digest, text(given, name)));
    // Absent options add nothing, so that stored keys keep their tokens.
    if (!text(given, "sheet").isEmpty()) {
      update(digest, text(given, "sheet"));
    }
    Stream.of("column", "units", "encoding")
        .filter(given::containsKey)
        .forEach(name -> update(digest, "/" + name + text(given, name)));
    if (flag(given, "accept")) {
      update(digest, "/accept");
    }
    String hash = Base64.getUrlEncoder().withoutPadding().encodeToString(digest.digest());
    return PutToken.newBuilder().setClient("http:" + hash).build();
  }

  private static void update(MessageDigest digest, String text) {
    digest.update((text.length() + ":" + text).getBytes(StandardCharsets.UTF_8));
  }
}
