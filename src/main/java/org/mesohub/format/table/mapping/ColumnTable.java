package org.mesohub.format.table.mapping;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.SensorRecord;
import org.mesohub.observation.Column;

/**
 * All that is said about the columns and settings of one table, and by whom. Records, answers,
 * mappings and options write it in any order; a mapping is its printed form. Not thread-safe.
 *
 * <p>An entry replaces those of a lower {@link ColumnOrigin}, and earlier ones of its own, that
 * have
 *
 * <ul>
 *   <li>the same setting,
 *   <li>another use for one of its columns, together with the factor and unit of that use, or
 *   <li>from earlier files, the same variable for another column.
 * </ul>
 */
public final class ColumnTable {
  public static final String DETECTED = "columns : detected";

  /**
   * One line, and who has written it.
   *
   * @param target of a line for a variable; else null
   * @param record from which it comes; null for none
   */
  public record Entry(
      ColumnOrigin origin,
      MappingLine line,
      @Nullable Target target,
      @Nullable SensorRecord record) {
    /** Whether it is part of a sensor record, and so no setting. */
    public boolean isOfSensor() {
      return target != null || line.kind().matches("ignore|scale");
    }

    private boolean isFactorOrUnit() {
      return line.kind().matches("scale|units") && !line.columns().isEmpty();
    }
  }

  private final List<String> headings;
  private final Map<String, Integer> positions = new HashMap<>();
  private final List<Entry> written = new ArrayList<>();

  /** The entries in force, in rising precedence; null after a change. */
  private @Nullable Set<Entry> holding;

  /** By column, the entry in force that gives it its use. */
  private final Map<String, Entry> uses = new HashMap<>();

  /** The put's own mapping, whose parser has settled how its lines combine. */
  private ColumnMapping given = ColumnMapping.parse("");

  public ColumnTable(List<String> headings) {
    this.headings = headings;
    for (int i = 0; i < headings.size(); i++) {
      positions.putIfAbsent(headings.get(i), i);
    }
    for (int i = 0; i < headings.size(); i++) {
      positions.putIfAbsent(headings.get(i).toLowerCase(Locale.ROOT), i);
    }
  }

  /** Adds lines of a {@code columns : detected} mapping. Throws if one has a fault. */
  public ColumnTable write(ColumnOrigin origin, String lines) {
    // One by one, because a later line may replace an earlier one.
    lines.lines().forEach(line -> add(origin, parse(line), null));
    return this;
  }

  /** Adds the put's mapping. */
  public ColumnTable write(ColumnMapping mapping) {
    given = mapping;
    add(ColumnOrigin.MAPPING, mapping, null);
    return this;
  }

  /** Adds a record, for the column or name that a reference stands for. */
  public void write(SensorRecord record, String reference) {
    ColumnOrigin origin =
        record.basis() == SensorRecord.Basis.SET || record.isMarked()
            ? ColumnOrigin.CURATOR
            : ColumnOrigin.RECORD;
    add(origin, parse(Target.lines(record, reference)), record);
  }

  /** Adds an option that stands for a setting, unless its value is empty. */
  public ColumnTable option(String name, String value) {
    if (!value.isEmpty()) {
      add(new Entry(ColumnOrigin.OPTION, MappingLine.setting(name, value), null, null));
    }
    return this;
  }

  /** The mapping of some lines that correct detection. */
  public static ColumnMapping parse(String lines) {
    return ColumnMapping.parse(lines + "\n" + DETECTED);
  }

  private void add(ColumnOrigin origin, ColumnMapping mapping, @Nullable SensorRecord record) {
    Map<String, Target> targets = new HashMap<>();
    mapping.targets().forEach(target -> targets.put(target.reference(), target));
    for (MappingLine line : mapping.written()) {
      if (line.key().equals("ignore")) {
        for (String name : line.columns()) {
          var one = new MappingLine("ignore : " + name, line.key(), name, List.of(name), true);
          add(new Entry(origin, one, null, record));
        }
      } else if (!line.key().equals("columns")) {
        boolean isVariable = line.assigns() && MappingParser.role(line.key()) == null;
        add(new Entry(origin, line, isVariable ? targets.get(line.value()) : null, record));
      }
    }
  }

  private void add(Entry entry) {
    written.add(entry);
    holding = null;
  }

  /** The entries in force, in rising precedence. */
  public Stream<Entry> entries() {
    return holding().stream();
  }

  /** The entries that others have replaced. */
  public Stream<Entry> replaced() {
    return written.stream().filter(entry -> !holding().contains(entry));
  }

  private Set<Entry> holding() {
    if (holding == null) {
      Set<Entry> kept = new LinkedHashSet<>();
      Map<String, List<Entry>> bySubject = new HashMap<>();
      for (Entry entry : written.stream().sorted(Comparator.comparing(Entry::origin)).toList()) {
        for (String subject : subjects(entry)) {
          List<Entry> older = bySubject.computeIfAbsent(subject, any -> new ArrayList<>());
          for (Entry old : older) {
            if (replaces(entry, old) && kept.remove(old) && old.line.assigns()) {
              columns(old).stream()
                  .flatMap(column -> bySubject.getOrDefault(column, List.of()).stream())
                  .filter(one -> one.isFactorOrUnit() && one.origin.compareTo(old.origin) <= 0)
                  .forEach(kept::remove);
            }
          }
          older.add(entry);
        }
        kept.add(entry);
      }
      uses.clear();
      kept.stream()
          .filter(entry -> entry.line.assigns())
          .forEach(entry -> columns(entry).forEach(column -> uses.put(column, entry)));
      holding = kept;
    }
    return holding;
  }

  /** What an entry speaks of: its columns, and its variable or setting. */
  private List<String> subjects(Entry entry) {
    Stream<String> own =
        entry.target != null
            ? Stream.of("variable " + entry.target.column().withUnit(""))
            : entry.line.key().equals("ignore") ? Stream.empty() : Stream.of(setting(entry));
    return Stream.concat(columns(entry).stream(), own).toList();
  }

  /** The key of a line, in which every reference to one column is the same. */
  private String setting(Entry entry) {
    MappingLine line = entry.line;
    return line.assigns() || line.columns().isEmpty()
        ? line.key()
        : line.kind() + " " + column(line.columns().getFirst());
  }

  /** For entries with a subject in common, of which the old one has no higher origin. */
  private boolean replaces(Entry entry, Entry old) {
    if (old.origin == ColumnOrigin.MAPPING && entry.origin == ColumnOrigin.MAPPING) {
      return false;
    }
    if (!entry.line.assigns() || !old.line.assigns()) {
      // A proposal completes what is said of a column, and a person begins anew.
      return setting(entry).equals(setting(old))
          || (entry.line.assigns()
              && old.isFactorOrUnit()
              && entry.origin != old.origin
              && entry.origin != ColumnOrigin.ACCEPTED);
    }
    boolean haveOnlyVariableInCommon =
        entry.target != null && columns(entry).stream().noneMatch(columns(old)::contains);
    return !haveOnlyVariableInCommon
        || (old.origin.isEarlier() && (entry.record == null || old.record == null));
  }

  private List<String> columns(Entry entry) {
    MappingLine line = entry.line;
    if (line.key().equals("station") && line.columns().contains(ColumnMapping.WILDCARD)) {
      return List.of();
    }
    return line.columns().stream()
        .flatMap(name -> line.key().equals("ignore") ? matching(name) : Stream.of(column(name)))
        .toList();
  }

  private Stream<String> matching(String pattern) {
    boolean isPattern = !positions.containsKey(pattern) && pattern.matches(".*[*?].*");
    return Stream.concat(
        Stream.of(column(pattern)),
        IntStream.range(0, isPattern ? headings.size() : 0)
            .filter(index -> Glob.matches(pattern, headings.get(index)))
            .mapToObj(index -> "$" + (index + 1)));
  }

  /** A column by its position. A pattern, or a name in a long table, stands for itself. */
  private String column(String reference) {
    Integer index =
        positions.getOrDefault(reference, positions.get(reference.toLowerCase(Locale.ROOT)));
    return index != null
        ? "$" + (index + 1)
        : reference.startsWith("$") ? reference.replace("$0", "$") : "=" + reference;
  }

  /** The entry that gives a column or name its use; null if detection does. */
  public @Nullable Entry use(String reference) {
    holding();
    return uses.get(column(reference));
  }

  /** Whether an origin that passes a test gives a column its use; "" stands for the times. */
  public boolean settles(String reference, Predicate<ColumnOrigin> by) {
    Entry use = use(reference);
    return reference.isEmpty()
        ? states("time", by) || states("interval", by)
        : use != null && by.test(use.origin);
  }

  /** Whether a line with this {@link MappingLine#key} is in force, by an origin that passes. */
  public boolean states(String key, Predicate<ColumnOrigin> by) {
    return entries().anyMatch(entry -> entry.line.key().equals(key) && by.test(entry.origin));
  }

  /** The record by which a column or name is read; null for none. */
  public @Nullable SensorRecord record(String reference) {
    Entry use = use(reference);
    return use == null ? null : use.record;
  }

  /** By reference, the records in force. */
  public Map<String, SensorRecord> records() {
    Map<String, SensorRecord> records = new LinkedHashMap<>();
    for (Entry entry : holding()) {
      if (entry.record != null && entry.line.assigns()) {
        records.put(entry.line.value(), entry.record);
      }
    }
    return records;
  }

  /** The variable and factor of a column, as lines for another reference; empty for none. */
  public String linesOf(String reference, String other) {
    return entries()
        .filter(entry -> columns(entry).equals(List.of(column(reference))))
        .sorted(Comparator.comparing(entry -> entry.target == null))
        .flatMap(entry ->
            entry.target != null
                ? Stream.of(new Target(other, entry.target.column(), entry.target.style()).line())
                : entry.line.kind().equals("scale")
                    ? Stream.of("scale " + other + " : " + entry.line.value())
                    : Stream.empty())
        .collect(Collectors.joining("\n"));
  }

  /** By key, the settings in force that hold for later files, of the origins that pass a test. */
  public Map<String, String> lastingSettings(Predicate<ColumnOrigin> by) {
    Map<String, String> settings = new TreeMap<>();
    for (Entry entry : holding()) {
      MappingLine line = entry.line;
      if (!by.test(entry.origin) || entry.isOfSensor()) {
        continue;
      }
      if (line.key().equals("zone") && isZoneComplete()) {
        settings.put(line.key(), "zone : " + line.value());
      } else if (line.key().equals(GivenUnits.KEY) || line.isReusable()) {
        settings.put(line.key(), line.text());
      }
    }
    return settings;
  }

  /** Whether the zone alone says how the clock is read. */
  public boolean isZoneComplete() {
    return entries().noneMatch(entry -> entry.line.key().matches("clock|zone before.*"));
  }

  /** What is in force, without the options, which readers get by themselves. */
  public ColumnMapping mapping() {
    if (written.stream().allMatch(entry -> entry.origin.compareTo(ColumnOrigin.MAPPING) >= 0)) {
      return given;
    }
    // The variables of the put's mapping keep their sensors.
    var sensors = new SensorNumbers();
    given.values().values().forEach(sensors::distinct);
    List<String> lines = new ArrayList<>();
    given.written().forEach(line -> lines.add(line.text()));
    List<Target> variables = new ArrayList<>();
    for (Entry entry : holding()) {
      if (entry.origin.compareTo(ColumnOrigin.MAPPING) < 0 && entry.target == null) {
        lines.add(entry.line.text());
      } else if (entry.origin.compareTo(ColumnOrigin.MAPPING) < 0 && entry.target != null) {
        Column column = entry.target.column();
        variables.add(
            entry.target.with(given.values().isEmpty() ? column : sensors.distinct(column)));
      }
    }
    return ColumnMapping.parse(DETECTED + "\n" + String.join("\n", lines), variables);
  }
}
