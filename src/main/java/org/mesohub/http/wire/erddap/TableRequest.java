package org.mesohub.http.wire.erddap;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.http.wire.erddap.Functions.Call;
import org.mesohub.http.wire.table.Rankings;
import org.mesohub.http.wire.table.RowFunction;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.http.wire.table.TableColumns;
import org.mesohub.http.wire.table.TableWriter;
import org.mesohub.observation.Column;
import org.mesohub.observation.Horizon;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.Channels;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.derived.Derived;
import org.mesohub.storage.scan.derived.HeldValues;

/**
 * A query of tabledap: which columns of which rows, and what is made of them.
 *
 * @param columns that are read
 * @param constraints all of which must hold
 * @param calls functions, one after the other
 * @param quality what becomes of values that fail a check
 * @param places for rows that do not tell theirs
 * @param derives whether variables are derived where they were not observed
 * @param raw whether flags and adjustments are ignored
 */
public record TableRequest(
    Dataset dataset,
    List<TableColumn> columns,
    List<Constraint> constraints,
    List<Call> calls,
    Quality quality,
    Places places,
    boolean derives,
    @Internal boolean raw) {
  @Internal
  public TableRequest {}

  /** Option for values that fail a check. */
  private static final String QUALITY = ".qc";

  /** Functions of a query: each holds all rows that it is given. */
  private static final int FUNCTIONS_MAX = 4;

  /** Columns that say which station it is. */
  static final List<String> STATION = List.of("network", "station");

  /** Groups by which the node itself finds and sorts the latest rows. */
  private static final List<String> LATEST = List.of("network", "station", "time");

  /**
   * Reads a query. Throws {@link org.mesohub.storage.scan.InvalidQueryException}.
   *
   * @param known columns of the dataset
   * @param query as the URL has it, null for none
   */
  public static TableRequest parse(
      Dataset dataset, List<TableColumn> known, @Nullable String query, long nowMicros) {
    try {
      return read(dataset, known, query, nowMicros);
    } catch (InvalidQueryException e) {
      String advice = RowsUrl.advice(dataset, known, query, nowMicros).orElseThrow(() -> e);
      var advised = new InvalidQueryException(e.getMessage() + "; " + advice);
      advised.initCause(e.getCause());
      throw advised;
    }
  }

  /** As {@link #parse}, without a corrected URL in a refusal. */
  static TableRequest read(
      Dataset dataset, List<TableColumn> known, @Nullable String query, long nowMicros) {
    List<String> parts = DapText.parts(query);
    OptionNames.checkTable(parts);
    boolean raw = OptionNames.isOn(parts, ".raw");
    Quality quality = quality(DapText.option(parts, QUALITY), raw);
    boolean derives = OptionNames.isOn(parts, ".derive");
    List<TableColumn> offered =
        FailedChecks.withAdjusted(
            UnitOption.apply(parts, derives ? DerivedColumns.with(known) : known),
            namesAdjusted(query));
    List<TableColumn> all = quality == Quality.MARK ? FailedChecks.with(offered) : offered;
    var wanted = new LinkedHashSet<TableColumn>();
    for (String name : parts.get(0).split(",", -1)) {
      if (!name.isBlank()) {
        String bare = name.strip().startsWith("s.") ? name.strip().substring(2) : name.strip();
        wanted.add(Dataset.column(all, bare, "Unrecognized variable"));
      }
    }
    var clock =
        new Constraint.Clock(
            nowMicros / 1e6, dataset.firstMicros() / 1e6, dataset.lastMicros() / 1e6);
    var constraints = new ArrayList<Constraint>();
    var calls = new ArrayList<Call>();
    boolean ucum = false;
    for (String part : parts.subList(1, parts.size())) {
      if (part.isBlank() || part.startsWith(".") || part.startsWith("token=")) {
        continue; // what follows a point is an option, or for others
      }
      Call call = Functions.parse(part).orElse(null);
      if (call == null) {
        constraints.add(Constraint.parse(part, all, clock));
      } else if (call.name().equals("units")) {
        ucum = Functions.isUcum(call);
      } else if (call.name().equals("addVariablesWhere")) {
        all.stream()
            .filter(column -> call.arguments().equals(Attributes.pair(column, call.arguments())))
            .forEach(wanted::add);
      } else {
        calls.add(call);
      }
    }
    if (calls.size() > FUNCTIONS_MAX) {
      throw new InvalidQueryException(
          "%s: at most %d functions may be chained"
              .formatted(calls.get(FUNCTIONS_MAX).name(), FUNCTIONS_MAX));
    }
    if (derives && !wanted.isEmpty()) {
      wanted.add(DerivedColumns.MARKS);
    }
    if (quality == Quality.MARK && !wanted.isEmpty()) {
      wanted.add(all.get(all.size() - 1));
    }
    List<TableColumn> columns = wanted.isEmpty() ? all : List.copyOf(wanted);
    if (ucum) {
      columns = columns.stream().map(Attributes::inUcum).toList();
    }
    var request =
        new TableRequest(
            dataset,
            columns,
            List.copyOf(constraints),
            List.copyOf(calls),
            quality,
            Places.NONE,
            derives,
            raw);
    request.functions(); // what is wrong with them is told now
    return Namesakes.apart(request);
  }

  /** Whether a query names all columns that it wants, so that further ones do not change it. */
  public static boolean namesColumns(@Nullable String query) {
    List<String> parts = DapText.parts(query);
    return !parts.get(0).replace(",", "").isBlank()
        && parts.stream().noneMatch(part -> part.startsWith("addVariablesWhere("));
  }

  /**
   * Whether a query names the column of adjusted values, which every dataset has on request unless
   * it stores a variable of that name.
   */
  public static boolean namesAdjusted(@Nullable String query) {
    List<String> parts = DapText.parts(query);
    return Stream.concat(Stream.of(parts.get(0).split(",", -1)), parts.stream().skip(1))
        .anyMatch(part -> part.strip().split("[=!<>]", 2)[0].equals(Quality.ADJUSTED.variable()));
  }

  /**
   * The refusal of the bare name of a user's own variable, if rows have it in a unit that the query
   * does not name. Which unit has the bare name depends on the dataset's other rows, so a query
   * that worked would otherwise lose values unnoticed.
   *
   * @param stored the columns that the selected rows may have
   * @param all those of the dataset
   * @param named whether the query {@link #namesColumns}
   */
  public Optional<InvalidQueryException> missedUnits(
      List<Column> stored, List<Column> all, boolean named) {
    List<TableColumn> asked =
        Stream.concat(
                named ? columns.stream() : Stream.empty(),
                constraints.stream().map(Constraint::column))
            .toList();
    List<Column> shown =
        asked.stream().map(TableColumn::quantity).filter(Objects::nonNull).toList();
    for (TableColumn column : asked) {
      Column own = column.quantity();
      if (own == null
          || column.type() == TableColumn.Type.TEXT
          || VariableDictionary.variable(own.variable()).isPresent()
          || !column.name().equals(TableColumns.name(own))) {
        continue;
      }
      if (stored.stream()
          .anyMatch(one ->
              Channels.isOf(one, own)
                  && shown.stream().noneMatch(other -> Channels.feeds(one, other)))) {
        return Optional.of(
            new InvalidQueryException(
                "%s is stored in units that cannot be converted to each other; list all its columns: %s"
                    .formatted(
                        column.name(),
                        dataset.columns(TableColumns.union(all, stored)).stream()
                            .filter(
                                one -> one.quantity() != null && Channels.isOf(one.quantity(), own))
                            .map(one -> one.name() + " (" + one.units() + ")")
                            .collect(Collectors.joining(", ")))));
      }
    }
    return Optional.empty();
  }

  /** Whether station lists may change the rows. */
  public boolean needsPlaces() {
    return needed().stream().anyMatch(Places::has);
  }

  private static Quality quality(String name, boolean raw) {
    return switch (name) {
      case "" -> Quality.byDefault(raw);
      case "keep" -> Quality.KEEP;
      case "mark" -> Quality.MARK;
      case "remove" -> Quality.REMOVE;
      default ->
          throw new InvalidQueryException(
              QUALITY + ": '" + name + "' is not one of keep, mark and remove");
    };
  }

  /** Returns a copy that compares the network column with the resolved names. */
  public TableRequest resolving(UnaryOperator<String> networks) {
    var resolved = new ArrayList<>(constraints);
    resolved.replaceAll(one ->
        one.column().source() == TableColumn.Source.NETWORK
                && (one.op() == Constraint.Op.EQ || one.op() == Constraint.Op.NE)
            ? new Constraint(one.column(), one.op(), networks.apply(one.text()), Double.NaN, null)
            : one);
    return new TableRequest(dataset, columns, resolved, calls, quality, places, derives, raw);
  }

  /** The same, with what is known of places where positions are asked for. */
  public TableRequest at(Places known) {
    return needsPlaces()
        ? new TableRequest(dataset, columns, constraints, calls, quality, known, derives, raw)
        : this;
  }

  /**
   * A query for the stations of rows.
   *
   * @param constraints as a URL has them, null for none
   */
  public static String stations(@Nullable String constraints) {
    return String.join(",", STATION)
        + (constraints == null || constraints.isEmpty() ? "" : "&" + constraints)
        + "&distinct()";
  }

  /** Functions that have seen no row yet. */
  public List<RowFunction> functions() {
    var functions = new ArrayList<RowFunction>();
    List<TableColumn> given = columns;
    for (Call call : calls) {
      List<String> limit = limitAfter(functions.size());
      functions.add(
          limit == null
              ? call.over(given)
              : Rankings.sortedWithin(call.name(), given, call.arguments(), limit));
      given = call.after(given);
    }
    return functions;
  }

  /** The arguments of an {@code orderByLimit} that follows a sort; null after other calls. */
  @Nullable List<String> limitAfter(int call) {
    return call + 1 < calls.size()
            && Set.of("orderBy", "orderByDescending").contains(calls.get(call).name())
            && calls.get(call + 1).name().equals("orderByLimit")
        ? calls.get(call + 1).arguments()
        : null;
  }

  /** Columns as functions leave them: those that are written. */
  public List<TableColumn> written() {
    List<TableColumn> given = columns;
    for (Call call : calls) {
      given = call.after(given);
    }
    return given;
  }

  /** Those that are still to be done with the rows that the node gives for this request. */
  List<RowFunction> functionsLeft() {
    boolean done = isLatest() && calls.get(0).arguments().equals(LATEST);
    List<RowFunction> all = functions();
    return done ? all.subList(1, all.size()) : all;
  }

  /** Whether a function selects latest rows, so that the {@link Horizon} applies. */
  public boolean seeksLatest() {
    return calls.stream().anyMatch(Call::seeksLatest);
  }

  /** Whether the latest row of each station is all that is needed. */
  public boolean isLatest() {
    return !calls.isEmpty()
        && (calls.get(0).isLatest()
            || (calls.get(0).name().equals("distinct") && STATION.containsAll(names())))
        && rest().isEmpty();
  }

  /** Which rows to ask the node for: all that match, and perhaps more. */
  public Query query() {
    Selection selection = new Restriction(this).selection();
    var variables = new HashSet<String>();
    for (TableColumn column : needed()) {
      if (column.quantity() != null
          && !FailedChecks.is(column)
          && !(derives && column.equals(DerivedColumns.MARKS))) {
        String variable = column.quantity().variable();
        variables.add(variable);
        // The flags of a plain name follow its values.
        String flagged = PlainNames.flagged(variable);
        if (flagged != null) {
          variables.add(flagged);
        }
      }
    }
    return Query.builder(selection)
        .variables(asked(variables))
        .quality(quality)
        .rules(rules())
        .hint(ScanHints.of(this))
        .build();
  }

  /** As {@link #query}, for a {@link TableAnswer}: the result may consist of partial sums. */
  public Query tableQuery() {
    ScanHint.Sums sums = ScanHints.partialSums(this);
    return sums == null ? query() : query().hinting(ScanTests.filtering(this, sums));
  }

  /** The same for a writer, which may need the sources of each row. */
  public Query tableQuery(TableWriter writer) {
    Query rows = tableQuery();
    return writer.dropsRows() && rows.hint().unfiltered() instanceof ScanHint.Distinct
        ? rows.hinting(ScanTests.filtering(this, ScanHint.BY_STATION))
        : rows;
  }

  /** As {@link #tableQuery(TableWriter)}, for a file type that may name the adjusted columns. */
  public Query tableQuery(TableWriter writer, TableType type) {
    Query rows = tableQuery(writer);
    return type.hasNotes() && rows.hint().unfiltered() instanceof ScanHint.Sums sums
        ? rows.hinting(ScanTests.filtering(this, sums.markingAdjusted()))
        : rows;
  }

  /** A query of this request as a node is asked it: a mean needs to know which values hold. */
  public Query asked(Query rows) {
    return startsWithMean() ? HeldValues.forMeans(rows) : rows;
  }

  boolean startsWithMean() {
    return !calls.isEmpty() && calls.get(0).name().equals("orderByMean");
  }

  /** Whether a function drops rows, so that the sources of each row matter. */
  boolean dropsRows() {
    return calls.stream().anyMatch(Call::dropsRows);
  }

  /** The variables to derive. */
  public List<Derived> derived() {
    return derives
        ? needed().stream().flatMap(column -> DerivedColumns.of(column).stream()).toList()
        : List.of();
  }

  /** The same rows with whatever variables they have. */
  public Query queryOfAllVariables() {
    return Query.builder(new Restriction(this).selection())
        .quality(quality)
        .rules(rules())
        .hint(ScanHints.of(this))
        .build();
  }

  private RuleMode rules() {
    if (raw) {
      return RuleMode.RAW;
    }
    return calls.stream().anyMatch(Call::isStatistic) ? RuleMode.WITHOUT_BAD : RuleMode.APPLY;
  }

  /**
   * Variables that only files here know are not asked for by name, as other clusters refuse them.
   */
  private List<String> asked(Set<String> variables) {
    if (variables.isEmpty()) {
      return quality == Quality.MARK ? List.of() : List.of("latitude");
    }
    return variables.stream().allMatch(id -> VariableDictionary.variable(id).isPresent())
        ? variables.stream().sorted().toList()
        : List.of();
  }

  /** Columns of the answer, then those that constraints and places look at besides. */
  public List<TableColumn> needed() {
    Set<String> names = names();
    var needed = new ArrayList<>(columns);
    for (Constraint constraint : rest()) {
      if (names.add(constraint.column().name())) {
        needed.add(constraint.column());
      }
    }
    for (CalmFilter calms : CalmFilter.of(this)) {
      if (names.add(calms.speed().name())) {
        needed.add(calms.speed());
      }
    }
    if (places != Places.NONE && names.contains("altitude") && names.add("latitude")) {
      needed.add(TableColumns.latitude()); // tells whether a listed altitude is that of the row
    }
    return needed;
  }

  /** What the selection does not say yet. */
  List<Constraint> rest() {
    return new Restriction(this).rest();
  }

  /** Names of what is wanted, for messages and tests. */
  Set<String> names() {
    var names = new LinkedHashSet<String>();
    columns.forEach(column -> names.add(Objects.requireNonNull(column.name())));
    return names;
  }
}
