package org.mesohub.cli.write;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.Retries;
import org.mesohub.input.feed.fetch.Download;
import org.mesohub.input.feed.fetch.Fetcher;
import org.mesohub.input.feed.fetch.Validators;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutResponse;
import org.mesohub.proto.v1.PutToken;
import org.mesohub.support.concurrent.Backoff;
import org.mesohub.support.net.FetchException;
import org.mesohub.support.net.WebAddress;

/**
 * Streams a URL into one put. Every attempt downloads again, and has its own idempotency token
 * because the content may have changed.
 *
 * @param retries after a failure of the server, and likewise of the node
 * @param messages receives a message for each retry
 * @param sleep waits before a retry
 * @param sent receives the size of each piece that reaches the node
 */
record UrlPut(
    NodeClient client,
    Fetcher fetcher,
    int retries,
    Consumer<String> messages,
    Consumer<Duration> sleep,
    LongConsumer sent) {

  /** A longer Retry-After ends the attempts. */
  private static final Duration RETRY_AFTER_MAX = Duration.ofMinutes(1);

  /** A put, with what identifies the version that it had. */
  record Result(PutResponse response, Validators validators, PutToken token) {}

  /**
   * @param header with the first attempt's token, if the user may have chosen it
   * @return empty when the resource still matches the validators
   */
  Optional<Result> put(WebAddress address, PutHeader header, Validators known) {
    PutHeader.Builder next = header.toBuilder();
    var attempts =
        new Retries(
            retries, client::moveOn, messages, millis -> sleep.accept(Duration.ofMillis(millis)));
    var backoffMs = new Backoff(250, 8_000);
    for (int failures = 0; ; failures++) {
      try {
        return attempts.run(() -> attempt(address, next, known));
      } catch (FetchException e) {
        if (!e.isTemporary()
            || failures >= retries
            || e.retryAfter().compareTo(RETRY_AFTER_MAX) > 0) {
          throw e;
        }
        long wait = Math.max(backoffMs.next(), e.retryAfter().toMillis());
        messages.accept(e.getMessage() + "; trying again in " + wait + " ms");
        sleep.accept(Duration.ofMillis(wait));
      }
    }
  }

  private Optional<Result> attempt(WebAddress address, PutHeader.Builder next, Validators known) {
    Optional<Download> download = fetcher.get(address, known);
    if (download.isEmpty()) {
      return Optional.empty();
    }
    if (!next.hasToken()) {
      next.setToken(PutToken.newBuilder().setClient("url-" + UUID.randomUUID()).setSequence(1));
    }
    PutHeader header = next.build();
    next.clearToken();
    try (Download body = download.get()) {
      return Optional.of(
          new Result(
              new PutUpload(client, sent).send(header, body),
              body.validators(),
              header.getToken()));
    }
  }
}
