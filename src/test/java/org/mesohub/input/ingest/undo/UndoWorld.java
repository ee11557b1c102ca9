package org.mesohub.input.ingest.undo;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Commits;
import org.mesohub.api.PutFindings;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.input.ingest.IngestWorld;
import org.mesohub.input.ingest.RunUpload;
import org.mesohub.input.ingest.Space;
import org.mesohub.input.ingest.buffer.PutRows;
import org.mesohub.input.ingest.commit.PutInfo;
import org.mesohub.node.deletion.CopyDeletion;
import org.mesohub.node.deletion.Deletion;
import org.mesohub.observation.BatchBuilder;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.proto.internal.v1.DayInputs;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.RaiseFloor;
import org.mesohub.proto.internal.v1.ReplaceRuns;
import org.mesohub.proto.internal.v1.TableReading;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.RunBodies;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.catalog.Snapshots;
import org.mesohub.storage.scan.Answer;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.CommittedRows;
import org.mesohub.storage.scan.DisclosedVersions;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.Sorter;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;
import org.mesohub.storage.segment.Withdrawals;

/** The write path in memory, with everything that can happen to rows before and after a revert. */
final class UndoWorld implements AutoCloseable {
  static final Column FAHRENHEIT = Column.decimal("air_temperature", 0, "[degF]");
  static final Column CELSIUS = Column.decimal("air_temperature", 0, "Cel");
  static final Column FLAGS =
      new Column("air_temperature" + VariableDictionary.FLAGS, "", 0, 0, "", ValueKind.TEXT);
  static final Column HUMIDITY = Column.decimal("relative_humidity", 0, "%");
  static final String MISSING = "M";

  final IngestWorld world = new IngestWorld();

  /** Runs in each attempt of a revert that writes, between its snapshot and its commit. */
  Runnable meanwhile = () -> {};

  private int puts;
  private long copiedRows;

  CatalogueState state() {
    return world.state();
  }

  private RunUpload upload() {
    return new RunUpload(world, world.leases, world::state);
  }

  Commits.Reverted revert(Commits.Revert request) {
    Space space =
        () -> {
          meanwhile.run();
          return world.shortage;
        };
    return new Reverter(
            world.catalogue, world.engine, world.pins, this::upload, world.committer, space)
        .revert(request);
  }

  /** Queues the puts while the committer is held, so that they share a commit. */
  List<PutOutcome> put(String source, List<Map<RowKey, Map<Column, String>>> group) {
    var queued = new CompletableFuture<Boolean>();
    CompletableFuture<Boolean> held = world.committer.exclusively(queued::join);
    List<CompletableFuture<PutOutcome>> outcomes =
        group.stream()
            .map(rows ->
                world.committer.put(
                    info(source, "test"), new PutRows.Few(batch(rows), Withdrawals.NONE), null))
            .toList();
    queued.complete(true);
    held.join();
    return outcomes.stream().map(CompletableFuture::join).toList();
  }

  private PutInfo info(String source, String format) {
    var options = PutOptions.builder("feed").source(source).build();
    return new PutInfo(
        "P" + ++puts,
        options,
        null,
        format,
        0,
        List.of(),
        0,
        1,
        1,
        null,
        PutFindings.NONE,
        TableReading.getDefaultInstance());
  }

  private static ObservationBatch batch(Map<RowKey, Map<Column, String>> rows) {
    var batch = new BatchBuilder(16);
    rows.forEach((key, cells) -> {
      batch.addRow(batch.station(key.station()), key.timeMicros());
      cells.forEach((column, value) -> {
        if (value.equals(MISSING)) {
          batch.missing(batch.column(column));
        } else if (column.kind() == ValueKind.TEXT) {
          batch.text(batch.column(column), value);
        } else {
          batch.decimal(batch.column(column), Long.parseLong(value), 0);
        }
      });
    });
    return batch.build();
  }

  long delete(TimeRange range, String network) {
    return new Deletion(world.catalogue, world.engine, world.pins, null)
        .between(new Selection(range, List.of(), Set.of(network), null, List.of()), null, false)
        .commit();
  }

  void raiseFloor(long commit) {
    world.catalogue.propose(
        Entry.newBuilder().setRaiseFloor(RaiseFloor.newBuilder().setCommit(commit)));
  }

  void compact() {
    state()
        .days()
        .forEach((day, entry) -> {
          RunUpload upload = upload();
          try (VersionCursor kept =
              world.engine.keptVersions(state(), new TreeMap<>(Map.of(day, entry.runs())))) {
            for (VersionBatch batch = kept.next(); batch != null; batch = kept.next()) {
              upload.add(batch);
            }
          }
          replace(day, upload.finish(0));
        });
  }

  /** Without an output, drops the day as retention does. */
  void replace(Day day, RunRef.@Nullable Body output) {
    var command = ReplaceRuns.newBuilder().setTrimmedTo(state().floor());
    var inputs = DayInputs.newBuilder().setEpochDay(day.epochDay()).setWhole(true);
    for (RunRef run : Objects.requireNonNull(state().days().get(day)).runs()) {
      inputs.addInputs(command.getInputsCount());
      command.addInputs(RunBodies.toName(run));
    }
    if (output != null) {
      command.setOutput(RunBodies.toProto(output));
    }
    assertThat(
            world
                .catalogue
                .propose(Entry.newBuilder().setReplaceRuns(command.addDays(inputs)))
                .hasDone())
        .isTrue();
  }

  void copyDeletions(UndoWorld from) {
    var copies = new CopyDeletion(world.catalogue, world.engine, world.pins);
    from.state().tombstones().forEach(t -> assertThat(copies.tryApply(t.exported("a"))).isTrue());
  }

  void copyRows(UndoWorld from) {
    var span = new CommittedRows.Span(copiedRows, from.state().commit(), any -> true, "a", "b");
    for (Day day : from.state().days().keySet()) {
      try (var rows =
          new CommittedRows(from.world.engine, from.state(), day, span, DisclosedVersions.WHOLE)) {
        for (AnswerBatch batch = rows.next(); batch != null; batch = rows.next()) {
          var versions =
              new VersionBatch(
                  Sorter.concat(List.of(batch.rows())),
                  batch.origins(),
                  Objects.requireNonNull(batch.origin()));
          world.committer.put(info("", "stamped"), new PutRows.Stamped(versions), null).join();
        }
      }
    }
    copiedRows = span.upTo();
  }

  /** Read through a snapshot of the catalogue, as after a restart. */
  Map<RowKey, Map<Column, String>> rows(long asOf) {
    CatalogueState restarted = Snapshots.decode(Snapshots.encode(state()));
    assertThat(restarted.retention()).isEqualTo(state().retention());
    Map<RowKey, Map<Column, String>> all = new TreeMap<>();
    try (Answer answer =
        world.engine.open(restarted, Query.builder(Selection.ALL).asOfCommit(asOf).build())) {
      for (AnswerBatch batch = answer.next(); batch != null; batch = answer.next()) {
        for (int row = 0; row < batch.rows().rows(); row++) {
          all.put(RowKey.of(batch.rows(), row), cells(batch.rows(), row));
        }
      }
    }
    return all;
  }

  private static Map<Column, String> cells(ObservationBatch rows, int row) {
    Map<Column, String> cells = new TreeMap<>();
    for (ColumnVector vector : rows.columns()) {
      if (vector.states()[row] == CellState.MISSING) {
        cells.put(vector.column(), MISSING);
      } else if (vector.isPresent(row)) {
        cells.put(
            vector.column(),
            vector instanceof ColumnVector.Texts texts
                ? texts.dictionary()[texts.codes()[row]]
                : Long.toString(((ColumnVector.Decimals) vector).unscaled()[row]));
      }
    }
    return cells;
  }

  @Override
  public void close() {
    world.close();
  }

  /** An oracle for the columns of this class. */
  static UndoOracle<RowKey, Column> newOracle() {
    return new UndoOracle<>(Set.of(FAHRENHEIT, CELSIUS), FLAGS);
  }
}
