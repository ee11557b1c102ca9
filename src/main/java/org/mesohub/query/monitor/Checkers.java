package org.mesohub.query.monitor;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import java.util.function.Supplier;
import org.mesohub.support.concurrent.Threads;

/**
 * The checks of one board for each {@link Audience}. They share a thread, and run only for the
 * audiences that ask. Thread-safe.
 */
final class Checkers implements AutoCloseable {
  /** Restricted audiences keep at most this many results for each station of the board. */
  private static final int RESULTS_PER_STATION_MAX = 4;

  private static final int AUDIENCES_MAX = 256;

  private final ScheduledExecutorService thread = Threads.lowPriorityScheduler("mesohub-checks");
  private final Function<Audience, Checker> factory;
  private final Checker whole;

  /** The least recently used first. */
  private final Map<Audience, Checker> restricted = new LinkedHashMap<>(16, 0.75f, true);

  private volatile Board board = Board.EMPTY;

  /** Neighbours are the stations of {@code own} and of the peers. */
  Checkers(
      Supplier<PinnedReads> snapshots, Function<Audience, PeerReads> peers, Supplier<Board> own) {
    factory = audience -> new Checker(audience, thread, snapshots, peers.apply(audience), own);
    whole = factory.apply(Audience.WHOLE);
  }

  /** That of {@link Audience#WHOLE}, without starting it. */
  Checker whole() {
    return whole;
  }

  /** Sets the board for later checks. Boards must come in the order of their snapshots. */
  void follow(Board next) {
    board = next;
  }

  /** Starts to check what has changed for an audience. Takes time in the number of stations. */
  synchronized Checker start(Audience audience) {
    Checker checker = audience.isWhole() ? whole : restricted.computeIfAbsent(audience, factory);
    checker.follow(board);
    long spare =
        (long) RESULTS_PER_STATION_MAX * board.stations().size()
            - restricted.values().stream().mapToLong(Checker::size).sum();
    Iterator<Checker> oldest = restricted.values().iterator();
    while (restricted.size() > 1 && (spare < 0 || restricted.size() > AUDIENCES_MAX)) {
      spare += oldest.next().size();
      oldest.remove();
    }
    return checker;
  }

  /** Forgets the board and all results. */
  synchronized void free() {
    board = Board.EMPTY;
    restricted.clear();
    whole.follow(Board.EMPTY);
  }

  @Override
  public synchronized void close() {
    thread.shutdownNow();
    whole.release();
    restricted.values().forEach(Checker::release);
  }
}
