package org.mesohub.grpc.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.mesohub.Seeds;
import org.mesohub.api.FederationApi;
import org.mesohub.api.routing.Digest;
import org.mesohub.api.routing.FilterKeeper;
import org.mesohub.grpc.HeardDigests;
import org.mesohub.grpc.wire.DigestBacklog.Subject;
import org.mesohub.proto.v1.DigestPiece;
import org.mesohub.proto.v1.DigestUpdate;
import org.mesohub.proto.v1.KnownDigest;
import org.mesohub.proto.v1.Reachable;

/** What one side tells the other makes, by its own account: pieces in, digests out. */
class DigestBacklogTest {
  private static final Subject HUB = new Subject("hub", false);

  /** A cluster that rows come to and go from. */
  private static final class Cluster {
    final String name;
    final FilterKeeper keeper = new FilterKeeper(1);
    final Map<Integer, SortedSet<String>> days = new HashMap<>();
    long version;

    Cluster(String name) {
      this.name = name;
    }

    Digest digest() {
      return keeper.digest(name, ++version, 0);
    }

    void change(Random random) {
      for (int i = random.nextInt(30); i >= 0; i--) {
        int day = random.nextInt(500);
        SortedSet<String> networks = new TreeSet<>(days.getOrDefault(day, new TreeSet<>()));
        if (random.nextInt(200) == 0) {
          networks.clear();
        } else {
          networks.add("n" + random.nextInt(150));
        }
        days.put(day, networks);
        keeper.set(day, networks);
      }
    }
  }

  private static int tellAll(DigestBacklog backlog, HeardDigests heard) {
    int bytes = 0;
    for (DigestPiece piece = backlog.next(); piece != null; piece = backlog.next()) {
      assertThat(piece.getSerializedSize()).isLessThan(DigestBacklog.PIECE_BYTES + 100);
      bytes += piece.getSerializedSize();
      heard.take(piece);
    }
    return bytes;
  }

  private static DigestUpdate sign(DigestBacklog backlog, Map<Subject, Digest> now) {
    var sign = DigestUpdate.newBuilder().setCluster("hub").setProtocol(FederationApi.PROTOCOL);
    now.forEach((subject, digest) -> {
      if (subject.equals(HUB)) {
        sign.setVersion(digest.version()).setLate(backlog.isStale(subject));
      } else {
        sign.addReachable(
            Reachable.newBuilder()
                .setCluster(subject.cluster())
                .setVersion(digest.version())
                .setLate(backlog.isStale(subject)));
      }
    });
    return sign.build();
  }

  /** Whoever is not late holds what is right; at the end nobody is late. */
  @Test
  void what_is_heard_is_what_was_told_however_it_changes_meanwhile() {
    for (long seed = 0; seed < Seeds.count(10, 30); seed++) {
      var random = new Random(seed);
      var clusters = List.of(new Cluster("hub"), new Cluster("utah"), new Cluster("idaho"));
      var heard = new HeardDigests("hub");
      var backlog = new DigestBacklog(Map.of());
      Map<Subject, Digest> now = new LinkedHashMap<>();
      for (int turn = 0; turn < 200; turn++) {
        for (Cluster cluster : clusters) {
          var subject = new Subject(cluster.name, false);
          if (random.nextInt(3) == 0) {
            cluster.change(random);
            now.put(subject, cluster.digest());
          } else if (!subject.equals(HUB) && random.nextInt(50) == 0) {
            now.remove(subject);
          }
        }
        if (!now.containsKey(HUB)) {
          continue;
        }
        if (random.nextInt(20) == 0) { // the call is lost, and made anew
          backlog = new DigestBacklog(known(heard));
        }
        backlog.update(new LinkedHashMap<>(now));
        if (random.nextInt(10) == 0) {
          backlog.scheduleVerification();
        }
        for (int i = random.nextInt(4); i > 0; i--) {
          DigestPiece piece = backlog.next();
          if (piece != null) {
            heard.take(piece);
          }
        }
        check(seed, now, heard.take(sign(backlog, now)), false);
      }
      tellAll(backlog, heard);
      check(seed, now, heard.take(sign(backlog, now)), true);
    }
  }

  private static Map<Subject, Integer> known(HeardDigests heard) {
    Map<Subject, Integer> known = new HashMap<>();
    for (KnownDigest digest : heard.known()) {
      known.put(new Subject(digest.getCluster(), digest.getBeyond()), digest.getSum());
    }
    return known;
  }

  private static void check(
      long seed,
      Map<Subject, Digest> right,
      org.mesohub.api.FederationApi.Told told,
      boolean whole) {
    var digests = new ArrayList<Digest>();
    var versions = new ArrayList<Long>();
    digests.add(told.digest());
    versions.add(told.version());
    told.reachable()
        .forEach(other -> {
          digests.add(other.digest());
          versions.add(other.version());
        });
    assertThat(digests).hasSize(right.size());
    int i = 0;
    for (Digest expected : right.values()) {
      Digest digest = digests.get(expected.cluster().equals("hub") ? 0 : ++i);
      if (digest != null && digest.version() >= expected.version()) {
        assertThat(digest.sum())
            .as("seed %d, %s", seed, expected.cluster())
            .isEqualTo(expected.sum());
      } else {
        assertThat(whole).as("seed %d, %s late at the end", seed, expected.cluster()).isFalse();
      }
    }
  }

  @Test
  void ten_years_of_150_networks_are_told_once_and_a_new_day_in_a_few_bytes() {
    var hub = new Cluster("hub");
    var networks = new TreeSet<String>();
    for (int i = 0; i < 150; i++) {
      networks.add("network" + i);
    }
    for (int day = 0; day < 3_650; day++) {
      hub.keeper.set(day, networks);
    }
    var heard = new HeardDigests("hub");
    var backlog = new DigestBacklog(Map.of());
    backlog.update(Map.of(HUB, hub.digest()));
    assertThat(tellAll(backlog, heard)).isGreaterThan(1 << 20);
    hub.keeper.set(3_650, new TreeSet<>(List.of("network7")));
    Digest next = hub.digest();
    backlog.update(Map.of(HUB, next));
    assertThat(tellAll(backlog, heard)).isLessThan(200);
    Digest told = heard.take(sign(backlog, Map.of(HUB, next))).digest();
    assertThat(told.mayHold(3_650, "network7")).isTrue();
    assertThat(told.sum()).isEqualTo(next.sum());
    // Compared each minute, and when the call is made anew.
    backlog.scheduleVerification();
    assertThat(tellAll(backlog, heard)).isLessThan(200);
    var again = new DigestBacklog(known(heard));
    again.update(Map.of(HUB, next));
    assertThat(tellAll(again, heard)).isZero();
    assertThat(again.isStale(HUB)).isFalse();
  }

  @Test
  void what_a_peer_tells_again_as_a_whole_is_news_to_others_only_if_it_has_changed() {
    var hub = new Cluster("hub");
    hub.change(new Random(1));
    var heard = new HeardDigests("hub");
    var backlog = new DigestBacklog(Map.of());
    backlog.update(Map.of(HUB, toldAsAWhole(hub, heard)));
    tellAll(backlog, new HeardDigests("hub"));
    backlog.update(Map.of(HUB, toldAsAWhole(hub, heard)));
    assertThat(backlog.isStale(HUB)).isFalse();
    hub.keeper.set(1_000, new TreeSet<>(List.of("another")));
    backlog.update(Map.of(HUB, toldAsAWhole(hub, heard)));
    assertThat(backlog.isStale(HUB)).isTrue();
  }

  private static Digest toldAsAWhole(Cluster hub, HeardDigests heard) {
    Map<Subject, Digest> now = Map.of(HUB, hub.digest());
    var backlog = new DigestBacklog(Map.of());
    backlog.update(now);
    tellAll(backlog, heard);
    return heard.take(sign(backlog, now)).digest();
  }

  @Test
  void pieces_that_do_not_fit_together_are_refused() {
    var hub = new Cluster("hub");
    hub.change(new Random(1));
    var backlog = new DigestBacklog(Map.of());
    backlog.update(Map.of(HUB, hub.digest()));
    DigestPiece piece = backlog.next();
    for (DigestPiece.Builder wrong :
        List.of(
            piece.toBuilder().setOffset(1),
            piece.toBuilder().setSize(3),
            piece.toBuilder().setSize(Integer.MAX_VALUE),
            piece.toBuilder().setSize(-1))) {
      assertThatThrownBy(() -> new HeardDigests("hub").take(wrong.build()))
          .hasMessageContaining("piece");
    }
    var heard = new HeardDigests("hub");
    heard.take(piece);
    hub.change(new Random(2));
    backlog.update(Map.of(HUB, hub.digest()));
    DigestPiece added = backlog.next();
    assertThatThrownBy(() -> new HeardDigests("hub").take(added))
        .hasMessageContaining("no base digest was received for hub");
    heard.take(added);
    assertThat(backlog.next()).isNull();
  }
}
