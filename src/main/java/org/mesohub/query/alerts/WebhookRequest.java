package org.mesohub.query.alerts;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.mesohub.api.config.AlertSettings.Body;
import org.mesohub.proto.internal.v1.AlertMessage;
import org.mesohub.proto.internal.v1.AlertStation;
import org.mesohub.query.alerts.MessageText.Line;

/** A message in the form that a service expects. */
record WebhookRequest(Map<String, String> headers, String body) {
  private static final int DISCORD_SUPPRESS_EMBEDS = 4;

  /** The table of the services, with their limits in bytes. */
  static WebhookRequest of(Body body, AlertMessage message, MessageText text) {
    IntFunction<List<Line>> lines = listed -> text.lines(message, listed);
    return switch (body) {
      case json -> json(text.json(message));
      case slack -> fit(4_000, lines, WebhookRequest::slack);
      case discord -> fit(2_000, lines, WebhookRequest::discord);
      case teams -> fit(14_000, lines, WebhookRequest::teams); // 28 KB as UTF-16
      case googlechat -> fit(4_000, lines, all -> json(JsonObject.of("text", plain(all))));
      case ntfy -> fit(4_000, lines, WebhookRequest::ntfy);
      case alertmanager -> json(alerts(message, text));
    };
  }

  /** Lists as many stations as fit. */
  private static WebhookRequest fit(
      int bytesMax, IntFunction<List<Line>> lines, Function<List<Line>, WebhookRequest> form) {
    for (int listed = MessageText.LINES_MAX; ; listed--) {
      WebhookRequest request = form.apply(lines.apply(listed));
      if (listed == 0 || request.body.getBytes(UTF_8).length <= bytesMax) {
        return request;
      }
    }
  }

  private static WebhookRequest json(Object body) {
    return new WebhookRequest(Map.of("Content-Type", "application/json"), body.toString());
  }

  private static String plain(List<Line> lines) {
    return MessageText.join(lines, text -> text);
  }

  private static WebhookRequest slack(List<Line> lines) {
    String text = plain(lines).replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    return json(JsonObject.of("text", text, "mrkdwn", false, "unfurl_links", false));
  }

  private static WebhookRequest discord(List<Line> lines) {
    String text = MessageText.join(lines, line -> line.replaceAll("[\\\\*_~`|>#\\[]", "\\\\$0"));
    return json(
        JsonObject.of("content", text, "flags", DISCORD_SUPPRESS_EMBEDS)
            .put("allowed_mentions", JsonObject.of("parse", JsonArray.of())));
  }

  /** An Adaptive Card. Unlike a TextBlock, a TextRun is not read as Markdown. */
  private static WebhookRequest teams(List<Line> lines) {
    var blocks = new JsonArray();
    for (Line line : lines) {
      var run = JsonObject.of("type", "TextRun", "text", line.text());
      if (!line.link().isEmpty()) {
        run.put("selectAction", JsonObject.of("type", "Action.OpenUrl", "url", line.link()));
      }
      blocks.add(JsonObject.of("type", "RichTextBlock", "inlines", JsonArray.of(run)));
    }
    var content =
        JsonObject.of("type", "AdaptiveCard", "version", "1.2", "body", blocks)
            .put("$schema", "http://adaptivecards.io/schemas/adaptive-card.json");
    var card =
        JsonObject.of("contentType", "application/vnd.microsoft.card.adaptive", "content", content)
            .putNull("contentUrl");
    return json(JsonObject.of("type", "message", "attachments", JsonArray.of(card)));
  }

  /** The title is encoded as in RFC 2047. */
  private static WebhookRequest ntfy(List<Line> lines) {
    String title = Base64.getEncoder().encodeToString(lines.get(0).text().getBytes(UTF_8));
    return new WebhookRequest(
        Map.of("X-Title", "=?UTF-8?B?" + title + "?=", "X-Click", lines.get(1).link()),
        plain(lines.subList(1, lines.size())));
  }

  /**
   * Labels identify an alert in Alertmanager, so they hold only what a ledger stores. A firing
   * alert has no end: it expires unless it is repeated.
   */
  private static JsonArray alerts(AlertMessage message, MessageText text) {
    var alerts = new JsonArray();
    if (message.getState().equals(MessageText.TEST)) {
      alerts.add(JsonObject.of("labels", Map.of("alertname", "test", "rule", message.getAlert())));
    }
    for (AlertStation one : message.getStationsList()) {
      JsonObject labels =
          one.getNetwork().isEmpty()
              ? JsonObject.of("alertname", MessageText.UNREACHABLE, "peer", one.getCluster())
              : JsonObject.of("alertname", message.getAlert(), "network", one.getNetwork())
                  .put("station", one.getStation());
      Line line = text.line(one);
      var alert =
          JsonObject.of(
                  "labels", labels.put("cluster", text.cluster()), "generatorURL", line.link())
              .put("annotations", Map.of("summary", line.text(), "rule", message.getWhen()));
      if (message.getState().equals(RuleMachine.RESOLVED)) {
        alert.put("endsAt", MessageText.time(message.getTimeUs()));
      }
      alerts.add(alert);
    }
    return alerts;
  }
}
