package org.mesohub.input.ingest.session;

import java.nio.charset.Charset;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.PutOptions;
import org.mesohub.api.Remembered;
import org.mesohub.api.settings.RecordedTable;
import org.mesohub.api.settings.RememberedAnswers;
import org.mesohub.api.settings.RunningTables;
import org.mesohub.format.Answers;
import org.mesohub.format.ColumnText;
import org.mesohub.format.FieldChanges;
import org.mesohub.format.FormatException;
import org.mesohub.format.Question;
import org.mesohub.format.Recall;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.SensorRecord.Basis;
import org.mesohub.format.SensorRecords;
import org.mesohub.format.TableSensors;
import org.mesohub.format.table.mapping.ColumnIdentity;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.input.ingest.buffer.PutCollector;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeExpression;
import org.mesohub.observation.TimeRange;

/**
 * Relates a put to the earlier files within its scope: whose they were, and how they were read. It
 * learns the put's tables from the reader's requests for records. One thread at a time; may block.
 */
@Internal
public final class EarlierFiles implements SensorRecords {
  private static final int STATIONS_MAX = 20;
  private static final int REMEMBERED_MAX = 1_000;

  private final SensorRecords records;
  private final RunningTables tables;
  private final PutOptions options;

  /** The last table that a reader has begun. */
  private @Nullable TableKey latest;

  /** The profiles among which the sender must choose. */
  private Set<String> offered = Set.of();

  /** The one of them that the station remembers. */
  private @Nullable Remembered format;

  /**
   * @param answers the put's view of the node's answers
   */
  public EarlierFiles(RememberedAnswers store, Answers answers, PutOptions options) {
    this.records = answers.records();
    this.tables =
        new RunningTables(
            store.records(),
            (station, column) -> answers.isStored(station.network(), station.station(), column),
            network -> store.permits(options.scope(), network));
    this.options = options;
  }

  @Override
  public Recall table(TableKey key) {
    latest = key;
    return records.table(key);
  }

  @Override
  public Optional<String> profile(String network, String station, List<Question.Choice> choices) {
    offered = choices.stream().map(Question.Choice::value).collect(Collectors.toSet());
    Optional<String> used = tables.profile(network, station, offered);
    format = used.map(name -> new Remembered("format", "", name, "", "", choices)).orElse(null);
    return used;
  }

  @Override
  public FieldChanges fields(String network) {
    return records.fields(network);
  }

  @Override
  public @Nullable Charset encoding(String network, byte[] head) {
    return records.encoding(network, head);
  }

  @Override
  public String consoleAnswer(String network, String field) {
    return records.consoleAnswer(network, field);
  }

  @Override
  public Version version() {
    return records.version();
  }

  /**
   * The first stations, of any network, that the input may continue: those with its table, and with
   * its id if it has one.
   */
  List<StationKey> stations(@Nullable FormatException refusal) {
    TableKey key = latest;
    Stream<StationKey> found = Stream.empty();
    if (!offered.isEmpty() && format == null) {
      // The headings are unknown until a profile has read them.
      found =
          tables.stations(
              table -> offered.contains(RunningTables.profile(table)),
              options.hints().settings().station());
    } else if (key != null && key.stations().size() == 1) {
      String id = key.stations().getFirst();
      Predicate<RecordedTable> like = RunningTables.like(key.headings());
      if (!id.isEmpty()) {
        found = tables.stations(like, id);
      } else if (refusal != null && asksForStation(refusal)) {
        found = tables.stations(like.and(table -> !RunningTables.namesStations(table)), id);
      }
    }
    return found.limit(STATIONS_MAX).toList();
  }

  private static boolean asksForStation(FormatException refusal) {
    return refusal.questions().stream().anyMatch(question -> question.option().equals("station"));
  }

  /** Compares the tables of the put with their records; the changes come first. */
  List<Remembered> compare(PutCollector read) {
    return Stream.concat(
            Stream.ofNullable(format),
            read.sensors().stream().flatMap(one -> compare(one, read.stationsOf(one.table()))))
        .distinct()
        .sorted(Comparator.comparing(one -> !one.isChanged()))
        .limit(REMEMBERED_MAX)
        .toList();
  }

  /**
   * @param ofRows the stations of the table's rows, which its plan may not have known
   */
  private Stream<Remembered> compare(TableSensors read, Set<String> ofRows) {
    List<String> stations =
        Stream.concat(read.table().stations().stream(), ofRows.stream().sorted())
            .distinct()
            .limit(STATIONS_MAX)
            .toList();
    for (String station : stations) {
      RecordedTable table = tables.earlier(read.table(), station).orElse(null);
      if (table != null) {
        String id = table.current().apply(station);
        return Stream.concat(settings(read.table(), table, id), columns(read, table, id));
      }
    }
    return read.recalled().stream().map(one -> column(one, one, Remembered.BORROWED));
  }

  private Stream<Remembered> settings(TableKey key, RecordedTable table, String station) {
    ColumnMapping.Settings mapped = ColumnMapping.parse(options.hints().mapping()).settings();
    ZoneId zone = options.hints().zone() == null ? mapped.zone() : options.hints().zone();
    String timeFormat = options.hints().settings().timeFormat();
    String profile = RunningTables.profile(table);
    return Stream.of(
            option(
                "format",
                profile.equals(key.profile()) || key.profile().isEmpty() ? "" : profile,
                key.profile(),
                String::equals),
            option(
                "zone",
                setting(table, station, "zone"),
                zone == null ? "" : zone.getId(),
                EarlierFiles::isSameZone),
            option(
                "time-format",
                setting(table, station, "timeformat"),
                timeFormat.isEmpty() ? mapped.timeFormat() : timeFormat,
                String::equals))
        .filter(one -> !one.earlier().isEmpty());
  }

  /** The value of a recorded line; empty for none. */
  private static String setting(RecordedTable table, String station, String subject) {
    return table
        .settings(List.of(station))
        .getOrDefault(subject, "")
        .replaceFirst("^[^:=]*[:=]", "")
        .strip();
  }

  private static Remembered option(
      String name, String earlier, String given, BiPredicate<String, String> isSame) {
    return new Remembered(
        name, "", earlier, isSame.test(earlier, given) ? "" : given, "", List.of());
  }

  private static boolean isSameZone(String name, String other) {
    return TimeExpression.zone(name)
        .map(ZoneId::getRules)
        .equals(TimeExpression.zone(other).map(ZoneId::getRules));
  }

  private static Stream<Remembered> columns(
      TableSensors read, RecordedTable table, String station) {
    TableKey key = read.table();
    List<SensorRecord> recorded = new ArrayList<>(table.sensors(List.of(station)));
    table
        .changes()
        .at(station, TimeRange.TIME_END_MICROS - 1)
        .changes()
        .forEach(change -> recorded.add(change.sensor()));
    if (!table.hasHeadings(key.headings())) {
      recorded.removeIf(one -> ColumnIdentity.POSITION.matcher(one.heading()).matches());
    }
    boolean isOtherFormat = !RunningTables.profile(table).equals(key.profile());
    List<Remembered> found = new ArrayList<>();
    for (SensorRecord now : read.sensors()) {
      Stream<SensorRecord> records =
          now.basis() == Basis.SET
              ? Stream.of(now)
              : Stream.concat(recorded.reversed().stream(), read.recalled().stream());
      records
          .filter(now::hasHeadingOf)
          .findFirst()
          // Without an answer, a reading differs only by what the file itself says.
          .filter(old ->
              old.agreesWith(now)
                  || (old.basis() != Basis.OPEN
                      && (isOtherFormat || old.basis().decides() || now.basis().decides())))
          .ifPresent(old -> found.add(column(old, now, old.basis().toString())));
    }
    return found.stream();
  }

  private static Remembered column(SensorRecord old, SensorRecord now, String basis) {
    String earlier = ColumnText.everyday(old.withTableSeconds(now.tableSeconds()));
    String present = ColumnText.everyday(now);
    return new Remembered(
        "", now.heading(), earlier, present.equals(earlier) ? "" : present, basis, List.of());
  }
}
