package org.mesohub.http.wire.erddap;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.JsonText;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.http.wire.table.TableColumns;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.Timestamps;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.weather.statistics.RequestZone;

/**
 * Translates a query that is written as for {@code /stats}, such as {@code station=JFK&var=temp},
 * into the URL of those rows in ERDDAP's syntax. Refusals offer it. A query with a part that has no
 * exact translation gets no URL.
 */
public final class RowsUrl {
  /** For a query that cannot be translated. */
  private static final String EXAMPLE =
      "/erddap/tabledap/observations.csv?station,time,air_temperature&station=%22KSLC%22";

  private static final List<String> KEYS = List.of("network", "station", "time");

  private final List<TableColumn> known;
  private final long nowMicros;

  /** Whether the dataset may have further columns than the known ones. */
  private final boolean hasMore;

  private final Set<String> columns = new LinkedHashSet<>();
  private final List<String> constraints = new ArrayList<>();

  private RowsUrl(List<TableColumn> known, boolean hasMore, long nowMicros) {
    this.known = known;
    this.hasMore = hasMore;
    this.nowMicros = nowMicros;
  }

  /** The advice for a request of rows at a path that has none. */
  public static String advice(@Nullable String query, long nowMicros) {
    return new RowsUrl(TableColumns.of(List.of()), true, nowMicros)
        .advice(Dataset.ANY, query)
        .orElse("rows are read with ERDDAP's syntax, as in " + EXAMPLE);
  }

  /** Empty unless the translated query is valid. The URL is percent-encoded, and has no token. */
  static Optional<String> advice(
      Dataset dataset, List<TableColumn> known, @Nullable String query, long nowMicros) {
    return new RowsUrl(known, false, nowMicros).advice(dataset, query);
  }

  private Optional<String> advice(Dataset dataset, @Nullable String query) {
    try {
      String translated = translate(DapText.parts(query));
      var unused = TableRequest.read(dataset, known, translated, nowMicros);
      return Optional.of(
          "these rows are at /erddap/tabledap/%s.csv?%s"
              .formatted(encoded(dataset.id()), translated));
    } catch (InvalidQueryException e) {
      return Optional.empty();
    }
  }

  private String translate(List<String> parts) {
    String zone =
        parts.stream()
            .filter(part -> part.startsWith("zone="))
            .map(part -> part.substring("zone=".length()))
            .findFirst()
            .orElse("");
    List<String> rest = parts;
    if (DapText.isVariables(parts.get(0))) {
      items(parts.get(0)).forEach(this::addVariable);
      rest = parts.subList(1, parts.size());
    }
    ZoneId local = RequestZone.parse(zone);
    rest.stream().filter(part -> !part.isBlank()).forEach(part -> add(part, local));
    return Stream.concat(Stream.of(String.join(",", columns)), constraints.stream())
        .map(RowsUrl::encoded)
        .collect(Collectors.joining("&"));
  }

  private void add(String part, ZoneId zone) {
    String[] sides = part.split("=", 2);
    String name = sides[0];
    String value = sides.length == 2 ? sides[1] : "";
    if (name.equalsIgnoreCase("token")) {
      return;
    }
    if (value.startsWith("\"") || value.startsWith("~")) {
      constraints.add(part);
      return;
    }
    switch (name) {
      case "zone" -> {} // it applies to from and to
      case "var" -> addVariables(items(value));
      case "station" -> addStations(items(value).stream().map(StationSelector::parse).toList());
      case "network" -> addAnyOf("network", items(value));
      case "from" -> constraints.add("time>=" + time(name, value, zone));
      case "to" -> constraints.add("time<" + time(name, value, zone));
      case "units", "qc", "scope", "partial", "raw", "derive", "group" ->
          constraints.add("." + part);
      default -> constraints.add(part);
    }
  }

  /** Leaves the list of columns empty, which selects all, if some may be unknown here. */
  private void addVariables(List<String> names) {
    if (!hasMore || names.stream().allMatch(this::isKnownReading)) {
      columns.addAll(KEYS);
      names.forEach(this::addVariable);
    }
  }

  /** Amounts do not count, since each of their intervals has a column of its own. */
  private boolean isKnownReading(String name) {
    List<String> principal = variables(name).stream().limit(1).toList();
    return known.stream()
        .map(TableColumn::quantity)
        .anyMatch(
            one -> one != null && one.intervalSeconds() == 0 && principal.contains(one.variable()));
  }

  /** The variables that a name stands for, the principal one first. */
  private static List<String> variables(String name) {
    var meant = new ArrayList<>(VariableNames.common(name));
    VariableNames.find(name).ifPresent(named -> meant.add(named.variable().id()));
    return meant;
  }

  /** Adds the column of this name, or else those of the variables that the name stands for. */
  private void addVariable(String name) {
    List<String> meant = variables(name);
    List<String> found =
        known.stream()
            .filter(one -> one.quantity() != null && meant.contains(one.quantity().variable()))
            .map(TableColumn::name)
            .toList();
    boolean isColumn = known.stream().anyMatch(one -> one.name().equals(name));
    columns.addAll(isColumn || found.isEmpty() ? List.of(name) : found);
  }

  private void addStations(List<StationSelector> stations) {
    List<String> networks = stations.stream().map(StationSelector::network).distinct().toList();
    if (networks.size() != 1) {
      throw new InvalidQueryException("station: constraints cannot pair stations with networks");
    }
    if (!networks.get(0).isEmpty()) {
      addAnyOf("network", networks);
    }
    addAnyOf("station", stations.stream().map(StationSelector::station).toList());
  }

  private void addAnyOf(String column, List<String> values) {
    if (values.size() == 1) {
      constraints.add(column + "=" + JsonText.quote(values.get(0)));
      return;
    }
    String pattern =
        values.stream()
            .map(value -> value.matches("[\\w-]+") ? value : Pattern.quote(value))
            .collect(Collectors.joining("|"));
    constraints.add(column + "=~" + JsonText.quote(pattern));
  }

  private String time(String name, String value, ZoneId zone) {
    return Timestamps.format(RequestZone.bound(name, value, zone, nowMicros));
  }

  private static List<String> items(String list) {
    return Stream.of(list.split(",", -1)).map(String::strip).filter(one -> !one.isEmpty()).toList();
  }

  /** Leaves the separators that need no encoding in a query readable. */
  private static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8)
        .replace("%2C", ",")
        .replace("%3D", "=")
        .replace("%3A", ":");
  }
}
