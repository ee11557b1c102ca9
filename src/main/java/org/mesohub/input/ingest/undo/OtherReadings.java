package org.mesohub.input.ingest.undo;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.mesohub.api.PutOptions;
import org.mesohub.input.ingest.buffer.Fingerprint;
import org.mesohub.input.ingest.commit.EarlierReading;
import org.mesohub.input.ingest.commit.PutShares;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.RecordedPut;
import org.mesohub.proto.internal.v1.Reversal;
import org.mesohub.proto.internal.v1.TableReading;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.Journal;
import org.mesohub.storage.catalog.NameRegisters;
import org.mesohub.storage.catalog.Reversals;

/**
 * Finds the puts in the journal that read a file of the same name, or a table of the same headings.
 * Thread-safe.
 *
 * <p>A file is recognized by the hashes that the journal records for its put, because the name of a
 * source would also match other files.
 */
public final class OtherReadings {
  private static final int PUTS_MAX = 20_000;
  private static final int PUTS_PER_NAME_MAX = 100;

  /** By name hash, least recently used first. */
  private final Map<Integer, Deque<EarlierReading>> puts = new LinkedHashMap<>(16, 0.75f, true);

  /** The same puts by table hash and put id, oldest first. */
  private final Map<Integer, Map<String, EarlierReading>> byTable = new HashMap<>();

  private int count;
  private long indexed;

  /** Those that are not reverted, under any name that the network has had, newest first. */
  public synchronized List<EarlierReading> of(PutOptions put, CatalogueState state) {
    catchUp(state);
    Map<String, String> former = NameRegisters.former(state.registers());
    UnaryOperator<String> current = name -> former.getOrDefault(name, name);
    String network = current.apply(put.defaultNetwork());
    List<EarlierReading> named =
        Stream.concat(Stream.of(network), former.keySet().stream())
            .filter(name -> current.apply(name).equals(network))
            .distinct()
            .flatMap(name ->
                puts.getOrDefault(Fingerprint.nameHash(put, name), new ArrayDeque<>()).stream())
            .sorted(Comparator.comparingLong(EarlierReading::commit).reversed())
            .toList();
    List<EarlierReading> replacing =
        named.stream().filter(one -> one.reading().getReplaces()).toList();
    List<Reversal> reverts = state.retention().reversals().active();
    return named.stream()
        .map(
            one -> replacing.stream().anyMatch(later -> later.replaces(one)) ? one.replaced() : one)
        .filter(
            one -> Fingerprint.fileName(one.source()).equals(Fingerprint.fileName(put.source())))
        .filter(one -> one.networks().stream().map(current).allMatch(put.scope()::permits))
        .filter(one -> isInForce(one, reverts))
        .toList();
  }

  /** Those of any name that read a table differently in one of its networks, oldest first. */
  public synchronized List<EarlierReading> conflicting(
      Fingerprint table, Set<String> networks, PutOptions put, CatalogueState state) {
    catchUp(state);
    TableReading now = table.toProto(put);
    Map<String, String> former = NameRegisters.former(state.registers());
    UnaryOperator<String> current = name -> former.getOrDefault(name, name);
    return byTable.getOrDefault(now.getTableHash(), Map.of()).values().stream()
        .filter(one -> table.conflicts(now, one.reading()))
        .filter(one -> one.networks().stream().map(current).anyMatch(networks::contains))
        .filter(one -> one.networks().stream().map(current).allMatch(put.scope()::permits))
        .filter(one -> isInForce(one, state.retention().reversals().active()))
        .toList();
  }

  private static boolean isInForce(EarlierReading put, List<Reversal> reverts) {
    return reverts.stream()
        .noneMatch(revert -> Reversals.undoes(revert, put.commit(), put.source(), put.putId()));
  }

  private void catchUp(CatalogueState state) {
    Journal journal = state.retention().journal();
    for (long commit : journal.records().tailMap(indexed, false).keySet()) {
      CommitRecord record = Objects.requireNonNull(journal.get(commit));
      record.getPutsList().stream()
          .filter(one -> one.getReading().getNameHash() != 0)
          .forEach(one -> index(record, one));
      indexed = commit;
    }
  }

  private void index(CommitRecord record, RecordedPut put) {
    TableReading reading = put.getReading();
    Deque<EarlierReading> named =
        puts.computeIfAbsent(reading.getNameHash(), any -> new ArrayDeque<>(1));
    if (!named.isEmpty() && named.getFirst().putId().equals(put.getId())) {
      return; // a further commit of a replacement
    }
    count -= named.size();
    if (reading.getBytes() > 0) {
      var added =
          new EarlierReading(
              put.getId(),
              record.getCommit(),
              Journal.source(record, put),
              PutShares.networks(record, put),
              reading,
              !reading.getReplaces(),
              false);
      named.stream().filter(added::replaces).forEach(this::forget);
      named.addFirst(added);
      if (reading.getRows() > 0) {
        byTable
            .computeIfAbsent(reading.getTableHash(), any -> new LinkedHashMap<>(2))
            .put(put.getId(), added);
      }
    } else if (!named.isEmpty()) {
      named.addFirst(named.removeFirst().withUnlistedPuts());
    }
    if (named.size() > PUTS_PER_NAME_MAX) {
      forget(named.removeLast());
      named.addLast(named.removeLast().withUnlistedPuts());
    }
    count += named.size();
    for (var oldest = puts.values().iterator();
        Math.max(count, puts.size()) > PUTS_MAX;
        oldest.remove()) {
      Deque<EarlierReading> evicted = oldest.next();
      evicted.forEach(this::forget);
      count -= evicted.size();
    }
  }

  private void forget(EarlierReading put) {
    byTable.computeIfPresent(
        put.reading().getTableHash(),
        (hash, same) -> {
          same.remove(put.putId());
          return same.isEmpty() ? null : same;
        });
  }
}
