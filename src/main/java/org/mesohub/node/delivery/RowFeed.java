package org.mesohub.node.delivery;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.routing.PassCursor;
import org.mesohub.federation.LocalCommits;
import org.mesohub.grpc.QuestionCodec;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeExpression;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.station.Renames;
import org.mesohub.proto.v1.Delivery;
import org.mesohub.proto.v1.Quality;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.query.question.Question;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.CommittedRows;
import org.mesohub.storage.scan.DisclosedVersions;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.segment.Tombstone;

/**
 * The reviewed rows that are new or corrected. A round covers the commits since the last one, day
 * by day, as in replication. Those commits say only which rows to send: the values are read as they
 * are now.
 */
record RowFeed(DeliveryParts parts, Question.Rows question, long everyMicros, RowLayout layout)
    implements Feed {
  /** With 10 bytes a cell, a file stays below the usual limits of mail. */
  private static final int CELLS_MAX = 500_000;

  /** A read that began or ended amid the lines of one report would make another row of them. */
  private static final long HELD_MARGIN = TimeUnit.MINUTES.toMicros(1);

  static RowFeed of(DeliveryParts parts, Delivery delivery) {
    long seconds =
        TimeExpression.seconds(delivery.getEvery().replaceFirst("^(hour|day|week)$", "1$1"))
            .orElse(0);
    if (seconds < 1) {
      throw ApiException.invalid(
          "--every: '%s' is not a duration of a second or more, such as 5min, 1h or 1d"
              .formatted(delivery.getEvery()));
    }
    RowLayout layout = RowLayout.of(delivery);
    var request =
        QueryRequest.newBuilder()
            .setSelection(delivery.getSelection())
            .addAllVariables(delivery.getVariablesList())
            .addAllVariables(layout.variables())
            .setUnits(delivery.getUnits())
            .setDerive(delivery.getDerive())
            .setQuality(Quality.QUALITY_REMOVE);
    return new RowFeed(
        parts, QuestionCodec.read(request.build()), TimeUnit.SECONDS.toMicros(seconds), layout);
  }

  @Override
  public long slot(long micros) {
    return Math.floorDiv(micros, everyMicros);
  }

  @Override
  public Position start(OptionalLong from) {
    return Position.after(from.isPresent() ? 0 : parts.catalogue().confirmed().commit(), "");
  }

  @Override
  public Piece next(OutsideReader reader, Position position, int rowsMax) {
    // The reader's snapshot is taken at its first read, so it has at least these commits.
    CatalogueState state = parts.commits().now();
    PassCursor cursor = position.cursor();
    if (cursor.isBetweenRounds()) {
      cursor = cursor.begin(state.commit());
    }
    if (cursor.isBetweenRounds()) {
      return Piece.none(position);
    }
    List<ChangedRows.Edited> edits = editedAfter(state, cursor.commit());
    var rows = new Gathered(rowsMax);
    Position at = new Position(cursor, "", position.begun());
    for (Day day : days(state, reader.selection(), cursor, edits)) {
      Position.Begun begun = at.cursor().nextDay() == day.epochDay() ? at.begun() : null;
      ChangedRows changes = begun == null ? null : begun.changes();
      var start = new Position(cursor.passed(day.epochDay() - 1, 0), "", begun);
      if (changes == null) {
        changes = changes(day, reader.selection(), cursor, edits);
      }
      Map<StationKey, Long> sentUntil = read(reader, state, changes, start, rows);
      if (rows.isFull()) {
        var unfinished = new Position(start.cursor(), "", new Position.Begun(sentUntil, changes));
        return piece(reader, rows, unfinished, true);
      }
    }
    return piece(reader, rows, new Position(cursor.ended(), "", null), false);
  }

  private List<ChangedRows.Edited> editedAfter(CatalogueState state, long commit) {
    if (state.edits().commit() <= commit) {
      return List.of();
    }
    var edited = new ArrayList<>(ChangedRows.editedAfter(state.edits().ledger(), commit));
    Selection selection = question.selection();
    // Without a start, the earlier rows of a station that joins a group are not due.
    if (!selection.groups().isEmpty()
        && selection.range().fromMicros() > TimeRange.TIME_MIN_MICROS) {
      edited.addAll(ChangedRows.regrouped(parts.commits().editsAfter(commit), selection.groups()));
    }
    return edited;
  }

  private Piece piece(OutsideReader reader, Gathered rows, Position after, boolean more) {
    return new Piece(
        rows.count,
        after,
        more,
        name ->
            rows.count == 0
                ? null
                : layout.write(
                    name,
                    List.copyOf(rows.columns),
                    rows.batches,
                    reader.stations(),
                    warning -> {}));
  }

  /** The days of a round that are still to be read, ascending. */
  private static List<Day> days(
      CatalogueState state,
      Selection selection,
      PassCursor cursor,
      List<ChangedRows.Edited> edits) {
    var days = new ArrayList<Day>();
    state
        .days()
        .forEach((day, entry) -> {
          Predicate<TimeRange> touches = range -> !range.intersect(day.range()).isEmpty();
          if (day.epochDay() >= cursor.nextDay()
              && (entry.version() > cursor.commit()
                  || edits.stream().anyMatch(one -> touches.test(one.range())))
              && touches.test(selection.range())
              && !Collections.disjoint(entry.networks(), selection.networks())) {
            days.add(day);
          }
        });
    return days;
  }

  private ChangedRows changes(
      Day day, Selection selection, PassCursor cursor, List<ChangedRows.Edited> edits) {
    long after = cursor.commit();
    try (LocalCommits.Kept kept = parts.commits().keep()) {
      CatalogueState state = kept.state();
      List<Tombstone> deletions =
          state.tombstones().stream().filter(one -> one.commit() > after).toList();
      var changes = new ChangedRows(day, edits, deletions);
      if (state.dayVersion(day) <= after) {
        return changes;
      }
      // Reverts before the kept history are forgotten.
      if (after == 0 || state.floor() > after) {
        changes.addAll();
        return changes;
      }
      var span =
          new CommittedRows.Span(
              after, cursor.round(), selection.networks()::contains, "(self)", "(recipient)");
      try (var versions =
          new CommittedRows(parts.commits().engine(), state, day, span, DisclosedVersions.WHOLE)) {
        for (AnswerBatch batch = versions.next(); batch != null; batch = versions.next()) {
          changes.add(batch.rows());
        }
      }
      return changes;
    }
  }

  /**
   * Adds the unsent rows of a day until the piece is full, and returns how far each station then
   * is.
   */
  private Map<StationKey, Long> read(
      OutsideReader reader,
      CatalogueState state,
      ChangedRows changes,
      Position position,
      Gathered rows) {
    Selection selection = reader.selection();
    Renames renames = state.edits().ledger().renames();
    var wanted = new LinkedHashMap<StationKey, List<TimeRange>>();
    for (StationInfo station : reader.stations()) {
      Set<StationKey> ids = new HashSet<>(renames.related(station.key()));
      station.keys().forEach(ids::add);
      var unsent = new TimeRange(position.sentUntil(station.key()), Long.MAX_VALUE);
      wanted.put(
          station.key(),
          changes.of(ids, !station.held().isEmpty(), selection.range().intersect(unsent)));
    }
    wanted.values().removeIf(List::isEmpty);
    Map<StationKey, Long> sentUntil = position.sentUntil();
    if (wanted.isEmpty()) {
      return sentUntil;
    }
    TimeRange times =
        wanted.values().stream().flatMap(List::stream).reduce(TimeRange::span).orElseThrow();
    if (reader.stations().stream().anyMatch(one -> !one.held().isEmpty())) {
      times = new TimeRange(times.fromMicros() - HELD_MARGIN, times.toMicros() + HELD_MARGIN);
    }
    Selection changed = reader.only(wanted.keySet()).withRange(times.intersect(selection.range()));
    int before = rows.batches.size();
    List<Column> columns =
        reader.read(question.selecting(changed), batch -> rows.add(batch, wanted));
    if (rows.batches.size() > before) {
      rows.columns.addAll(columns);
      rows.batches
          .subList(before, rows.batches.size())
          .forEach(batch ->
              IntStream.range(0, batch.rows())
                  .forEach(row -> sentUntil.put(batch.stationAt(row), Long.MAX_VALUE)));
      ObservationBatch last = rows.batches.getLast();
      sentUntil.put(last.stationAt(last.rows() - 1), last.timeMicros()[last.rows() - 1] + 1);
    }
    return sentUntil;
  }

  @Override
  public Parcel sample(OutsideReader reader, String name, Consumer<Notice> warnings) {
    List<StationKey> keys = reader.stations().stream().map(StationInfo::key).toList();
    var batches = new ArrayList<ObservationBatch>();
    List<Column> columns =
        keys.isEmpty()
            ? List.of()
            : reader.read(
                new Question.Latest(
                    question.query().selecting(reader.only(keys)), question.derive(), parts.now()),
                batch -> batches.add(batch.rows()));
    return layout.write(name, columns, batches, reader.stations(), warnings);
  }

  /** The rows of one file. */
  private static final class Gathered {
    private final int rowsMax;
    private final List<ObservationBatch> batches = new ArrayList<>();
    private final Set<Column> columns = new LinkedHashSet<>();
    private int count;
    private int width = 1;

    Gathered(int rowsMax) {
      this.rowsMax = rowsMax;
    }

    boolean isFull() {
      return count >= Math.min(rowsMax, Math.max(1, CELLS_MAX / width));
    }

    /** Adds the wanted rows that fit, and returns whether there is room for more. */
    boolean add(AnswerBatch batch, Map<StationKey, List<TimeRange>> wanted) {
      ObservationBatch rows = batch.rows();
      width = Math.max(width, rows.columns().size());
      var picks = IntStream.builder();
      int before = count;
      for (int row = 0; row < rows.rows() && (count == before || !isFull()); row++) {
        long time = rows.timeMicros()[row];
        if (wanted.getOrDefault(rows.stationAt(row), List.of()).stream()
            .anyMatch(range -> range.contains(time))) {
          picks.add(row);
          count++;
        }
      }
      if (count > before) {
        batches.add(batch.gather(picks.build().toArray()).rows());
      }
      return !isFull();
    }
  }
}
