package org.mesohub.api.config;

import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.Groups;

/**
 * The alert rules, and the server for their mail.
 *
 * @param mail null if there is none, so that mail stays undelivered
 * @param publicUrl the start of links in messages; null for the node's own address
 */
public record AlertSettings(
    List<Rule> rules, @Nullable MailServer mail, @Nullable String publicUrl) {
  public static final AlertSettings NONE = new AlertSettings(List.of(), null, null);

  public static final String SILENT = "silent";
  public static final String SUSPECT = "suspect";

  /** The rule that watches the deliveries, and no station. */
  public static final String UNDELIVERED = "undelivered";

  /** In a condition, the column that the overview shows as each station's battery. */
  public static final String BATTERY = "battery";

  public static final String NO_MAIL_SERVER =
      "there is no mail server; add one at the top level of the configuration, such as mail: {host:"
          + " smtp.example.org, from: mesohub@example.org}";

  /** Reads a rule from the keys that it has in a configuration; fails as INVALID. */
  public static Rule parse(Map<String, Object> keys) {
    return AlertReader.rule(keys);
  }

  /** The URL of a webhook; empty for any other text. */
  public static Optional<URI> webhook(String text) {
    return AlertReader.url(text);
  }

  public static boolean isMailAddress(String text) {
    return text.matches(AlertReader.ADDRESS_FORM);
  }

  public boolean lacksServer(Rule rule) {
    return mail == null && !rule.mail().isEmpty();
  }

  /** What is doubtful in the rules, and which of them cannot send their mail. */
  public List<String> warnings() {
    var all = new ArrayList<String>();
    for (Rule rule : rules) {
      rule.warnings().forEach(text -> all.add("alert " + rule.name() + ": " + text));
      if (lacksServer(rule)) {
        all.add("alert " + rule.name() + ": " + NO_MAIL_SERVER);
      }
    }
    return all;
  }

  /**
   * One rule.
   *
   * @param when {@link #SILENT}, {@link #SUSPECT}, {@link #UNDELIVERED}, or the text of {@code
   *     condition} with its unit
   * @param window the time over which the condition totals an amount; zero for single values
   * @param assumesUnit whether the unit was assumed, and so does not apply to a user's own column
   * @param warnings what was assumed about {@code when}, and what is probably a mistake in it
   * @param lasting the key {@code for}; zero if it is absent
   * @param resolveAfter how long a condition must be false, if only within the margin
   * @param margin in the unit of the condition; null if every false value is within it
   * @param stations as {@code ID} or {@code NETWORK/ID}
   * @param scope {@code all}, {@code local}, or {@code auto}: all if it names what this cluster
   *     lacks, and selects stations of a peer
   */
  public record Rule(
      String name,
      String when,
      @Nullable Condition condition,
      Duration window,
      boolean assumesUnit,
      List<String> warnings,
      Duration lasting,
      Duration resolveAfter,
      @Nullable BigDecimal margin,
      List<String> networks,
      List<String> stations,
      Groups groups,
      String scope,
      @Nullable Webhook webhook,
      List<String> mail) {
    public boolean selectsAll() {
      return networks.isEmpty() && stations.isEmpty() && groups.isEmpty();
    }
  }

  /** The service whose form a webhook's requests have. */
  public enum Body {
    json,
    slack,
    discord,
    teams,
    googlechat,
    ntfy,
    alertmanager
  }

  /** A URL that may hold a secret, so its text is only its host. */
  public record Webhook(URI url, Body body) {
    @Override
    public String toString() {
      return url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort());
    }
  }

  /**
   * An SMTP server. Its text omits the password.
   *
   * @param tls {@code starttls}, {@code implicit} or {@code none}
   * @param authority certificates in PEM; null for those that the machine trusts
   */
  public record MailServer(
      HostPort address,
      String from,
      String tls,
      @Nullable Path authority,
      @Nullable String user,
      @Nullable String password) {
    @Override
    public String toString() {
      return address.toString();
    }
  }
}
