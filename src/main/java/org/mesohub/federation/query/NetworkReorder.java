package org.mesohub.federation.query;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.routing.LinkNames;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerMerge.Order;

/**
 * Restores key order after the networks of a peer's rows were renamed: {@code 1 < 10}, but {@code
 * 10@x < 1@x}. It holds back a network's rows of a day while rows that precede them can still
 * arrive. Used by one thread at a time.
 */
public final class NetworkReorder {
  private record Run(AnswerBatch batch, int from, int to) {}

  private final LinkNames names;
  private final Order order;
  private final IntFunction<@Nullable Set<String>> expected;
  private final TreeMap<String, List<Run>> held = new TreeMap<>();
  private final Deque<Run> ready = new ArrayDeque<>();

  /** By the peer's name of a network, the least local name of it and of the day's later ones. */
  private final Map<String, String> bounds = new HashMap<>();

  private @Nullable Set<String> networks;
  private int day = Integer.MIN_VALUE;

  /**
   * @param expected by epoch day, the local names of the networks that can arrive; null for any
   */
  public NetworkReorder(LinkNames names, Order order, IntFunction<@Nullable Set<String>> expected) {
    this.names = names;
    this.order = order;
    this.expected = expected;
  }

  LinkNames names() {
    return names;
  }

  /** Adds rows that have local names, in the peer's order. */
  void add(AnswerBatch batch) {
    ObservationBatch rows = batch.rows();
    if (!names.renames()) {
      ready.add(new Run(batch, 0, rows.rows()));
      return;
    }
    for (int from = 0, to = 0; from < rows.rows(); from = to) {
      if (day(rows, from) != day) {
        flush();
        day = day(rows, from);
        expect(expected.apply(day));
      }
      String network = rows.stationAt(from).network();
      while (to < rows.rows()
          && day(rows, to) == day
          && rows.stationAt(to).network().equals(network)) {
        to++;
      }
      held.computeIfAbsent(network, absent -> new ArrayList<>()).add(new Run(batch, from, to));
      // No local name is less than the peer's name, with which it begins.
      String remote = remote(network);
      release(held.headMap(bounds.getOrDefault(remote, remote), true));
    }
  }

  private int day(ObservationBatch rows, int row) {
    return order == Order.KEYS ? Day.epochDayOf(rows.timeMicros()[row]) : 0;
  }

  private String remote(String network) {
    return Objects.requireNonNullElse(names.toRemote(network), "");
  }

  private void expect(@Nullable Set<String> next) {
    if (next != null && !next.equals(networks)) {
      networks = next;
      String least = null;
      for (String network :
          next.stream().sorted(Comparator.comparing(this::remote).reversed()).toList()) {
        least = least == null || network.compareTo(least) < 0 ? network : least;
        bounds.put(remote(network), least);
      }
    }
  }

  /** Releases all rows, at the end of a day or of the response. */
  void flush() {
    release(held);
  }

  /** Joins adjacent runs, so that a batch that is in order stays undecoded. */
  @SuppressWarnings("ReferenceEquality")
  private void release(Map<String, List<Run>> due) {
    for (Run run : due.values().stream().flatMap(List::stream).toList()) {
      Run last = ready.peekLast();
      boolean adjacent = last != null && last.batch == run.batch && last.to == run.from;
      ready.add(adjacent ? new Run(run.batch, ready.removeLast().from, run.to) : run);
    }
    due.clear();
  }

  /** An estimate of the heap that the waiting rows take. */
  long heldBytes() {
    return held.values().stream()
        .flatMap(List::stream)
        .mapToLong(
            run -> (run.to - run.from) * (run.batch.rows().columns().size() + 2L) * Long.BYTES)
        .sum();
  }

  boolean hasNext() {
    return !ready.isEmpty();
  }

  /** The next rows in key order; null if more input is needed. */
  @Nullable AnswerBatch next() {
    Run run = ready.poll();
    return run == null ? null : run.batch.part(run.from, run.to);
  }
}
