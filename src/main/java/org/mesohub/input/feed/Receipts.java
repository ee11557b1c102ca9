package org.mesohub.input.feed;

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
import org.mesohub.proto.v1.PutToken;
import org.mesohub.support.disk.DurableFile;

/**
 * Detects that the store has lost puts of a feed, as after a restore or a recovery. An idempotency
 * token is committed, backed up and lost together with its put, so a store that knows a token has
 * that put and all earlier ones, whatever its commit numbers are. For one thread.
 */
public final class Receipts {
  /** The name of the file, in the folder of a feed's state. */
  public static final String FILE = ".mesohub-receipts";

  /** The store forgets a token after 31 days. */
  public static final long VALID_MICROS = TimeUnit.DAYS.toMicros(30);

  private static final long RENEW_MICROS = TimeUnit.HOURS.toMicros(12);
  private static final long IDLE_CHECK_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final Pattern LINE = Pattern.compile("([0-9]{1,18}) ([0-9]{1,18}) (\\S{1,64})");

  /** The token of an acknowledged put, with the time of the acknowledgement by this clock. */
  public record Receipt(long micros, PutToken token) {}

  /** How a feed repeats lost puts. */
  public interface Repetition {
    /**
     * Repeats the puts after a receipt, or durably schedules that.
     *
     * @param micros 0 for all puts
     */
    void after(long micros) throws IOException;
  }

  /** The store that a feed writes to. Calls block, and throw if it cannot be reached. */
  public interface Store {
    /** Commits an empty put with a token. */
    void commit(PutToken token);

    /** Whether a put with this token was committed in the caller's namespace of tokens. */
    boolean knows(PutToken token);

    /** The same for the namespaces of all principals, which is slower. */
    boolean knowsOfAnyPrincipal(PutToken token);

    /** Whether it has no commit; false if the caller may not know. */
    boolean isEmpty();
  }

  private final Store store;
  private final @Nullable Path file;
  private final Consumer<String> messages;
  private List<Receipt> receipts = new ArrayList<>();
  private long checkNanos = System.nanoTime();
  private String reported = "";

  /**
   * @param file null to keep the receipts in memory only
   */
  public Receipts(Store store, @Nullable Path file, Consumer<String> messages) throws IOException {
    this.store = store;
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

  public static PutToken token(String client, long sequence) {
    return PutToken.newBuilder().setClient(client).setSequence(sequence).build();
  }

  public static long nowMicros() {
    return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
  }

  /** The time of the newest receipt; 0 without any. */
  public long newest() {
    return receipts.isEmpty() ? 0 : receipts.getLast().micros;
  }

  /** Records an acknowledged put. */
  public void add(PutToken token) {
    addAll(List.of(new Receipt(Math.max(nowMicros(), newest() + 1), token)));
  }

  /** Records acknowledged puts, oldest first. */
  public void addAll(List<Receipt> later) {
    receipts.addAll(later);
    receipts = HistoryThinning.of(receipts, Receipt::micros);
    save();
  }

  /** Obtains a receipt for everything so far, with an empty put. */
  public void renew() {
    PutToken token = unusedToken();
    store.commit(token);
    add(token);
  }

  /** Takes the feed's earlier puts, which have no receipts, as lost if the store is empty. */
  public void requireCommits() {
    if (receipts.isEmpty() && store.isEmpty()) {
      add(unusedToken());
    }
  }

  private static PutToken unusedToken() {
    return token("receipt-" + UUID.randomUUID(), 1);
  }

  /** Whether the store has every recorded put. */
  public boolean isIntact() {
    checkNanos = System.nanoTime();
    boolean intact = receipts.isEmpty() || confirm(receipts.get(receipts.size() - 1).token);
    checkNanos += intact ? IDLE_CHECK_NANOS : 0;
    return intact;
  }

  /** The receipt of a former principal is followed by one of the present principal. */
  private boolean confirm(PutToken newest) {
    if (store.knows(newest)) {
      return true;
    }
    boolean known = store.knowsOfAnyPrincipal(newest);
    if (known) {
      renew();
    }
    return known;
  }

  private boolean isStored(PutToken token) {
    return store.knows(token) || store.knowsOfAnyPrincipal(token);
  }

  /** Whether an idle feed should call {@link #reconcile}. */
  public boolean isDue() {
    return System.nanoTime() - checkNanos >= 0;
  }

  /**
   * Has lost puts repeated.
   *
   * @param action what the feed does about a loss and what it cannot do, for the message
   * @return false while the store is empty after a loss: a restore may make repetition unnecessary
   */
  public boolean reconcile(String action, Repetition repetition) throws IOException {
    dropExpired();
    if (isIntact()) {
      renewIfOld();
      return true;
    }
    if (store.isEmpty()) {
      report(
          "the store is empty and lacks this feed's earlier puts; nothing is sent until it has a"
              + " commit: run mesohub restore, or put any file to continue without a backup");
      return false;
    }
    int kept = receipts.size() - 1;
    while (kept > 0 && !isStored(receipts.get(kept - 1).token)) {
      kept--;
    }
    long micros = kept == 0 ? 0 : receipts.get(kept - 1).micros;
    report(
        "warning: the store has lost puts of this feed%s, as after a restore or a recovery; %s"
            .formatted(kept == 0 ? "" : " made after " + instant(micros), action));
    repetition.after(micros);
    PutToken token = unusedToken();
    store.commit(token);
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
