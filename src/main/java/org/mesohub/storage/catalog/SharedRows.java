package org.mesohub.storage.catalog;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.storage.segment.Tombstone;

/** What the catalogue records about rows that exist in other clusters too. */
public final class SharedRows {
  /** Prefix of the registers of clusters that pull from this one. */
  public static final String PULLED_BY = "pulled-by/";

  /** Prefix of the registers of those among them that store edits. */
  public static final String EDITS_PULLED_BY = "edits-pulled-by/";

  /** Prefix of the registers with the identity of the peer from which rows were last pulled. */
  public static final String PULLED_FROM = "pull-from/";

  /** Prefix of the registers with what the copies at partners have got. */
  public static final String SENT_TO = "copy-sent/";

  /** Register of the last epoch day that retention has dropped, as decimal text. */
  private static final String EXPIRED = "expired";

  private static final List<String> EXPORTS = List.of("push/", "push-to/", PULLED_BY);
  private static final List<String> IMPORTS = List.of("copies", "pull-from/");

  private SharedRows() {}

  /** Whether another cluster may have copied rows from this one. */
  public static boolean areExported(CatalogueState state) {
    return hasAny(state, EXPORTS);
  }

  /** Whether rows were copied in either direction. Tombstones then outlive the local rows. */
  public static boolean exist(CatalogueState state) {
    return areExported(state) || hasAny(state, IMPORTS);
  }

  private static boolean hasAny(CatalogueState state, List<String> prefixes) {
    return prefixes.stream().anyMatch(prefix -> !state.registers().startingWith(prefix).isEmpty());
  }

  /** By epoch day within a range, the networks that tombstones may apply to. */
  public static SortedMap<Integer, SortedSet<String>> deleted(
      CatalogueState state, TimeRange within) {
    var deleted = new TreeMap<Integer, SortedSet<String>>();
    for (Tombstone tombstone : state.tombstones()) {
      TimeRange range = tombstone.range().intersect(within);
      if (range.isEmpty()) {
        continue;
      }
      if (tombstone.isReplicable()) {
        for (int day = range.firstDay().epochDay(); day <= range.lastDay().epochDay(); day++) {
          deleted.computeIfAbsent(day, added -> new TreeSet<>()).addAll(tombstone.networks());
        }
        continue;
      }
      for (Map.Entry<Day, DayEntry> day : state.daysBetween(range.firstDay(), range.lastDay())) {
        for (String network : day.getValue().networks()) {
          if (tombstone.networks().isEmpty() || tombstone.networks().contains(network)) {
            deleted.computeIfAbsent(day.getKey().epochDay(), added -> new TreeSet<>()).add(network);
          }
        }
      }
    }
    return deleted;
  }

  /** The last epoch day from which retention may have dropped rows. */
  public static int expiredThrough(CatalogueState state) {
    // The first stored day stands in for drops that were not recorded.
    return state.days().isEmpty()
        ? Integer.MAX_VALUE
        : Math.max(recordedExpiry(state), state.days().firstKey().epochDay() - 1);
  }

  /** The entry to commit before retention drops days up to one; null when none is needed. */
  public static Entry.@Nullable Builder expiry(CatalogueState state, Day last) {
    if (!exist(state) || last.epochDay() <= recordedExpiry(state)) {
      return null;
    }
    ByteString day = ByteString.copyFromUtf8(Integer.toString(last.epochDay()));
    return Entry.newBuilder().setSetRegister(state.registers().change(EXPIRED, day));
  }

  /** The last epoch day from which retention is known to have dropped rows. */
  public static int recordedExpiry(CatalogueState state) {
    Registers.Value value = state.registers().get(EXPIRED);
    return value == null ? Integer.MIN_VALUE : Integer.parseInt(value.bytes().toStringUtf8());
  }
}
