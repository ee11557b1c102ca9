package org.mesohub.storage.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.Seeds;
import org.mesohub.proto.internal.v1.PutOutcome;
import org.mesohub.proto.internal.v1.Snapshot;
import org.mesohub.proto.internal.v1.Token;
import org.mesohub.proto.internal.v1.TokenRecord;

@Tag("long")
class TokenWindowTest {
  private static final long HOUR = 3_600_000_000L;
  private static final int SEEDS = Seeds.count(8, 20);
  private static final int STEPS = 1_500;

  private static TokenRecord record(String client, long sequence, String content, long time) {
    return TokenRecord.newBuilder()
        .setToken(
            Token.newBuilder()
                .setClient(client)
                .setSequence(sequence)
                .setContent(ByteString.copyFrom(Entries.id(content).hash())))
        .setTimeUs(time)
        .setOutcome(
            PutOutcome.newBuilder()
                .setStored(sequence)
                .setCommit(time)
                .setPutId("01J0000000000000000000000Z")
                .setFormat("mesowest"))
        .build();
  }

  /** What is known of a token, in the dumbest way: all there ever were, with their times. */
  private static String expected(
      Map<String, TokenRecord> all, long cut, String client, long sequence, String content) {
    TokenRecord known = all.get(client + " " + sequence);
    if (known != null && known.getTimeUs() > cut) {
      boolean same = known.getToken().getContent().equals(Entries.hash(content));
      return same ? "Replay " + known.getOutcome() : "OtherContent ";
    }
    for (TokenRecord record : all.values()) {
      if (record.getToken().getClient().equals(client)
          && record.getToken().getSequence() >= sequence
          && record.getTimeUs() <= cut
          && record.getTimeUs() > cut - TokenWindow.MARKS_KEPT_MICROS) {
        return "Expired ";
      }
    }
    return "New ";
  }

  private static String verdict(TokenWindow window, String client, long sequence, String content) {
    TokenWindow.Verdict verdict = window.check(client, sequence, Entries.id(content));
    return verdict.getClass().getSimpleName()
        + " "
        + (verdict instanceof TokenWindow.Verdict.Replay replay
            ? replay.record().getOutcome()
            : "");
  }

  @Test
  void a_mark_stands_for_lower_sequences_only_on_request() {
    TokenWindow window = TokenWindow.EMPTY.plus(record("a", 5, "x", HOUR));
    assertThat(window.isUsed("a", 5, false)).isTrue();
    assertThat(window.isUsed("a", 4, true)).isFalse();

    TokenWindow marked = window.expire(48 * HOUR);
    assertThat(marked.isUsed("a", 5, false)).isTrue();
    assertThat(marked.isUsed("a", 4, false)).isFalse();
    assertThat(marked.isUsed("a", 4, true)).isTrue();
    assertThat(marked.isUsed("a", 6, true)).isFalse();
    assertThat(marked.expire(40 * 24 * HOUR).isUsed("a", 5, true)).isFalse();
  }

  @Test
  void it_says_of_every_token_what_a_list_of_all_of_them_says_restored_or_not() {
    for (int seed = 0; seed < SEEDS; seed++) {
      var random = new Random(seed);
      Map<String, TokenRecord> all = new HashMap<>();
      TokenWindow window = TokenWindow.EMPTY;
      CatalogueState state = CatalogueState.empty("here");
      long now = 1_500_000_000_000_000L;
      for (int step = 0; step < STEPS; step++) {
        now += random.nextInt(200) == 0 ? 20 * 24 * HOUR : random.nextLong(HOUR / 10);
        window = window.expire(now);
        long cut = now - TokenWindow.KEPT_MICROS;
        String client = "c" + random.nextInt(6);
        long sequence = random.nextInt(300);
        String content = "content " + random.nextInt(2);
        String as = "seed " + seed + ", step " + step;
        String expected = expected(all, cut, client, sequence, content);
        assertThat(verdict(window, client, sequence, content)).as(as).isEqualTo(expected);
        if (expected.equals("New ")) {
          TokenRecord record = record(client, sequence, content, now);
          all.put(client + " " + sequence, record);
          window = window.plus(record);
        }
        if (random.nextInt(100) == 0) {
          long upTo = cut - random.nextLong(10 * 24 * HOUR);
          window = window.forget(upTo, now);
          long forgotten = Math.min(upTo, cut - TokenWindow.KEPT_MICROS);
          all.values().removeIf(r -> r.getTimeUs() <= forgotten);
        }
        if (random.nextInt(300) == 0) {
          state = state.at(now).withTokens(window);
          window = Snapshots.decode(Snapshots.encode(state)).tokens();
        }
      }
      long cut = now - TokenWindow.KEPT_MICROS;
      assertThat(window.size())
          .as("seed " + seed)
          .isEqualTo((int) all.values().stream().filter(r -> r.getTimeUs() > cut).count());
    }
  }

  /**
   * Lets go, in the dumbest way, of all but so many: those with fewest newer ones of their client.
   */
  private static void forget(Map<String, TokenRecord> all, int keep, long cut) {
    Comparator<TokenRecord> newestFirst =
        Comparator.comparing(TokenRecord::getTimeUs)
            .thenComparing(r -> TokenKey.of(r.getToken().getClient(), r.getToken().getSequence()))
            .reversed();
    List<TokenRecord> open =
        all.values().stream().filter(r -> r.getTimeUs() > cut).sorted(newestFirst).toList();
    Map<String, Integer> ofClient = new HashMap<>();
    Map<TokenRecord, Integer> newer = new HashMap<>();
    open.forEach(r -> newer.put(r, ofClient.merge(r.getToken().getClient(), 1, Integer::sum)));
    open.stream()
        .sorted(Comparator.<TokenRecord>comparingInt(newer::get).thenComparing(newestFirst))
        .skip(keep)
        .forEach(r ->
            all.put(
                r.getToken().getClient() + " " + r.getToken().getSequence(),
                r.toBuilder().setTimeUs(cut).build()));
  }

  @Test
  void what_it_forgets_early_is_the_same_on_every_replica_and_never_runs_as_new() {
    for (int seed = 0; seed < SEEDS / 4; seed++) {
      var random = new Random(seed);
      Map<String, TokenRecord> all = new HashMap<>();
      TokenWindow window = TokenWindow.EMPTY;
      TokenWindow replica = TokenWindow.EMPTY;
      long now = 1_500_000_000_000_000L;
      for (int step = 0; step < STEPS; step++) {
        String as = "seed " + seed + ", step " + step;
        now += random.nextInt(3) == 0 ? random.nextLong(HOUR / 10) : 0;
        long cut = now - TokenWindow.KEPT_MICROS;
        window = window.expire(now);
        replica = replica.expire(now);
        // Some clients put far more than others.
        String client = "c" + (int) (6 * random.nextDouble() * random.nextDouble());
        long sequence = step / 2 + random.nextInt(5);
        String content = "content " + random.nextInt(2);
        String expected = expected(all, cut, client, sequence, content);
        assertThat(verdict(window, client, sequence, content)).as(as).isEqualTo(expected);
        assertThat(verdict(replica, client, sequence, content)).as(as).isEqualTo(expected);
        if (expected.equals("New ")) {
          TokenRecord record = record(client, sequence, content, now);
          all.put(client + " " + sequence, record);
          window = window.plus(record);
          replica = replica.plus(record);
        }
        if (random.nextInt(60) == 0) {
          int keep = random.nextInt(window.size() + 2);
          forget(all, keep, cut);
          int before = window.size();
          window = window.keep(keep, now);
          replica = replica.keep(keep, now);
          assertThat(window.size()).as(as).isEqualTo(Math.min(keep, before));
        }
        if (random.nextInt(40) == 0) {
          CatalogueState state = CatalogueState.empty("here").at(now).withTokens(replica);
          replica = Snapshots.decode(Snapshots.encode(state)).tokens();
          Snapshot none = Snapshot.getDefaultInstance();
          assertThat(SnapshotTokens.encode(none, replica))
              .as(as)
              .isEqualTo(SnapshotTokens.encode(none, window));
        }
      }
    }
  }

  @Test
  void one_client_that_fills_the_window_costs_others_nothing() {
    int max = 16_000;
    long start = 1_500_000_000_000_000L;
    TokenWindow window = TokenWindow.empty(max).plus(record("quiet", 7, "content", start));
    for (int i = 0; i < 5 * max; i++) {
      window = window.plus(record("busy", i, "content", start + i));
      if (window.crowd(max).isPresent()) {
        window = window.keep(window.crowd(max).getAsInt(), start + i);
      }
      assertThat(window.size()).isLessThan(max);
    }
    assertThat(verdict(window, "quiet", 7, "content")).startsWith("Replay");
    assertThat(verdict(window, "busy", 5 * max - 1, "content")).startsWith("Replay");
    assertThat(verdict(window, "busy", 5 * max, "content")).isEqualTo("New ");
    assertThat(verdict(window, "busy", 3, "content")).isEqualTo("Expired ");
  }

  @Test
  void clients_that_come_once_leave_no_more_marks_than_there_is_room_for() {
    int max = 1_600;
    long start = 1_500_000_000_000_000L;
    TokenWindow window = TokenWindow.empty(max);
    int taken = 0;
    while (verdict(window, "client " + taken, 1, "content").equals("New ")) {
      window = window.plus(record("client " + taken, 1, "content", start + taken++));
      if (window.crowd(max).isPresent()) {
        window = window.keep(window.crowd(max).getAsInt(), start + taken);
      }
    }
    assertThat(verdict(window, "client " + taken, 1, "content")).isEqualTo("Full ");
    assertThat(taken).isBetween(2 * max, 3 * max);
    for (int i = 0; i < taken; i++) {
      assertThat(verdict(window, "client " + i, 1, "content")).doesNotStartWith("New");
    }
  }

  @Test
  void marks_of_clients_that_never_come_again_go_when_there_are_many_and_none_within_a_day() {
    int room = 1_600;
    int clients = 30_000;
    long now = 1_500_000_000_000_000L;
    TokenWindow window = TokenWindow.empty(room);
    for (int i = 0; i < clients; i++) {
      now += 24 * HOUR / 1_000;
      window = window.expire(now).plus(record("client " + i, 1, "content", now));
      OptionalLong idle = window.marksToForget(room);
      if (idle.isPresent()) {
        window = window.forget(idle.getAsLong(), now);
      }
      String recent = "client " + Math.max(0, i - 1_990);
      assertThat(verdict(window, recent, 1, "content")).isNotEqualTo("New ");
    }
    assertThat(window.bytes()).isLessThan(400L * room);
    assertThat(verdict(window, "client 0", 1, "content")).isEqualTo("New ");
  }

  @Test
  void a_full_window_refuses_new_tokens_until_old_ones_have_left_and_stays_small() {
    full(20_000);
  }

  @Test
  @Tag("slow")
  void so_it_does_at_its_real_length() {
    full(TokenWindow.TOKENS_MAX);
  }

  private static void full(int max) {
    long start = 1_500_000_000_000_000L;
    TokenWindow window = TokenWindow.empty(max);
    for (int i = 0; i < max; i++) {
      window = window.plus(record("client " + i % 1_000, i / 1_000, "content", start + i));
    }
    assertThat(window.size()).isEqualTo(max);
    assertThat(verdict(window, "another", 1, "content")).isEqualTo("Full ");
    assertThat(verdict(window, "client 7", 3, "content")).startsWith("Replay stored: 3");
    assertThat(verdict(window, "client 7", 3, "other")).isEqualTo("OtherContent ");
    assertThat(window.bytes()).as("heap").isLessThan(150L * max);

    TokenWindow later = window.expire(start + TokenWindow.KEPT_MICROS);
    assertThat(later.size()).isEqualTo(max - 1);
    assertThat(verdict(later, "another", 1, "content")).isEqualTo("New ");
    assertThat(verdict(later, "client 0", 0, "content")).isEqualTo("Expired ");

    TokenWindow gone = window.expire(start + 2 * TokenWindow.KEPT_MICROS);
    assertThat(gone.size()).isZero();
    assertThat(verdict(gone, "client 7", 3, "content")).isEqualTo("Expired ");
    assertThat(verdict(gone, "client 7", 1_000, "content")).isEqualTo("New ");
    assertThat(gone.bytes()).as("marks of a thousand clients").isLessThan(1_000L * 1_000);
    TokenWindow forgotten =
        window.expire(start + 2 * TokenWindow.KEPT_MICROS + TokenWindow.MARKS_KEPT_MICROS);
    assertThat(forgotten.bytes()).isZero();
    assertThat(verdict(forgotten, "client 7", 3, "content")).isEqualTo("New ");
  }
}
