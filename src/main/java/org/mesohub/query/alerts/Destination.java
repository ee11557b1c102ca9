package org.mesohub.query.alerts;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.AlertSettings;
import org.mesohub.api.config.AlertSettings.Rule;
import org.mesohub.api.config.AlertSettings.Webhook;

/**
 * A webhook, or one mail address.
 *
 * @param key its name in a stored message: the address, or one word for any webhook, so that no URL
 *     is stored
 */
record Destination(String key, @Nullable Webhook webhook) {
  static final String WEBHOOK = "webhook";
  static final String MAIL = "mail";

  static List<Destination> of(Rule rule) {
    return Stream.concat(
            Stream.ofNullable(rule.webhook()).map(webhook -> new Destination(WEBHOOK, webhook)),
            rule.mail().stream().map(address -> new Destination(address, null)))
        .toList();
  }

  String channel() {
    return webhook == null ? MAIL : WEBHOOK;
  }

  /** Whether it ends the alerts that are not repeated. */
  boolean expiresAlerts() {
    return webhook != null && webhook.body() == AlertSettings.Body.alertmanager;
  }

  /** Equal for the destinations that one server receives for. */
  Object server() {
    return webhook == null ? MAIL : webhook;
  }

  /** Without secrets. */
  String address() {
    return webhook == null ? key : webhook.toString();
  }

  @Override
  public String toString() {
    return channel() + " " + address();
  }
}
