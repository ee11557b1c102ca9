package org.mesohub.input.ingest.station;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.api.PutOutcome;
import org.mesohub.api.StationEdits;
import org.mesohub.input.ingest.EarlierRenames;
import org.mesohub.input.ingest.IngestWorld;
import org.mesohub.input.ingest.commit.StationPut;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Description.Field;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.observation.station.Stamp;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.CommitRows;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.StationsDelta;
import org.mesohub.query.local.DescribedStations;
import org.mesohub.query.local.StationRegister;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.Edits;
import org.mesohub.storage.catalog.Snapshots;
import org.mesohub.storage.catalog.StationDescription;
import org.mesohub.storage.catalog.StationPages;
import org.mesohub.storage.scan.StoredVersions;

class ListDiffTest {
  private final IngestWorld world = new IngestWorld();
  private final AtomicInteger level = new AtomicInteger(Snapshots.FEATURE_LEVEL);
  private final EditWriter writer =
      new EditWriter(
          world.catalogue,
          world.engine,
          new StationRegister(world),
          world,
          world.leases,
          world.pins,
          needed -> level.get() >= needed);

  @AfterEach
  void close() {
    world.close();
  }

  private static Edit line(StationKey key, Description values) {
    return new Edit(key, TimeRange.ALL, Change.Describe.listed(values), "");
  }

  private static Edit dated(StationKey key, long from, Description values) {
    return new Edit(
        key,
        new TimeRange(from, TimeRange.ALL.toMicros()),
        new Change.Describe(values, Set.of(), Map.of(), Map.of(), false),
        "");
  }

  private static Description random(Random random) {
    return Description.from(field ->
        field.compareTo(Field.NAME) > 0 || random.nextInt(3) == 0 ? "" : "" + random.nextInt(2));
  }

  private PutOutcome put(List<Edit> list) {
    return new StationPut(writer, world).commit(IngestWorld.info(null, "list", "?"), list);
  }

  private void commit(List<Edit> edits, String source, Map<Stamp, List<Edit>> shortened) {
    assertThat(
            writer.commit(
                world.state(),
                EditWriter.batch(edits, "me", source),
                shortened,
                CommitRows.newBuilder(),
                CommitRecord.newBuilder()))
        .isNotNull();
  }

  private DescribedStations described() {
    return writer.described(world.state());
  }

  /** The oracle is the merge of release 0.2.0. Half of the lists are stored as it did. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void undated_lists_count_and_describe_as_they_did_without_records(long seed) {
    var random = new Random(seed);
    var oracle = new HashMap<StationKey, Description>();
    for (int round = 0; round < 60; round++) {
      var list = new ArrayList<Edit>();
      long[] counts = new long[3];
      for (int station = random.nextInt(3); station < 3 + round / 10; station++) {
        boolean upper = random.nextBoolean();
        var key = new StationKey(upper ? "NET" : "net", "S" + station);
        var twin = new StationKey(upper ? "net" : "NET", key.station());
        Description values = random(random);
        var before = new HashMap<>(oracle);
        oracle.merge(key, values, Description::updatedBy);
        oracle.computeIfPresent(twin, (other, old) -> old.withoutChangesOf(values));
        counts[!before.containsKey(key) ? 0 : before.equals(oracle) ? 1 : 2]++;
        list.add(line(key, values));
      }

      if (round < 30) {
        storeUndated(oracle);
      } else {
        PutOutcome outcome = put(list);

        assertThat(new long[] {outcome.stored(), outcome.unchanged(), outcome.corrected()})
            .as("round %d", round)
            .isEqualTo(counts);
      }
      oracle.forEach((key, own) -> {
        var twin = new StationKey(key.network().equals("net") ? "NET" : "net", key.station());
        assertThat(described().history(key))
            .isEqualTo(RecordHistory.of(own.orElse(oracle.getOrDefault(twin, Description.NONE))));
      });
    }
  }

  private void storeUndated(Map<StationKey, Description> all) {
    var descriptions = new ArrayList<StationDescription>();
    new TreeMap<>(all)
        .forEach((key, own) -> descriptions.add(new StationDescription(key, own, "list")));
    var delta = StationsDelta.newBuilder();
    world.state().stationPages().forEach(id -> delta.addBasis(ByteString.copyFrom(id.hash())));
    assertThat(
            writer.propose(upload -> {
              StationPages.encode(descriptions)
                  .forEach(
                      page -> delta.addPages(ByteString.copyFrom(upload.addPage(page).hash())));
              return Entry.newBuilder()
                  .setCommitRows(
                      CommitRows.newBuilder()
                          .setCondemnEpoch(world.state().condemnEpoch())
                          .setStations(delta));
            }))
        .isNotNull();
  }

  @Test
  void a_dated_list_that_is_put_again_does_not_undo_a_command() {
    var key = new StationKey("net", "A");
    List<Edit> list =
        List.of(dated(key, 9, Description.of("3")), dated(key, 5, Description.of("1")));
    assertThat(put(list).stored()).isEqualTo(2);
    commit(List.of(dated(key, 20, Description.of("4"))), "", Map.of());

    assertThat(put(list).unchanged()).isEqualTo(2);

    assertThat(described().history(key).periods())
        .map(period -> period.latitude())
        .containsExactly("", "1", "3", "4");
  }

  @Test
  void an_undated_sensor_does_not_undo_a_swap() {
    var key = new StationKey("net", "A");
    Edit line = line(key, Description.NONE);
    Function<String, Change> sensor = serial -> new Change.Sensor("mine", "", "", serial);
    put(List.of(line, line.with(sensor.apply("old"))));
    commit(List.of(dated(key, 5, Description.NONE).with(sensor.apply("new"))), "", Map.of());

    for (String serial : List.of("old", "new", "other")) {
      var diff = new ListDiff(described(), List.of(line, line.with(sensor.apply(serial))));
      assertThat(diff.edits()).containsExactly(line);
      assertThat(diff.unchanged()).isOne();
      assertThat(diff.warnings()).hasSize(serial.equals("other") ? 1 : 0);
    }
  }

  /** The oracle applies every edit that was ever committed. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  @Tag("long")
  void shortened_lists_leave_the_histories_and_the_revert_of_the_last_list(long seed) {
    var random = new Random(seed);
    var keys = List.of(new StationKey("net", "A"), new StationKey("net", "B"));
    var oracle = new HashMap<StationKey, RecordHistory>();
    keys.forEach(key -> oracle.put(key, RecordHistory.NONE));
    for (int round = 0; round < 150; round++) {
      StationKey moved = keys.get(random.nextInt(2));
      if (random.nextInt(25) == 0) {
        Edit command = dated(moved, round, random(random));
        commit(List.of(command), "", Map.of());
        oracle.put(moved, oracle.get(moved).with(command));
      }
      var before = new HashMap<>(oracle);
      List<Edit> list =
          keys.stream()
              .filter(key -> key == moved || random.nextBoolean())
              .map(key -> line(key, random(random)))
              .toList();
      var diff = new ListDiff(described(), list);
      // The backlog of the first rounds takes several commits.
      Map<Stamp, List<Edit>> shortened = diff.shortened(round < 80 ? 1_000 : -1);
      assertThat(shortened).hasSizeLessThanOrEqualTo(round < 80 ? 0 : ListDiff.SHORTENED_MAX);
      commit(diff.edits(), "list", shortened);
      list.forEach(line -> oracle.put(line.station(), oracle.get(line.station()).with(line)));

      DescribedStations reverted = described().asOf(world.state().commit() - 1);
      for (StationKey key : keys) {
        assertThat(described().history(key)).as("round %d", round).isEqualTo(oracle.get(key));
        assertThat(reverted.history(key)).as("round %d", round).isEqualTo(before.get(key));
      }
    }
    assertThat(described().ledger().all()).hasSizeLessThan(50);
    assertSnapshotEqualsReplay();
  }

  @Test
  void the_only_list_with_a_field_stays_and_lets_the_others_go() {
    var key = new StationKey("net", "A");
    for (int round = 0; round < 20; round++) {
      var diff =
          new ListDiff(
              described(),
              List.of(line(key, Description.of("" + round, "7", round == 5 ? "1400" : ""))));
      commit(diff.edits(), "list", diff.shortened(round < 19 ? 100 : 0));
    }

    assertThat(described().ledger().all())
        .map(edit -> edit.stamp().commit())
        .containsExactly(6L, 18L, 19L, 20L);
  }

  @Test
  void a_page_is_referenced_for_as_long_as_one_batch_has_it() {
    for (int round = 0; round < 8; round++) {
      Description values = Description.of(round < 5 ? "" + round % 2 : "" + round);
      var diff =
          new ListDiff(
              described(),
              IntStream.range(0, 1_100)
                  .mapToObj(i -> line(new StationKey("net", "S" + i), values))
                  .toList());
      commit(diff.edits(), "list", diff.shortened(0));

      CatalogueState state = world.state();
      assertThat(state.stationPages())
          .containsExactlyInAnyOrderElementsOf(state.edits().pages())
          .hasSize(List.of(1, 2, 2, 2, 2, 3, 3, 3).get(round));
      assertThat(described().ledger().all()).hasSize(1_100 * Math.min(3, round + 1));
      assertSnapshotEqualsReplay();
    }
  }

  private void assertSnapshotEqualsReplay() {
    CatalogueState state = world.state();
    CatalogueState read = Snapshots.decode(Snapshots.encode(state));
    assertThat(read.stationPages()).isEqualTo(state.stationPages());
    assertThat(read.edits())
        .isEqualTo(state.edits())
        .returns(state.edits().bytes(), Edits::bytes)
        .returns(state.edits().listBytes(), Edits::listBytes);
  }

  @Test
  void a_public_mark_is_refused_until_all_members_keep_it() {
    Edit note = new Edit(new StationKey("net", "A"), TimeRange.ALL, new Change.Note("mown"), "");
    level.set(Snapshots.WITH_PUBLIC_EDITS - 1);
    commit(List.of(note), "", Map.of());
    List<Edit> marked = List.of(note.with(new Change.Note("painted")).marked(true));
    assertThatThrownBy(() -> commit(marked, "", Map.of()))
        .hasMessageContaining("public notes and reasons");

    level.set(Snapshots.WITH_PUBLIC_EDITS);
    commit(marked, "", Map.of());

    assertThat(Snapshots.levelOf(Snapshots.decode(Snapshots.encode(world.state()))))
        .isEqualTo(Snapshots.WITH_PUBLIC_EDITS);
  }

  /** Commits a request, and returns whether each flag in force is by value. */
  private List<Boolean> flags(Edit... edits) {
    var request = new StationEdits.Request(List.of(edits), false, "me", any -> true);
    var stored = new StoredVersions(world.engine, world.state());
    var none =
        new EarlierRenames() {
          @Override
          public Map<Edit, String> warnings(Predicate<StationKey> stations) {
            return Map.of();
          }

          @Override
          public Edit amended(Edit requested) {
            return null;
          }
        };
    assertThat(new Editor(writer, stored, none, request).run()).isNotNull();
    return world.state().edits().rules().edits().stream()
        .map(edit -> ((Change.Rule) edit.change()).isByValue())
        .toList();
  }

  @Test
  void a_flag_is_by_value_only_if_all_members_knew_that_when_it_was_first_entered() {
    var flag =
        new Edit(
            new StationKey("net", "A"),
            new TimeRange(0, 100),
            new Change.Flag("all", Change.Grade.BAD),
            "ice");
    level.set(Snapshots.WITH_FLAGS_BY_VALUE - 1);
    assertThat(flags(flag)).containsExactly(false);

    level.set(Snapshots.WITH_FLAGS_BY_VALUE);
    assertThat(flags(flag)).as("repeated").containsExactly(false);
    assertThat(flags(flag.marked(true))).as("made public").containsExactly(false);
    String id = world.state().edits().rules().edits().get(0).id();
    assertThat(flags(Edit.withdrawal("net", id, "ended"), flag.repeated(new TimeRange(0, 50))))
        .as("ended")
        .containsExactly(false);

    Edit later = flag.repeated(new TimeRange(200, 300));
    assertThat(flags(later)).containsExactly(false, true);
    assertThat(flags(later)).as("repeated").containsExactly(false, true);
    assertThat(Snapshots.levelOf(Snapshots.decode(Snapshots.encode(world.state()))))
        .isEqualTo(Snapshots.WITH_FLAGS_BY_VALUE);
  }
}
