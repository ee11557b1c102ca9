package org.mesohub.storage.scan.series;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.EmptyVectors;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.rules.Rules;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.Answer;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.AnswerSources.Source;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.storage.scan.DaySummaries;
import org.mesohub.storage.scan.GaugeRules;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.QueryEdits;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.plan.KeyScope;
import org.mesohub.storage.scan.result.Review;
import org.mesohub.storage.scan.series.SummaryKeeper.Span;
import org.mesohub.storage.scan.tile.SummaryFile;

/**
 * An answer that gives a {@link DaySummaries.Reader} the summaries of the days that have valid
 * ones, and returns only the other rows. Together they are in time order for each station.
 */
public final class SummarizedAnswer implements Answer {
  /** More stations are found by a scan of all. */
  private static final int NAMED_MAX = 256;

  private record OpenSet(SummarySet set, SummaryFile file) {}

  private final SummaryKeeper keeper;
  private final CatalogueState at;
  private final Query query;
  private final Answer whole;
  private final Function<Selection, Answer> reads;
  private final IntConsumer summarizedDays;

  /** Each may begin a {@link #part}. */
  private final Deque<Runnable> steps = new ArrayDeque<>();

  private Predicate<StationKey> needsRows = station -> true;

  /** Those that {@link GaugeRules#COLUMN} lists. */
  private Rules gaugeRules = Rules.NONE;

  private boolean isDivided;
  private volatile @Nullable Answer part;
  private volatile boolean closed;

  /**
   * @param whole the answer to the query
   * @param reads starts the answer for some of its rows
   */
  public SummarizedAnswer(
      SummaryKeeper keeper,
      CatalogueState at,
      Query query,
      Answer whole,
      Function<Selection, Answer> reads,
      IntConsumer summarizedDays) {
    this.keeper = keeper;
    this.at = at;
    this.query = query;
    this.whole = whole;
    this.reads = reads;
    this.summarizedDays = summarizedDays;
  }

  @Override
  public void offerSummaries(DaySummaries.Reader reader) {
    TimeRange range = query.selection().range();
    TimeRange inner = SummarySet.widened(reader.replaceable().intersect(range), 1 - Day.MICROS);
    List<DaySummaries.Recipe> recipes = inner.isEmpty() ? List.of() : reader.recipes(query);
    // A move changes coordinates without changing any stamp.
    if (recipes.isEmpty() || QueryEdits.heedsMoves(query)) {
      return;
    }
    var days = new TimeRange(inner.firstDay().startMicros(), inner.lastDay().endMicros());
    if (query.selection().stations().isEmpty()) {
      keeper.request(at, recipes, days);
    }
    List<Column> columns = header().columns();
    if (columns.contains(GaugeRules.COLUMN)) {
      gaugeRules = Review.of(at, query).rules().covering(GaugeRules.reviewed(query, columns));
    }
    long time = range.fromMicros();
    for (Span span : keeper.spans(at, recipes, days)) {
      addRows(new TimeRange(time, span.days().fromMicros()));
      steps.add(() -> summarize(span, reader));
      time = span.days().toMicros();
      isDivided = true;
    }
    if (isDivided) {
      addRows(new TimeRange(time, range.toMicros()));
      whole.close();
    }
  }

  private void addRows(TimeRange range) {
    if (!range.isEmpty() && !at.daysBetween(range.firstDay(), range.lastDay()).isEmpty()) {
      steps.add(() -> begin(query.selection().withRange(range), station -> true));
    }
  }

  private void begin(Selection rows, Predicate<StationKey> wanted) {
    needsRows = wanted;
    part = reads.apply(rows);
  }

  private void summarize(Span span, DaySummaries.Reader reader) {
    var skipped = new HashSet<StationKey>();
    var declined = new HashSet<StationKey>();
    boolean isListed;
    try {
      List<OpenSet> files = open(span);
      isListed = !files.isEmpty();
      Selection named = query.selection().withAllIds(at.edits().ledger().renames());
      KeyScope scope = KeyScope.of(named);
      for (int page : isListed ? pages(files.get(0).file, named) : new int[0]) {
        checkOpen();
        for (StationKey station : files.get(0).file.stations(page)) {
          if (scope.has(station)) {
            (skip(station, span, files, reader) ? skipped : declined).add(station);
          }
        }
      }
    } catch (IOException discarded) {
      isListed = false;
    }
    summarizedDays.accept(skipped.isEmpty() ? 0 : TilePeriod.days(span.days()));
    Selection rows = query.selection().withRange(span.days());
    if (!isListed || declined.size() > NAMED_MAX) {
      begin(rows, station -> !skipped.contains(station));
    } else if (!declined.isEmpty()) {
      var named = declined.stream().map(one -> new StationSelector(one.network(), one.station()));
      begin(rows.withStations(named.toList()), declined::contains);
    }
  }

  /** Those that have columns; each lists every station with rows. None if rows must be read. */
  private List<OpenSet> open(Span span) throws IOException {
    var files = new ArrayList<OpenSet>();
    for (SummarySet set : span.sets()) {
      keeper.store().size(set.files().manifestFile()); // a use protects it from eviction
      var file = new SummaryFile(keeper.store(), set.files().keyFile());
      if (file.head().isRefused()) {
        return List.of();
      }
      if (file.pages() > 0) {
        files.add(new OpenSet(set, file));
      }
    }
    return files;
  }

  private static int[] pages(SummaryFile file, Selection selection) {
    IntStream pages =
        selection.stations().isEmpty()
            ? IntStream.range(0, file.pages())
            : selection.stations().stream().mapToInt(one -> file.pageOf(one.station()));
    return pages.distinct().sorted().toArray();
  }

  /** Returns false if the station's rows are needed. */
  private boolean skip(
      StationKey station, Span span, List<OpenSet> files, DaySummaries.Reader reader)
      throws IOException {
    var sources = new ArrayList<DayBlock>();
    var blocks = new ArrayList<Map<String, DayBlock>>();
    for (OpenSet open : files) {
      SummaryFile.Entry entry = open.file.entry(station);
      if (entry == null
          || entry.blocks().isEmpty()
          || !open.set.holds(station, entry, span.edits())) {
        return false;
      }
      sources.add(entry.sources());
      blocks.add(entry.blocks());
    }
    List<Source> credited = SourceDays.credited(sources, span.days());
    String ofGauges = GaugeRules.cell(station, gaugeRules);
    if (credited == null || ofGauges == null) {
      return false;
    }
    if (reader.skip(new DaySummaries.Skipped(station, span.days(), ofGauges), blocks)) {
      sources().add(station.network(), credited);
      return true;
    }
    // The station may have got another zone.
    String records = keeper.records(at);
    span.sets().stream()
        .filter(set -> !set.head().records().equals(records))
        .forEach(set -> keeper.request(set.head().recipe(), set.period()));
    return false;
  }

  @Override
  public @Nullable AnswerBatch next() {
    while (isDivided) {
      checkOpen();
      Answer rows = part;
      AnswerBatch batch = rows == null ? null : rows.next();
      if (batch == null) {
        endPart();
        if (steps.isEmpty()) {
          return null;
        }
        steps.remove().run();
      } else if ((batch = needed(batch)) != null) {
        sources().add(batch);
        return withAllColumns(batch);
      }
    }
    return whole.next();
  }

  private @Nullable AnswerBatch needed(AnswerBatch batch) {
    ObservationBatch rows = batch.rows();
    List<Boolean> needed = rows.stations().stream().map(needsRows::test).toList();
    if (!needed.contains(false)) {
      return batch;
    }
    int[] picks =
        IntStream.range(0, rows.rows()).filter(row -> needed.get(rows.station()[row])).toArray();
    return picks.length == 0 ? null : batch.gather(picks);
  }

  /** A part lacks the columns that have no cell in it. */
  private AnswerBatch withAllColumns(AnswerBatch batch) {
    ObservationBatch rows = batch.rows();
    var cells = new ArrayList<ColumnVector>();
    for (Column column : header().columns()) {
      int own = rows.indexOf(column).orElse(-1);
      cells.add(own < 0 ? EmptyVectors.absent(column, rows.rows()) : rows.columns().get(own));
    }
    return new AnswerBatch(
        rows.withColumns(cells), batch.flags(), List.of(), null, batch.sources());
  }

  private void checkOpen() {
    if (closed) {
      endPart();
      throw new CancellationException("the response was closed");
    }
  }

  private void endPart() {
    Answer rows = part;
    part = null;
    if (rows != null) {
      rows.close();
    }
  }

  @Override
  public AnswerHeader header() {
    return whole.header();
  }

  @Override
  public AnswerSources sources() {
    return whole.sources();
  }

  @Override
  public void close() {
    closed = true;
    whole.close();
    Answer rows = part;
    if (rows != null) {
      rows.close();
    }
  }
}
