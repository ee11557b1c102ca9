package org.mesohub.query.alerts;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.mesohub.proto.internal.v1.AlertHead;
import org.mesohub.proto.internal.v1.AlertState;
import org.mesohub.proto.internal.v1.Applied;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.storage.catalog.Registers;

/**
 * Stores ledgers in the catalogue's registers, as {@link AlertHead} describes. The parts of a large
 * ledger are written first, so that the compare-and-set of its head replaces it atomically. Blocks;
 * not thread-safe.
 *
 * <p>Each change rewrites the whole ledger, which has a few hundred KB for 20,000 firing stations.
 * A new kind of log entry would avoid that, but would need a feature level. Backups do not include
 * the ledgers.
 */
final class LedgerStore {
  /** Half of the registers' capacity, including the old parts during a replacement. */
  static final int BYTES_MAX = Registers.BYTES_MAX / 2;

  private static final String HEAD = "alert/";
  private static final String PART = "alert-part/";
  private static final int PART_BYTES = Registers.VALUE_BYTES_MAX - 1_024;

  /**
   * @param version of the head that it was read from, or that it should have replaced
   * @param stored false if it did not fit, and so exists only here
   */
  private record Cached(long version, AlertLedger ledger, boolean stored) {}

  private final Supplier<Registers> registers;
  private final Function<Entry.Builder, Applied> log;
  private final Map<String, Cached> cache = new HashMap<>();

  /**
   * @param log proposes an entry and waits until {@code registers} includes it
   */
  LedgerStore(Supplier<Registers> registers, Function<Entry.Builder, Applied> log) {
    this.registers = registers;
    this.log = log;
  }

  /** The rules that have a stored ledger. */
  List<String> names() {
    return registers.get().startingWith(HEAD).keySet().stream()
        .map(name -> name.substring(HEAD.length()))
        .toList();
  }

  AlertLedger load(String rule) {
    Registers now = registers.get();
    Registers.Value head = now.get(HEAD + rule);
    long version = head == null ? 0 : head.version();
    Cached cached = cache.get(rule);
    if (cached == null || cached.version() != version) {
      cached =
          new Cached(version, head == null ? AlertLedger.EMPTY : decode(now, head(head)), true);
      cache.put(rule, cached);
    }
    return cached.ledger();
  }

  /** Whether the last ledger of a rule did not fit, so that a restart would lose it. */
  boolean isUnstored(String rule) {
    Cached cached = cache.get(rule);
    return cached != null && !cached.stored();
  }

  /** Replaces the ledger that {@link #load} returned. Throws if the outcome is not that. */
  void save(String rule, AlertLedger ledger) {
    Cached before = cache.get(rule);
    long basis = before == null ? 0 : before.version();
    boolean stored = write(rule, basis, encode(ledger));
    cache.put(rule, new Cached(stored ? version(HEAD + rule) : basis, ledger, stored));
    sweep();
  }

  void delete(String rule) {
    cache.remove(rule);
    if (version(HEAD + rule) != 0) {
      set(HEAD + rule, version(HEAD + rule), ByteString.EMPTY);
      sweep();
    }
  }

  private boolean write(String rule, long basis, ByteString bytes) {
    int parts = (bytes.size() - 1) / PART_BYTES;
    var head =
        AlertHead.newBuilder()
            .setStart(piece(bytes, 0))
            .setParts(parts)
            .setHash(parts == 0 ? "" : AlertLedger.hash(bytes.toByteArray()))
            .build();
    if (parts > 0 && bytes(HEAD) + bytes(PART) + bytes.size() > BYTES_MAX) {
      return false;
    }
    for (int i = 0; i < parts; i++) {
      if (!set(part(head, i), version(part(head, i)), piece(bytes, i + 1))) {
        return false;
      }
    }
    return set(HEAD + rule, basis, head.toByteString());
  }

  /** Deletes the parts that no head names. */
  private void sweep() {
    Registers now = registers.get();
    var unused = new HashSet<>(now.startingWith(PART).keySet());
    if (unused.isEmpty()) {
      return;
    }
    for (Registers.Value value : now.startingWith(HEAD).values()) {
      AlertHead head = head(value);
      for (int i = 0; i < head.getParts(); i++) {
        unused.remove(part(head, i));
      }
    }
    unused.forEach(name -> set(name, version(name), ByteString.EMPTY));
  }

  /** False if the registers are full. */
  private boolean set(String name, long basis, ByteString value) {
    Applied applied = log.apply(Registers.entry(name, basis, value));
    if (applied.hasConflict()) {
      throw new IllegalStateException(applied.getConflict().getWhat());
    }
    return !applied.hasRefused();
  }

  private long version(String name) {
    Registers.Value value = registers.get().get(name);
    return value == null ? 0 : value.version();
  }

  private long bytes(String prefix) {
    return registers.get().startingWith(prefix).values().stream()
        .mapToLong(value -> value.bytes().size())
        .sum();
  }

  private static String part(AlertHead head, int index) {
    return PART + head.getHash() + "/" + index;
  }

  private static ByteString piece(ByteString bytes, int index) {
    return bytes.substring(index * PART_BYTES, Math.min(bytes.size(), (index + 1) * PART_BYTES));
  }

  private static AlertHead head(Registers.Value value) {
    try {
      return AlertHead.parseFrom(value.bytes());
    } catch (IOException e) {
      throw new UncheckedIOException("the stored state of an alert is damaged", e);
    }
  }

  private static ByteString encode(AlertLedger ledger) {
    ByteString.Output bytes = ByteString.newOutput();
    try (var out = new DeflaterOutputStream(bytes)) {
      ledger.toProto().writeTo(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteString();
  }

  private static AlertLedger decode(Registers registers, AlertHead head) {
    ByteString bytes = head.getStart();
    for (int i = 0; i < head.getParts(); i++) {
      Registers.Value part = registers.get(part(head, i));
      bytes = part == null ? bytes : bytes.concat(part.bytes());
    }
    try (var in = new InflaterInputStream(bytes.newInput())) {
      return AlertLedger.of(AlertState.parseFrom(in));
    } catch (IOException e) {
      throw new UncheckedIOException("the stored state of an alert is damaged", e);
    }
  }
}
