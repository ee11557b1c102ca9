package org.mesohub.input.senders;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parameters of a console's request, from its URL and its body.
 *
 * @param keys what may be its key: the end of its path, and its password
 * @param fields the other parameters, decoded
 * @param forwardedFor the values of its {@code X-Forwarded-For} headers
 */
record ConsoleRequest(
    Protocol protocol, List<String> keys, Map<String, String> fields, List<String> forwardedFor) {
  private static final String REPORT_PATH = "data/report/";

  /** Those of Weather Underground and of WOW, in lower case. */
  private static final Set<String> PASSWORDS = Set.of("password", "siteauthenticationkey");

  /** Where the parameters begin. Without a separator, only the first one's name shows it. */
  private static final Pattern QUERY_START =
      Pattern.compile("[?&]|(?=(?:stationtype|PASSKEY|MAC|ID|siteid|dateutc|action)=)");

  private static final Pattern PATH_END = Pattern.compile(".*(?:/|\\.php|\\.asp)");
  private static final Pattern ESCAPE = Pattern.compile("%(\\p{XDigit}{2})");

  /** The protocols, with the response by which each knows that its report was stored. */
  enum Protocol {
    WUNDERGROUND("success\n"),
    ECOWITT("OK"),
    AMBIENT("OK"),
    /** A hub sets its clock by a {@code localtime} in the response, and its zone is not known. */
    ACURITE("{\"success\":1,\"checkversion\":\"224\"}");

    final String success;

    Protocol(String success) {
      this.success = success;
    }

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  static ConsoleRequest of(String target, String body, List<String> forwardedFor) {
    String url = target.replace("\r", "").replace("\n", "").strip();
    int cut = queryStart(url);
    List<String> keys = new ArrayList<>();
    int report = url.lastIndexOf(REPORT_PATH, cut - REPORT_PATH.length());
    if (report >= 0) {
      keys.add(decoded(url.substring(report + REPORT_PATH.length(), cut).replace("/", "")).strip());
    }
    Map<String, String> fields = new HashMap<>();
    boolean hasPassword = false;
    for (String pair : (url.substring(cut) + "&" + body).split("[?&]", -1)) {
      String[] parts = pair.split("=", 2);
      String name = decoded(parts[0]).strip();
      if (parts.length == 2 && PASSWORDS.contains(name.toLowerCase(Locale.ROOT))) {
        // One guess for each request. A key has no blank, so a plus sign is its own.
        if (!hasPassword) {
          keys.add(decoded(parts[1]).strip());
        }
        hasPassword = true;
      } else if (parts.length == 2) {
        fields.putIfAbsent(name, decoded(parts[1].replace('+', ' ')).strip());
      }
    }
    return new ConsoleRequest(protocol(fields, hasPassword, body), keys, fields, forwardedFor);
  }

  private static int queryStart(String url) {
    Matcher start = QUERY_START.matcher(url);
    int cut = start.find() ? start.start() : url.length();
    int equals = url.indexOf('=');
    if (equals < 0 || cut <= equals) {
      return cut;
    }
    Matcher path = PATH_END.matcher(url).region(0, equals);
    return path.lookingAt() ? path.end() : 0;
  }

  private static Protocol protocol(Map<String, String> fields, boolean hasPassword, String body) {
    if (fields.containsKey("mt")) {
      return Protocol.ACURITE;
    }
    if (hasPassword || fields.containsKey("action")) {
      return Protocol.WUNDERGROUND;
    }
    return body.isEmpty() ? Protocol.AMBIENT : Protocol.ECOWITT;
  }

  /** Leaves a percent sign that begins no escape as it is. */
  private static String decoded(String text) {
    return ESCAPE
        .matcher(text)
        .replaceAll(escape ->
            Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(escape.group(1)))));
  }

  /** The fields, but for those in which a misconfigured console repeats its key. */
  Map<String, String> fieldsWithout(String key) {
    Map<String, String> kept = new HashMap<>(fields);
    kept.entrySet().removeIf(one -> one.getKey().contains(key) || one.getValue().contains(key));
    return kept;
  }

  /** Keeps the key out of logs. */
  @Override
  public String toString() {
    return "ConsoleRequest[" + protocol + "]";
  }
}
