package org.mesohub.cli.export;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.export.dataset.ExportException;
import org.mesohub.cli.export.dataset.ExportSchema;
import org.mesohub.cli.export.dataset.InexactColumnsException;
import org.mesohub.cli.export.dataset.Manifest;
import org.mesohub.cli.export.dataset.Manifest.Partition;
import org.mesohub.cli.export.dataset.MonthSorter;
import org.mesohub.cli.export.dataset.Snapshot;
import org.mesohub.format.ParquetFile;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Unadjustable;

/**
 * One run of an export. A month is read if its basis has changed, and its file is replaced if the
 * result differs: compaction, or a change outside the selection, costs a read but no write. A
 * package needs all rows, so it reads every month.
 *
 * <p>The basis consists of fingerprints of the content, so a change is noticed even if a recovered
 * cluster has reused commit numbers. A column that has become DECIMAL(38, 18) stays so until {@code
 * --overwrite}.
 */
final class ExportRun {
  /** What a run did, in months, and what the user should know about its package. */
  record Outcome(
      long commit,
      long rows,
      int written,
      int unchanged,
      int removed,
      long removedValues,
      List<String> notes) {}

  private final Unadjustable unadjustable = new Unadjustable();

  private final ExportSource source;
  private final ExportFolder folder;
  private final boolean overwrite;
  private final IntConsumer progress;
  private final @Nullable Manifest old;
  private final Snapshot snapshot;
  private final SortedMap<YearMonth, Partition> partitions = new TreeMap<>();
  private final Set<YearMonth> staged = new TreeSet<>();

  /** By month that was read, the values that failed quality control and were left out. */
  private final Map<YearMonth, Long> removedValues = new TreeMap<>();

  /** Null without a package. */
  private @Nullable ExportContents contents;

  /**
   * Takes the snapshot.
   *
   * @param overwrite whether to write every month, whatever store the folder was exported from
   * @param progress receives the number of rows of each batch
   */
  ExportRun(ExportSource source, ExportFolder folder, boolean overwrite, IntConsumer progress)
      throws IOException {
    this.source = source;
    this.folder = folder;
    this.overwrite = overwrite;
    this.progress = progress;
    this.old = folder.inspect();
    this.snapshot = source.snapshot(TimeRange.ALL);
  }

  /** Writes the months, and removes any package files from the folder. */
  Outcome run() throws IOException {
    Set<String> decimals = new HashSet<>();
    checkSameStore();
    if (old != null && !overwrite) {
      old.columns().entrySet().stream()
          .filter(column -> column.getValue().equals(ParquetFile.Type.DECIMAL.name()))
          .forEach(column -> decimals.add(column.getKey()));
    }
    return publish(
        manifest(stageAll(source.columns(), decimals)),
        Map.of(),
        old == null || old.packageFiles().isEmpty()
            ? List.of()
            : List.of(
                "the files of the earlier package were removed; --package keeps them current"));
  }

  /** Writes the months and their package, whose bytes depend only on the options and the commit. */
  Outcome runPackaged() throws IOException {
    checkSameStore();
    folder.requireRoomForPackage(old);
    DataPackage dataPackage = source.dataPackage(snapshot);
    contents = dataPackage.contents;
    Set<String> decimals = new HashSet<>();
    List<Column> columns = new ArrayList<>(source.columns());
    dataPackage.omissions.addColumns(source.ownColumns(), columns);
    ExportSchema schema = stageAll(columns, decimals);
    // Which empty columns a read returns depends on later commits and on compaction.
    if (columns.removeIf(
        column ->
            !dataPackage.contents.columns.contains(column)
                && !column.equals(Quality.FAILED_CHECKS))) {
      schema = stageAll(columns, decimals);
    }
    if (source.commit(snapshot) < snapshot.commit()) {
      dataPackage.requireNoLaterMarks();
    }
    Manifest next = manifest(schema).reproducible();
    Map<String, String> files = dataPackage.files(next);
    folder.requireRoomForPackage(old);
    return publish(next.withPackageFiles(files.keySet()), files, dataPackage.warnings);
  }

  private Manifest manifest(ExportSchema schema) {
    return new Manifest(
        true,
        snapshot.clusterOf(source.commit(snapshot)),
        source.commit(snapshot),
        schema.types(),
        partitions,
        snapshot.versions());
  }

  private Outcome publish(Manifest next, Map<String, String> files, List<String> notes)
      throws IOException {
    folder.inspect(); // files may have been added meanwhile
    folder.publish(old, next, staged, files);
    Set<YearMonth> months = ExportFolder.months(next);
    return new Outcome(
        source.commit(snapshot),
        partitions.values().stream().mapToLong(Partition::rows).sum(),
        staged.size(),
        months.size() - staged.size(),
        (int) ExportFolder.months(old).stream().filter(month -> !months.contains(month)).count(),
        removedValues.values().stream().mapToLong(Long::longValue).sum(),
        Stream.concat(notes.stream(), unadjustable.notices().stream().map(Notice::text)).toList());
  }

  private void checkSameStore() {
    Optional<String> conflict =
        old == null || overwrite ? Optional.empty() : snapshot.conflict(old);
    if (conflict.isPresent()) {
      throw new ExportException(
          "the data set is of another or a restored store: "
              + conflict.get()
              + "; check --node, or replace the data set with --overwrite");
    }
  }

  /** Starts over whenever a column turns out to need decimals. */
  private ExportSchema stageAll(List<Column> columns, Set<String> decimals) throws IOException {
    // The newest month is the likeliest to change, and the oldest to expire.
    List<YearMonth> months = new ArrayList<>(snapshot.months(source.range()));
    Collections.rotate(months, 1);
    while (true) {
      var schema = new ExportSchema(columns, decimals);
      staged.clear();
      try {
        for (YearMonth month : months) {
          partitions.put(month, stage(month, schema));
        }
        return schema;
      } catch (InexactColumnsException e) {
        decimals.addAll(e.names());
      }
    }
  }

  private Partition stage(YearMonth month, ExportSchema schema)
      throws IOException, InexactColumnsException {
    TimeRange range = Snapshot.range(month, source.range());
    String basis = snapshot.basis(range, source.options(), schema);
    Partition existing = existing(month);
    if (existing != null && existing.basis().equals(basis) && contents == null) {
      return existing;
    }
    Partition fresh = write(month, range, schema, basis);
    if (existing != null && existing.sha256().equals(fresh.sha256())) {
      Files.deleteIfExists(folder.staged(month));
      return existing.withBasis(basis);
    }
    if (fresh.hasFile()) {
      staged.add(month);
    }
    return fresh;
  }

  /** What the folder is known to hold of a month. After an interrupted run, nothing is known. */
  private @Nullable Partition existing(YearMonth month) throws IOException {
    Partition recorded =
        old == null || overwrite || !old.complete() ? null : old.partitions().get(month);
    return recorded != null && folder.isIntact(month, recorded) ? recorded : null;
  }

  private void observe(ObservationBatch batch) {
    progress.accept(batch.rows());
    unadjustable.add(batch, 0, batch.rows(), TimeRange.ALL);
    if (contents != null) {
      contents.add(batch);
    }
  }

  private Partition write(YearMonth month, TimeRange range, ExportSchema schema, String basis)
      throws IOException, InexactColumnsException {
    try (FileChannel spill = folder.openSpill()) {
      var sorter = new MonthSorter(schema, spill);
      QueryEnd end = source.read(snapshot, range, sorter, this::observe);
      removedValues.put(month, end.getRemovedValues());
      if (contents != null) {
        contents.credit(range, end, part -> source.credits(snapshot, part));
      }
      if (sorter.rows() == 0) {
        return new Partition(basis, 0, 0, 0, "");
      }
      Path path = folder.staged(month);
      Files.deleteIfExists(path);
      String sha256;
      try (FileChannel file =
          FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
        sha256 = sorter.writeTo(Channels.newOutputStream(file));
        file.force(true);
      }
      return new Partition(
          basis,
          sorter.rows(),
          Files.size(path),
          Files.getLastModifiedTime(path).toMillis(),
          sha256);
    }
  }
}
