package org.mesohub.cli.option;

import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.client.CallException;
import org.mesohub.proto.v1.PutToken;
import picocli.CommandLine.Option;

/**
 * The options for idempotency keys, which make a write safe to retry: a client id and an ascending
 * sequence number.
 */
public final class IdempotencyOptions {
  @Option(
      names = "--client",
      paramLabel = "NAME",
      description = "Client name in the idempotency keys (default: random for each invocation).")
  @Nullable String client;

  @Option(
      names = "--sequence",
      paramLabel = "N",
      description =
          "Sequence number of the first key; incremented for each further file (default: the"
              + " time in microseconds).")
  @Nullable Long sequence;

  private @Nullable String resolved;
  private @Nullable AtomicLong next;

  /** What to do after a change that may have happened; empty when that is known. */
  public static String hint(CallException e, PutToken token) {
    return e.kind() == CallException.Kind.INDETERMINATE
        ? "; it may have been committed: repeat with --client "
            + token.getClient()
            + " --sequence "
            + token.getSequence()
        : "";
  }

  public boolean isGiven() {
    return client != null || sequence != null;
  }

  /** The next token. */
  public synchronized PutToken token() {
    if (resolved == null) {
      resolved = client == null ? "cli-" + UUID.randomUUID() : client;
    }
    if (next == null) {
      next = new AtomicLong(sequence == null ? System.currentTimeMillis() * 1_000 : sequence);
    }
    return PutToken.newBuilder().setClient(resolved).setSequence(next.getAndIncrement()).build();
  }
}
