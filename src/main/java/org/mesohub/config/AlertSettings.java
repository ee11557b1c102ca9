package org.mesohub.config;

import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.query.Condition;

/**
 * The alert rules, and the server for their mail.
 *
 * @param mail present if a rule has recipients
 */
@Internal(shared = true)
public record AlertSettings(List<Rule> rules, @Nullable MailServer mail) {
  public static final AlertSettings NONE = new AlertSettings(List.of(), null);

  public static final String SILENT = "silent";
  public static final String SUSPECT = "suspect";

  /**
   * One rule.
   *
   * @param when {@link #SILENT}, {@link #SUSPECT}, or the text of {@code condition} with its unit
   * @param lasting the key {@code for}; zero if it is absent
   * @param resolveAfter how long a condition must be false, if only within the margin
   * @param margin in the unit of the condition; null if every false value is within it
   * @param stations as {@code ID} or {@code NETWORK/ID}
   */
  @Internal(shared = true)
  public record Rule(
      String name,
      String when,
      @Nullable Condition condition,
      Duration lasting,
      Duration resolveAfter,
      @Nullable BigDecimal margin,
      List<String> networks,
      List<String> stations,
      @Nullable Webhook webhook,
      List<String> mail) {}

  /** A URL that may hold a secret, so its text is only its host. */
  @Internal(shared = true)
  public record Webhook(URI url) {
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
  @Internal(shared = true)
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

  /** These settings with the changes that a running node takes. */
  AlertSettings reloaded(AlertSettings next) {
    return next;
  }
}
