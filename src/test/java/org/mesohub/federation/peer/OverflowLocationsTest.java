package org.mesohub.federation.peer;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.mesohub.api.PutOutcome;
import org.mesohub.api.routing.FilterKeeper;
import org.mesohub.api.routing.PeerView;
import org.mesohub.federation.LocalCommits;
import org.mesohub.storage.catalog.Catalogue;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.Registers;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.segment.VersionBatch;

class OverflowLocationsTest {
  private static final long QUIET = OverflowLocations.QUIET_NANOS;

  /** A catalogue of registers. */
  private static final class Commits implements LocalCommits {
    CatalogueState state = CatalogueState.empty("here");
    boolean leads = true;
    int entries;

    /** Sets a register before the next one who does. */
    Runnable rival = () -> {};

    @Override
    public boolean leads() {
      return leads;
    }

    @Override
    public CatalogueState now() {
      return state;
    }

    @Override
    public boolean set(String register, long basis, ByteString value) {
      Runnable first = rival;
      rival = () -> {};
      first.run();
      entries++;
      var entry = Registers.entry(register, basis, value).setFormat(Catalogue.FORMAT).build();
      Catalogue.Transition next = Catalogue.apply(state, 1, entry);
      assertThat(next.answer().hasRefused()).isFalse();
      state = next.state();
      return !next.answer().hasConflict();
    }

    @Override
    public Kept keep() {
      throw new UnsupportedOperationException();
    }

    @Override
    public QueryEngine engine() {
      throw new UnsupportedOperationException();
    }

    @Override
    public Future<PutOutcome> take(VersionBatch rows, String principal) {
      throw new UnsupportedOperationException();
    }
  }

  private final Commits commits = new Commits();
  private final OverflowLocations notes = new OverflowLocations(commits, 0);

  private static SortedMap<Integer, SortedSet<String>> day(int day, String... networks) {
    return new TreeMap<>(java.util.Map.of(day, new TreeSet<>(List.of(networks))));
  }

  /** A peer that has rows of network 11 on day 1, and says so now. */
  private static PeerView peer(long nowNanos) {
    var keeper = new FilterKeeper(1);
    keeper.set(1, new TreeSet<>(List.of("11")));
    return new PeerView("peer", keeper.digest("peer", 3, 0), 3, nowNanos);
  }

  @Test
  void only_news_costs_an_entry_and_another_leader_s_notes_stay() {
    assertThat(notes.now()).isEmpty();
    notes.add("peer", day(1, "11"), 0);
    notes.add("peer", day(1, "11"), 0);
    assertThat(commits.entries).isEqualTo(1);
    var other = new OverflowLocations(commits, 0);
    commits.rival = () -> other.add("peer", day(2, "12"), 0);
    notes.add("peer", day(1, "13"), 0);
    assertThat(other.of("peer").days()).isEqualTo(notes.of("peer").days());
    assertThat(notes.of("peer").has(1, "11")).isTrue();
    assertThat(notes.of("peer").has(2, "12")).isTrue();
    assertThat(notes.of("peer").has(1, "13")).isTrue();
    assertThat(notes.of("somebody else").isEmpty()).isTrue();
  }

  @Test
  void what_a_peer_does_not_have_is_forgotten_when_nothing_can_be_on_its_way() {
    notes.add("peer", day(1, "11", "12"), 5);
    notes.add("gone", day(1, "11"), 5);
    notes.prune(List.of(peer(QUIET)), QUIET);
    assertThat(notes.of("peer").has(1, "12")).isTrue(); // put there less than an hour ago
    commits.leads = false;
    notes.prune(List.of(peer(2 * QUIET)), 2 * QUIET);
    commits.leads = true;
    notes.prune(List.of(peer(2 * QUIET + 1)), 2 * QUIET + 1);
    assertThat(notes.of("peer").has(1, "12")).isTrue(); // another node led until now
    PeerView silent = peer(2 * QUIET);
    notes.prune(List.of(silent), 3 * QUIET);
    assertThat(notes.of("peer").has(1, "12")).isTrue(); // its "no" does not count
    notes.prune(List.of(peer(3 * QUIET)), 3 * QUIET);
    assertThat(notes.of("peer").days()).isEqualTo(day(1, "11"));
    assertThat(notes.of("gone").has(1, "11")).isTrue();
    assertThat(notes.removedPeerWarnings(Set.of("peer")))
        .singleElement()
        .asString()
        .startsWith("gone holds overflow rows");
  }

  /** A put to a peer must not rely on a note that is being forgotten. */
  @Test
  void a_put_that_comes_while_a_note_is_forgotten_notes_its_days_again() throws Exception {
    notes.add("peer", day(1, "12"), 0);
    var put = new Thread(() -> notes.add("peer", day(1, "12"), QUIET));
    commits.rival =
        () -> {
          put.start();
          while (put.getState() != Thread.State.BLOCKED && put.isAlive()) {
            Thread.onSpinWait();
          }
        };
    notes.prune(List.of(peer(QUIET)), QUIET);
    put.join();
    assertThat(notes.of("peer").has(1, "12")).isTrue();
  }
}
