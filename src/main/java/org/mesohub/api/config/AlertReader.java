package org.mesohub.api.config;

import static org.mesohub.api.config.EffectiveConfig.line;
import static org.mesohub.api.config.EffectiveConfig.list;
import static org.mesohub.api.config.EffectiveConfig.quoted;
import static org.mesohub.api.config.ValueSyntax.matching;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.config.AlertSettings.Body;
import org.mesohub.api.config.AlertSettings.MailServer;
import org.mesohub.api.config.AlertSettings.Rule;
import org.mesohub.api.config.AlertSettings.Webhook;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.ConditionProbe;
import org.mesohub.storage.scan.Groups;
import org.mesohub.storage.scan.InvalidQueryException;

/** Reads and renders the sections {@code alerts} and {@code mail}. */
final class AlertReader {
  static final String ADDRESS_FORM = "[A-Za-z0-9._%+'=-]{1,64}@[A-Za-z0-9.-]{1,253}";
  private static final ValueSyntax<String> NAME =
      matching(
          "1 to 64 characters on one line, without a space at either end",
          "(?! )[ [^\\p{C}\\p{Z}]]{1,64}(?<! )");
  private static final ValueSyntax<String> ADDRESS =
      matching("a mail address such as ops@example.org", ADDRESS_FORM);
  private static final ValueSyntax<String> HOST =
      matching(
          "a host name or IP address, without a port",
          "[A-Za-z0-9_.-]{1,253}|[0-9A-Fa-f]*(:[0-9A-Fa-f]*){2,7}");
  private static final ValueSyntax<URI> URL =
      new ValueSyntax<>("a URL that starts with https:// or http://", AlertReader::url, true);
  private static final ValueSyntax<String> PUBLIC_URL =
      matching(
          "a URL such as https://wx.example.org",
          "https?://[\\w.:\\[\\]-]{1,260}(/[\\w.~/-]{0,200})?");
  private static final ValueSyntax<String> BODY =
      ValueSyntax.oneOf(Stream.of(Body.values()).map(Body::name).toArray(String[]::new));
  private static final ValueSyntax<String> PASSWORD =
      new ValueSyntax<>("1 to 1024 characters", ValueSyntax.text(1_024).parse(), true);
  private static final ValueSyntax<String> NUMBER =
      matching("a number in the unit of the condition, such as 1.5", "[0-9]{1,9}(\\.[0-9]{1,9})?");
  private static final ValueSyntax<Duration> SPAN =
      ValueSyntax.duration(Duration.ZERO, Duration.ofDays(30));

  /** Default margins by unit. Other quantities get a quarter of the threshold. */
  private static final Map<String, Double> MARGINS =
      Map.of("Cel", 1.0, "Pa", 200.0, "%", 10.0, "V", 0.5);

  private static final int IMPLICIT_TLS_PORT = 465;

  private AlertReader() {}

  static AlertSettings read(Section root, Path folder) {
    var rules = new ArrayList<Rule>();
    var names = new HashSet<String>();
    for (Section item : root.sections("alerts")) {
      Rule rule = rule(item, true);
      if (!rule.name().isEmpty() && !names.add(rule.name())) {
        item.problem("name", "'" + rule.name() + "' is used twice; expected distinct names");
      }
      item.end();
      rules.add(rule);
    }
    return new AlertSettings(
        List.copyOf(rules),
        root.has("mail") ? server(root.section("mail"), folder) : null,
        root.optional("publicUrl", PUBLIC_URL));
  }

  static Rule rule(Map<String, Object> keys) {
    var problems = new ArrayList<ConfigProblem>();
    Rule rule =
        rule(new Section("", YamlTrees.of(keys), problems), !keys.containsKey("noMessages"));
    if (!problems.isEmpty()) {
      throw ApiException.of(
          ApiException.Reason.INVALID,
          String.join("; ", problems.stream().map(String::valueOf).toList()),
          problems.get(0).notice());
    }
    return rule;
  }

  private static Rule rule(Section item, boolean sends) {
    String name = required(item, "name", NAME);
    String when =
        required(
                item,
                "when",
                matching(
                    "silent, suspect, undelivered or a condition such as \"TMPF < 32\"", ".*\\S.*"))
            .strip();
    var test = AlertCondition.ofState(when);
    if (!Set.of("", AlertSettings.SILENT, AlertSettings.SUSPECT, AlertSettings.UNDELIVERED)
        .contains(when)) {
      try {
        test = AlertCondition.parse(when);
      } catch (InvalidQueryException e) {
        item.problem(
            "when",
            e.getMessage() + (when.matches("\\w+") ? "; or silent, suspect or undelivered" : ""));
      }
    } else {
      List.of("resolveAfter", "margin").stream()
          .filter(item::has)
          .forEach(key -> item.problem(key, "applies only to a condition on values; remove it"));
    }
    if (when.equals(AlertSettings.UNDELIVERED)) {
      List.of("networks", "stations", "groups").stream()
          .filter(item::has)
          .forEach(key ->
              item.problem(
                  key,
                  "undelivered watches all deliveries; remove it, and use a token for all networks"));
    }

    var rule =
        new Rule(
            name,
            test.text(),
            test.condition(),
            test.window(),
            test.assumesUnit(),
            test.warnings(),
            item.value("for", Duration.ZERO, SPAN),
            item.value("resolveAfter", Duration.ofHours(1), SPAN),
            margin(item, test.condition()),
            names(item, "networks"),
            names(item, "stations"),
            groups(item),
            item.value("scope", "auto", ValueSyntax.oneOf("auto", "local", "all")),
            webhook(item),
            item.values("mail", ADDRESS).stream().distinct().toList());
    if (sends && !item.has("webhook") && rule.mail().isEmpty()) {
      item.problem(
          "webhook", "the rule has no destination; add webhook: URL, mail: [ADDRESS], or both");
    }
    return rule;
  }

  private static @Nullable BigDecimal margin(Section item, @Nullable Condition condition) {
    String given = item.optional("margin", NUMBER);
    if (condition == null) {
      return null;
    }
    if (!AlertCondition.INEQUALITIES.contains(condition.op())) {
      if (given != null) {
        item.problem("margin", "applies only to <, <=, > and >=; remove it");
      }
      return null;
    }
    if (given != null) {
      return new BigDecimal(given);
    }
    String unit = ConditionProbe.unit(condition);
    double threshold = Double.parseDouble(condition.values().get(0));
    double margin = Math.abs(threshold) / 4;
    for (Map.Entry<String, Double> usual : MARGINS.entrySet()) {
      if (!unit.isEmpty() && org.mesohub.observation.Units.convertible(usual.getKey(), unit)) {
        var conversion = org.mesohub.observation.Units.conversion(usual.getKey(), unit);
        margin = conversion.apply(usual.getValue()) - conversion.apply(0);
      }
    }
    return margin == 0 ? null : new BigDecimal(margin, new MathContext(3)).stripTrailingZeros();
  }

  private static List<String> names(Section item, String key) {
    List<String> names = List.copyOf(item.values(key, ValueSyntax.text(256)));
    if (item.isWritten(key) && names.isEmpty()) {
      item.problem(key, "names none; list at least one, or remove the key to cover all");
    }
    return names;
  }

  private static Groups groups(Section item) {
    try {
      return Groups.parse(names(item, "groups"));
    } catch (InvalidQueryException e) {
      item.problem("groups", String.valueOf(e.getMessage()));
      return Groups.NONE;
    }
  }

  private static MailServer server(Section mail, Path folder) {
    String host = required(mail, "host", HOST);
    String from = required(mail, "from", ADDRESS);
    int port = mail.value("port", 0, ValueSyntax.integer(1, 65_535));
    boolean loopback = new HostPort(host, port).isLoopback();
    String tls =
        mail.value(
            "tls",
            port == IMPLICIT_TLS_PORT ? "implicit" : loopback ? "none" : "starttls",
            ValueSyntax.oneOf("starttls", "implicit", "none"));
    if (port == 0) {
      port = tls.equals("none") ? 25 : tls.equals("starttls") ? 587 : IMPLICIT_TLS_PORT;
    }
    Path authority = file(mail, "authority", folder);
    String user = mail.optional("user", ValueSyntax.text(256));
    String password = mail.optional("password", PASSWORD);
    Path passwordFile = file(mail, "passwordFile", folder);
    if (passwordFile != null) {
      password = passwordIn(mail, passwordFile);
    }
    int passwords = (mail.has("password") ? 1 : 0) + (mail.has("passwordFile") ? 1 : 0);
    if (passwords != (mail.has("user") ? 1 : 0)) {
      mail.problem("user", "expected user with exactly one of password and passwordFile, or none");
    } else if (user != null && tls.equals("none") && !loopback) {
      mail.problem(
          "tls", "none would send the password unencrypted; expected starttls or implicit");
    }
    mail.end();
    return new MailServer(new HostPort(host, port), from, tls, authority, user, password);
  }

  private static @Nullable Path file(Section mail, String key, Path folder) {
    Path file = mail.optional(key, ValueSyntax.PATH);
    if (file != null && !Files.isReadable(folder.resolve(file))) {
      mail.problem(key, folder.resolve(file) + " cannot be read; expected a readable file");
      return null;
    }
    return file == null ? null : folder.resolve(file).toAbsolutePath();
  }

  private static @Nullable String passwordIn(Section mail, Path file) {
    try {
      Optional<String> password = PASSWORD.parse().apply(Files.readString(file).strip());
      if (password.isPresent()) {
        return password.get();
      }
      mail.problem("passwordFile", file + " holds no password; expected " + PASSWORD.expected());
    } catch (IOException e) {
      mail.problem("passwordFile", "cannot be read (" + e + "); expected a readable file");
    }
    return null;
  }

  private static String required(Section section, String key, ValueSyntax<String> syntax) {
    section.require(key, syntax.expected());
    return section.value(key, "", syntax);
  }

  private static @Nullable Webhook webhook(Section item) {
    URI url = item.optional("webhook", URL);
    if (item.has("body") && !item.has("webhook")) {
      item.problem("body", "applies only to a webhook; remove it");
    }
    return url == null ? null : new Webhook(url, Body.valueOf(item.value("body", "json", BODY)));
  }

  static Optional<URI> url(String text) {
    try {
      var url = new URI(text);
      return text.matches("https?://.*") && url.getHost() != null && url.getPort() <= 65_535
          ? Optional.of(url)
          : Optional.empty();
    } catch (URISyntaxException e) {
      return Optional.empty();
    }
  }

  static void render(StringBuilder out, AlertSettings settings) {
    if (!settings.rules().isEmpty()) {
      out.append("alerts:\n");
      settings.rules().forEach(rule -> render(out, rule));
    }
    if (settings.publicUrl() != null) {
      line(out, 0, "publicUrl", quoted(settings.publicUrl()));
    }
    MailServer mail = settings.mail();
    if (mail != null) {
      out.append("mail:\n");
      line(out, 1, "host", quoted(mail.address().host()));
      line(out, 1, "port", mail.address().port());
      line(out, 1, "from", quoted(mail.from()));
      line(out, 1, "tls", mail.tls());
      if (mail.authority() != null) {
        line(out, 1, "authority", quoted(mail.authority().toString()));
      }
      if (mail.user() != null) {
        line(out, 1, "user", quoted(mail.user()));
        line(out, 1, "password", "# not shown");
      }
    }
  }

  private static void render(StringBuilder out, Rule rule) {
    out.append("  - name: ").append(quoted(rule.name())).append('\n');
    line(out, 2, "when", quoted(rule.when()));
    if (!rule.lasting().isZero()) {
      line(out, 2, "for", Units.formatDuration(rule.lasting()));
    }
    if (rule.condition() != null) {
      line(out, 2, "resolveAfter", Units.formatDuration(rule.resolveAfter()));
      line(out, 2, "margin", rule.margin() == null ? "# none" : rule.margin().toPlainString());
    }
    if (!rule.networks().isEmpty()) {
      line(out, 2, "networks", list(rule.networks()));
    }
    if (!rule.stations().isEmpty()) {
      line(out, 2, "stations", list(rule.stations()));
    }
    if (!rule.groups().isEmpty()) {
      line(out, 2, "groups", list(rule.groups().texts()));
    }
    if (!rule.scope().equals("auto")) {
      line(out, 2, "scope", rule.scope());
    }
    if (rule.webhook() != null) {
      line(out, 2, "webhook", "# at " + rule.webhook() + "; not shown");
      if (rule.webhook().body() != Body.json) {
        line(out, 2, "body", rule.webhook().body());
      }
    }
    if (!rule.mail().isEmpty()) {
      line(out, 2, "mail", list(rule.mail()));
    }
  }
}
