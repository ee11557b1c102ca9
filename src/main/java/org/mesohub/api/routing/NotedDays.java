package org.mesohub.api.routing;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A compact set of days and networks whose rows are not held by this cluster alone, because some
 * overflowed to another cluster or are copies. To stay small it may include extra days. Immutable.
 *
 * @param days networks of each epoch day, none of them empty
 */
public record NotedDays(SortedMap<Integer, SortedSet<String>> days) {

  public static final NotedDays NONE = new NotedDays(Collections.emptySortedMap());

  /** Prefix of the registers that locate overflow rows; the storing cluster's name follows. */
  public static final String OVERFLOW = "overflow/";

  /** Name of the register of the days and networks that were replicated to this cluster. */
  public static final String COPIES = "copies";

  private static final byte FORMAT = 1;

  /**
   * Deserializes the output of {@link #toBytes}.
   *
   * @param bytes null for the empty set
   */
  public static NotedDays read(byte @Nullable [] bytes) {
    if (bytes == null) {
      return NONE;
    }
    try (var in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      int format = in.read();
      if (format != FORMAT) {
        throw new IllegalStateException(
            "the record of row locations has format %d: start a newer release".formatted(format));
      }
      var names = new ArrayList<String>();
      for (int remaining = in.readInt(); remaining > 0; remaining--) {
        names.add(in.readUTF());
      }
      var days = new TreeMap<Integer, SortedSet<String>>();
      for (int remaining = in.readInt(); remaining > 0; remaining--) {
        int first = in.readInt();
        int last = in.readInt();
        var networks = new TreeSet<String>();
        BitSet.valueOf(in.readNBytes(in.readInt())).stream()
            .mapToObj(names::get)
            .forEach(networks::add);
        for (int day = first; day <= last; day++) {
          days.put(day, networks);
        }
      }
      return new NotedDays(Collections.unmodifiableSortedMap(days));
    } catch (IOException e) {
      throw new UncheckedIOException("the record of row locations is damaged", e);
    }
  }

  /** Serializes this set for a catalogue register. */
  public byte[] toBytes() {
    var names = new TreeSet<String>();
    days.values().forEach(names::addAll);
    List<String> order = List.copyOf(names);
    var bytes = new ByteArrayOutputStream();
    try (var out = new DataOutputStream(bytes)) {
      out.write(FORMAT);
      out.writeInt(order.size());
      for (String name : order) {
        out.writeUTF(name);
      }
      List<DaysPart> parts = DaysPart.of(days);
      out.writeInt(parts.size());
      for (DaysPart part : parts) {
        out.writeInt(part.firstDay());
        out.writeInt(part.lastDay());
        var networks = new BitSet();
        part.networks().forEach(name -> networks.set(Collections.binarySearch(order, name)));
        out.writeInt(networks.toByteArray().length);
        out.write(networks.toByteArray());
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write to an in-memory buffer", e);
    }
    return bytes.toByteArray();
  }

  public boolean isEmpty() {
    return days.isEmpty();
  }

  public boolean has(int epochDay, String network) {
    return days.getOrDefault(epochDay, Collections.emptySortedSet()).contains(network);
  }

  /** Returns the union with further pairs; this instance if it already contains them all. */
  public NotedDays with(SortedMap<Integer, SortedSet<String>> additions) {
    boolean contained =
        additions.entrySet().stream()
            .allMatch(day ->
                days.getOrDefault(day.getKey(), Collections.emptySortedSet())
                    .containsAll(day.getValue()));
    if (contained) {
      return this;
    }
    var all = new TreeMap<>(days);
    additions.forEach((day, networks) -> {
      var union = new TreeSet<>(all.getOrDefault(day, Collections.emptySortedSet()));
      union.addAll(networks);
      all.put(day, union);
    });
    return new NotedDays(Collections.unmodifiableSortedMap(all));
  }

  /** Returns the subset within a query's days and networks. */
  public NotedDays within(Wanted wanted) {
    return isEmpty()
        ? this
        : filter((day, network) ->
            wanted.firstDay() <= day
                && day <= wanted.lastDay()
                && (wanted.networks() == null || wanted.networks().contains(network)));
  }

  /** Returns the subset that a cluster may still hold, according to its current digest. */
  public NotedDays within(Digest digest) {
    return filter(digest::mayHold);
  }

  /** The pairs of epoch day and network that pass a test; days without any are left out. */
  NotedDays filter(BiPredicate<Integer, String> predicate) {
    var matching = new TreeMap<Integer, SortedSet<String>>();
    days.forEach((day, networks) -> {
      var remaining = new TreeSet<>(networks);
      remaining.removeIf(network -> !predicate.test(day, network));
      if (!remaining.isEmpty()) {
        matching.put(day, remaining);
      }
    });
    return new NotedDays(Collections.unmodifiableSortedMap(matching));
  }
}
