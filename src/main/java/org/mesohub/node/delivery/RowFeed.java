package org.mesohub.node.delivery;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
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
  public Piece next(OutsideReader reader, Position position, int rowsMax, int daysMax) {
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
    var rows = new Content();
    int daysLeft = daysMax;
    for (Day day : days(state, reader.selection(), cursor, edits)) {
      Position.Begun begun = cursor.nextDay() == day.epochDay() ? position.begun() : null;
      ChangedRows changes = begun == null ? null : begun.changes();
      var start = new Position(cursor.passed(day.epochDay() - 1, 0), "", begun);
      if (daysLeft-- == 0) {
        return piece(reader, rows, start, true);
      }
      if (changes == null) {
        changes = changes(day, reader.selection(), cursor, edits);
      }
      SortedMap<StationKey, List<TimeRange>> wanted = unsent(reader, state, changes, start);
      boolean mayLoseRows = changes.hasUndoing() || question.selection().hasFilter();
      GatheredRows.Key end = read(reader, wanted, mayLoseRows ? cursor.commit() : 0, rowsMax, rows);
      if (end != null) {
        Map<StationKey, Long> sentUntil = start.sentUntil();
        wanted.headMap(end.station()).keySet().forEach(done -> sentUntil.put(done, Long.MAX_VALUE));
        sentUntil.put(end.station(), end.micros() + 1);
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
    // Without a start, the earlier rows of a station that joins the delivery are not due.
    if ((!selection.groups().isEmpty() || !layout.scheme().isEmpty())
        && selection.range().fromMicros() > TimeRange.TIME_MIN_MICROS) {
      edited.addAll(
          ChangedRows.admitted(
              parts.commits().editsAfter(commit), selection.groups(), layout.scheme()));
    }
    return edited;
  }

  private Piece piece(OutsideReader reader, Content rows, Position after, boolean more) {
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
      var changes = new ChangedRows(day, edits, undoings(state, after));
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
   * The deletions after a commit that say that rows were wrong: those of reverts and of shifts,
   * which come with an edit. A plain one may only save space, and must not reach a recipient's
   * archive.
   */
  private static List<Tombstone> undoings(CatalogueState state, long after) {
    List<Tombstone> later =
        state.tombstones().stream().filter(one -> one.commit() > after).toList();
    Set<Long> ofEdits =
        later.isEmpty()
            ? Set.of()
            : state.edits().batches().stream()
                .map(batch -> batch.stamp().commit())
                .collect(Collectors.toSet());
    return later.stream().filter(one -> one.retracts() || ofEdits.contains(one.commit())).toList();
  }

  /** The changed times of a day that the recipient lacks, by the present id of each station. */
  private SortedMap<StationKey, List<TimeRange>> unsent(
      OutsideReader reader, CatalogueState state, ChangedRows changes, Position position) {
    Renames renames = state.edits().ledger().renames();
    var wanted = new TreeMap<StationKey, List<TimeRange>>();
    for (StationInfo station : layout.named(reader.stations())) {
      Set<StationKey> ids = new HashSet<>(renames.related(station.key()));
      station.keys().forEach(ids::add);
      var unsent = new TimeRange(position.sentUntil(station.key()), Long.MAX_VALUE);
      wanted.put(
          station.key(),
          changes.of(ids, !station.held().isEmpty(), reader.selection().range().intersect(unsent)));
    }
    wanted.values().removeIf(List::isEmpty);
    return wanted;
  }

  /**
   * Adds rows to a file, and returns the key at which it became full; null if all have fit.
   *
   * @param earlier a commit whose rows are withdrawn where they are gone now; 0 for none
   */
  private GatheredRows.@Nullable Key read(
      OutsideReader reader,
      SortedMap<StationKey, List<TimeRange>> wanted,
      long earlier,
      int rowsMax,
      Content file) {
    if (wanted.isEmpty()) {
      return null;
    }
    TimeRange times =
        wanted.values().stream().flatMap(List::stream).reduce(TimeRange::span).orElseThrow();
    if (reader.stations().stream().anyMatch(one -> !one.held().isEmpty())) {
      times = new TimeRange(times.fromMicros() - HELD_MARGIN, times.toMicros() + HELD_MARGIN);
    }
    Question.Rows changed =
        question.selecting(
            reader.only(wanted.keySet()).withRange(times.intersect(reader.selection().range())));

    var before = new GatheredRows(wanted, rowsMax, (file.count + rowsMax) / 2);
    List<Column> former = earlier == 0 ? List.of() : reader.readAsOf(earlier, changed, before::add);
    GatheredRows.Key covered = before.end();
    var present =
        new GatheredRows(
            covered == null ? wanted : upTo(covered, wanted), rowsMax, file.count + before.count());
    List<Column> columns = reader.read(changed, present::add);
    GatheredRows.Key end = present.end() == null ? covered : present.end();
    file.add(before.withdrawnBy(present, end, layout.revisesByValue()), former);
    file.add(present.batches(), columns);
    return end;
  }

  private static Map<StationKey, List<TimeRange>> upTo(
      GatheredRows.Key last, SortedMap<StationKey, List<TimeRange>> wanted) {
    var some = new HashMap<>(wanted.headMap(last.station()));
    var until = new TimeRange(Long.MIN_VALUE, last.micros() + 1);
    some.put(
        last.station(),
        wanted.getOrDefault(last.station(), List.of()).stream().map(until::intersect).toList());
    return some;
  }

  @Override
  public void check(OutsideReader reader, Consumer<Notice> warnings) {
    layout.ids(reader.stations(), warnings);
  }

  @Override
  public Parcel sample(OutsideReader reader, String name, Consumer<Notice> warnings) {
    List<StationKey> keys = layout.named(reader.stations()).stream().map(StationInfo::key).toList();
    var batches = new ArrayList<ObservationBatch>();
    List<Column> columns =
        keys.isEmpty()
            ? List.of()
            : reader.read(
                new Question.Latest(
                    question.query().selecting(reader.only(keys)), question.derive(), parts.now()),
                batch -> batches.add(batch.rows()));
    layout.requireColumnsIn(columns);
    return layout.write(name, columns, batches, reader.stations(), warnings);
  }

  /** The rows of one file. */
  private static final class Content {
    private final List<ObservationBatch> batches = new ArrayList<>();
    private final Set<Column> columns = new LinkedHashSet<>();
    private int count;

    void add(List<ObservationBatch> rows, List<Column> header) {
      if (!rows.isEmpty()) {
        batches.addAll(rows);
        columns.addAll(header);
        count += rows.stream().mapToInt(ObservationBatch::rows).sum();
      }
    }
  }
}
