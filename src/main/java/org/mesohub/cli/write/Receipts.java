package org.mesohub.cli.write;

import io.vertx.core.Future;
import io.vertx.grpc.client.GrpcClientRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.follow.HistoryThinning;
import org.mesohub.disk.DurableFile;
import org.mesohub.proto.v1.ColumnBatch;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutRequest;
import org.mesohub.proto.v1.PutResponse;
import org.mesohub.proto.v1.PutToken;
import org.mesohub.proto.v1.StatusRequest;

/**
 * Detects that the store has lost puts of a feed, as after a restore or a recovery. An idempotency
 * token is committed, backed up and lost together with its put, so a store that knows a token has
 * that put and all earlier ones, whatever its commit numbers are. An empty dry run tests a token.
 * For one thread; calls to the node block and throw {@link CallException}.
 */
final class Receipts {
  /** The name of the file, in the folder of a feed's state. */
  static final String FILE = ".mesohub-receipts";

  /** The store forgets a token after 31 days. */
  static final long VALID_MICROS = TimeUnit.DAYS.toMicros(30);

  private static final String SOURCE = "mesohub-receipt";
  private static final long RENEW_MICROS = TimeUnit.HOURS.toMicros(12);
  private static final long IDLE_CHECK_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final Pattern LINE = Pattern.compile("([0-9]{1,18}) ([0-9]{1,18}) (\\S{1,64})");

  /** The token of an acknowledged put, with the time of the acknowledgement by this clock. */
  record Receipt(long micros, PutToken token) {}

  /** How a feed repeats lost puts. */
  interface Repetition {
    /**
     * Repeats the puts after a receipt, or durably schedules that.
     *
     * @param micros 0 for all puts
     */
    void after(long micros) throws IOException;
  }

  private final NodeClient client;
  private final @Nullable Path file;
  private final Consumer<String> messages;
  private List<Receipt> receipts = new ArrayList<>();
  private long checkNanos = System.nanoTime();
  private String reported = "";

  /**
   * @param file null to keep the receipts in memory only
   */
  Receipts(NodeClient client, @Nullable Path file, Consumer<String> messages) throws IOException {
    this.client = client;
    this.file = file;
    this.messages = messages;
    if (file != null && Files.exists(file)) {
      for (String line : Files.readAllLines(file, StandardCharsets.ISO_8859_1)) {
        Matcher parts = LINE.matcher(line);
        if (parts.matches()) {
          PutToken token = token(parts.group(3), Long.parseLong(parts.group(2)));
          receipts.add(new Receipt(Long.parseLong(parts.group(1)), token));
        } else {
          messages.accept(file + " has a damaged line; an earlier restore may go unnoticed");
        }
      }
    }
  }

  static PutToken token(String client, long sequence) {
    return PutToken.newBuilder().setClient(client).setSequence(sequence).build();
  }

  static long nowMicros() {
    return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
  }

  /** The time of the newest receipt; 0 without any. */
  long newest() {
    return receipts.isEmpty() ? 0 : receipts.get(receipts.size() - 1).micros;
  }

  /** Records an acknowledged put. */
  void add(PutToken token) {
    addAll(List.of(new Receipt(Math.max(nowMicros(), newest() + 1), token)));
  }

  /** Records acknowledged puts, oldest first. */
  void addAll(List<Receipt> later) {
    receipts.addAll(later);
    receipts = HistoryThinning.of(receipts, Receipt::micros);
    save();
  }

  /** Obtains a receipt for everything so far, with an empty put. */
  void renew() {
    PutToken token = unusedToken();
    putNothing(token, false);
    add(token);
  }

  /** Takes the feed's earlier puts, which have no receipts, as lost if the store is empty. */
  void requireCommits() {
    if (receipts.isEmpty() && isStoreEmpty()) {
      add(unusedToken());
    }
  }

  private static PutToken unusedToken() {
    return token("receipt-" + UUID.randomUUID(), 1);
  }

  /** Whether the store has every recorded put. */
  boolean isIntact() {
    checkNanos = System.nanoTime();
    boolean intact = receipts.isEmpty() || isKnown(receipts.get(receipts.size() - 1));
    checkNanos += intact ? IDLE_CHECK_NANOS : 0;
    return intact;
  }

  /** Whether an idle feed should call {@link #reconcile}. */
  boolean isDue() {
    return System.nanoTime() - checkNanos >= 0;
  }

  /**
   * Has lost puts repeated.
   *
   * @param action what the feed does about a loss and what it cannot do, for the message
   * @return false while the store is empty after a loss: a restore may make repetition unnecessary
   */
  boolean reconcile(String action, Repetition repetition) throws IOException {
    dropExpired();
    if (isIntact()) {
      renewIfOld();
      return true;
    }
    if (isStoreEmpty()) {
      report(
          "the store is empty and lacks this feed's earlier puts; nothing is sent until it has a"
              + " commit: run mesohub restore, or put any file to continue without a backup");
      return false;
    }
    int kept = receipts.size() - 1;
    while (kept > 0 && !isKnown(receipts.get(kept - 1))) {
      kept--;
    }
    long micros = kept == 0 ? 0 : receipts.get(kept - 1).micros;
    report(
        "warning: the store has lost puts of this feed%s, as after a restore or a recovery; %s"
            .formatted(kept == 0 ? "" : " made after " + instant(micros), action));
    repetition.after(micros);
    PutToken token = unusedToken();
    putNothing(token, false);
    receipts.subList(kept, receipts.size()).clear();
    add(token);
    reported = "";
    return true;
  }

  private void dropExpired() {
    long newest = newest();
    long oldestValid = nowMicros() - VALID_MICROS;
    if (receipts.removeIf(receipt -> receipt.micros < oldestValid) && receipts.isEmpty()) {
      messages.accept(
          "warning: this feed last ran at "
              + instant(newest)
              + ", too long ago to verify its puts; if the store was restored or recovered since,"
              + " put its files again");
      renew();
    }
  }

  private void renewIfOld() {
    if (!receipts.isEmpty() && nowMicros() - newest() > RENEW_MICROS) {
      renew();
    }
  }

  private void report(String message) {
    if (!message.equals(reported)) {
      reported = message;
      messages.accept(message);
    }
  }

  private static Instant instant(long micros) {
    return Instant.ofEpochSecond(micros / 1_000_000);
  }

  private boolean isKnown(Receipt receipt) {
    try {
      return putNothing(receipt.token, true).getReplayed();
    } catch (CallException e) {
      // Used with other content, or used and expired.
      if (e.status().equals("ALREADY_EXISTS") || e.status().equals("FAILED_PRECONDITION")) {
        return true;
      }
      throw e;
    }
  }

  private PutResponse putNothing(PutToken token, boolean dryRun) {
    PutHeader header =
        PutHeader.newBuilder().setSource(SOURCE).setToken(token).setDryRun(dryRun).build();
    GrpcClientRequest<PutRequest, PutResponse> request =
        client.await(client.open(ObservationServiceGrpcClient.Put), client.silenceMax());
    Future<PutResponse> response = client.answer(request);
    request.write(PutRequest.newBuilder().setHeader(header).build());
    request.end(PutRequest.newBuilder().setBatch(ColumnBatch.getDefaultInstance()).build());
    return client.await(response, client.silenceMax());
  }

  /** False if the caller may not know. */
  private boolean isStoreEmpty() {
    try {
      var request = StatusRequest.getDefaultInstance();
      return client.call(ObservationServiceGrpcClient.Status, request).getCommit() == 0;
    } catch (CallException e) {
      if (e.isCallerRefused()) {
        return false;
      }
      throw e;
    }
  }

  private void save() {
    if (file == null) {
      return;
    }
    String text =
        receipts.stream()
            .map(r -> r.micros + " " + r.token.getSequence() + " " + r.token.getClient() + "\n")
            .collect(Collectors.joining());
    Path next = file.resolveSibling(FILE + ".tmp");
    try {
      DurableFile.replace(file, next, StandardCharsets.UTF_8.encode(text));
    } catch (IOException e) {
      throw new UncheckedIOException(file + " cannot be written: " + e, e);
    }
  }
}
