package org.mesohub.http.wire.erddap;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.mesohub.Internal;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.http.wire.table.TableColumns;
import org.mesohub.http.wire.table.UnknownColumn;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Located;
import org.mesohub.observation.station.NetworkDescription;
import org.mesohub.storage.scan.Suggestions;

/**
 * A dataset: all observations, or those of one network.
 *
 * @param id letters, digits, underscores and hyphens
 * @param network empty for all
 * @param title for people
 * @param stations how many there are
 * @param firstMicros time of the earliest row, 0 without rows
 * @param lastMicros time of the latest row, 0 without rows
 * @param extent west, south, east, north of its stations, at any time; empty when none has a
 *     position
 * @param variables dictionary ids of what its stations have values of
 * @param warning why this description may be incomplete; empty when it is complete
 * @param about what the configuration says of it
 * @param hasTimes whether the two times are those of rows, which may be at 0
 */
public record Dataset(
    String id,
    String network,
    String title,
    int stations,
    long firstMicros,
    long lastMicros,
    List<Double> extent,
    Set<String> variables,
    String warning,
    NetworkDescription about,
    boolean hasTimes) {
  /** Id of the dataset with everything. */
  public static final String ALL = "observations";

  private static final String PREFIX = "network_";
  private static final String NETWORK_TITLE = "Surface weather observations of network ";
  private static final Pattern ESCAPE = Pattern.compile("_([0-9a-f]{1,4})_");

  /** One that stands for any: of everything, with nothing known of its stations. */
  public static final Dataset ANY = new Dataset(ALL, "", "", 0, 0, 0, List.of(), Set.of());

  @Internal
  public Dataset {}

  /** A dataset of which the configuration says nothing. */
  public Dataset(
      String id,
      String network,
      String title,
      int stations,
      long firstMicros,
      long lastMicros,
      List<Double> extent,
      Set<String> variables,
      String warning) {
    this(
        id,
        network,
        title,
        stations,
        firstMicros,
        lastMicros,
        extent,
        variables,
        warning,
        NetworkDescription.NONE,
        firstMicros != 0 || lastMicros != 0);
  }

  /** A dataset whose description is complete. */
  public Dataset(
      String id,
      String network,
      String title,
      int stations,
      long firstMicros,
      long lastMicros,
      List<Double> extent,
      Set<String> variables) {
    this(id, network, title, stations, firstMicros, lastMicros, extent, variables, "");
  }

  /** This dataset with a warning at the start of its summary. */
  public Dataset withWarning(String text) {
    return new Dataset(
        id,
        network,
        title,
        stations,
        firstMicros,
        lastMicros,
        extent,
        variables,
        text,
        about,
        hasTimes);
  }

  /**
   * This dataset as the configuration describes it. One of several networks has only their licences
   * and citations, each after its network's id.
   *
   * @param shown the descriptions that the caller may see
   * @param selected the networks of its rows; empty for any
   */
  public Dataset described(SortedMap<String, NetworkDescription> shown, Set<String> selected) {
    if (selected.size() == 1) {
      return with(shown.getOrDefault(selected.iterator().next(), NetworkDescription.NONE));
    }
    Function<Function<NetworkDescription, String>, String> byNetwork =
        field ->
            shown.entrySet().stream()
                .filter(one -> selected.isEmpty() || selected.contains(one.getKey()))
                .filter(one -> !field.apply(one.getValue()).isEmpty())
                .map(one -> "Network " + one.getKey() + ": " + field.apply(one.getValue()))
                .collect(Collectors.joining("; "));
    String licences = byNetwork.apply(NetworkDescription::licence);
    String citations = byNetwork.apply(NetworkDescription::citation);
    return with(new NetworkDescription("", "", "", licences, citations, ""));
  }

  /**
   * The configured licence gives way to others that the rows of a file were put with.
   *
   * @param notes the attributes that name the sources and licences of those rows
   */
  Dataset licensedAs(Map<String, String> notes) {
    String stated = notes.get("mesohub_licences");
    return stated == null
            || about.licence().isEmpty()
            || stated.matches("([^;:]+/)?" + Pattern.quote(about.licence()) + ": [^;]*")
        ? this
        : with(about.withLicence(stated));
  }

  private Dataset with(NetworkDescription other) {
    String called = other.title().isEmpty() ? title : other.title();
    return new Dataset(
        id,
        network,
        called,
        stations,
        firstMicros,
        lastMicros,
        extent,
        variables,
        warning,
        other,
        hasTimes);
  }

  /** All datasets for what stations there are, the one with everything first. */
  public static List<Dataset> of(Collection<Site> sites) {
    var datasets = new ArrayList<Dataset>();
    datasets.add(of(ALL, "", "Surface weather observations of all networks", sites));
    var byNetwork = new TreeMap<String, List<Site>>();
    for (Site site : sites) {
      byNetwork.computeIfAbsent(site.key().network(), id -> new ArrayList<>()).add(site);
    }
    byNetwork.forEach((network, own) -> {
      String name = own.get(0).networkName();
      String called =
          name.isEmpty() || name.equals(network) ? network : name + " (" + network + ")";
      datasets.add(of(PREFIX + safe(network), network, NETWORK_TITLE + called, own));
    });
    return datasets;
  }

  private static Dataset of(String id, String network, String title, Collection<Site> sites) {
    long first = Long.MAX_VALUE;
    long last = Long.MIN_VALUE;
    double west = 181;
    double east = -181;
    double south = 91;
    double north = -91;
    var variables = new TreeSet<String>();
    for (Site site : sites) {
      variables.addAll(site.variables());
      if (site.rows() > 0) {
        first = Math.min(first, site.firstMicros());
        last = Math.max(last, site.lastMicros());
      }
      for (Located place : site.periods()) {
        if (!place.hasPosition()) {
          continue;
        }
        double longitude = Double.parseDouble(place.longitude());
        double latitude = Double.parseDouble(place.latitude());
        west = Math.min(west, longitude);
        east = Math.max(east, longitude);
        south = Math.min(south, latitude);
        north = Math.max(north, latitude);
      }
    }
    boolean rows = first <= last;
    return new Dataset(
        id,
        network,
        title,
        sites.size(),
        rows ? first : 0,
        rows ? last : 0,
        west <= east ? List.of(west, south, east, north) : List.of(),
        Collections.unmodifiableSet(variables),
        "",
        NetworkDescription.NONE,
        rows);
  }

  /** The dataset of the network that an id encodes, with nothing known of its stations. */
  public static Optional<Dataset> ofNetworkId(String id) {
    if (!id.startsWith(PREFIX)) {
      return Optional.empty();
    }
    String network =
        ESCAPE
            .matcher(id.substring(PREFIX.length()))
            .replaceAll(escape ->
                Matcher.quoteReplacement(
                    Character.toString(Integer.parseInt(escape.group(1), 16))));
    return !network.isEmpty() && !StationKey.isTooLong(network) && id.equals(PREFIX + safe(network))
        ? Optional.of(of(id, network, NETWORK_TITLE + network, List.of()))
        : Optional.empty();
  }

  /** The id for the network that another id means; {@code @} need not be escaped in that one. */
  public static String resolveId(String id, UnaryOperator<String> networks) {
    return ofNetworkId(id.replace("@", safe("@")))
        .map(named -> PREFIX + safe(networks.apply(named.network)))
        .orElse(id);
  }

  /** This dataset without the figures that do not hold for a subset of its rows. */
  public Dataset withoutCoverage() {
    return new Dataset(id, network, title, 0, 0, 0, List.of(), Set.of(), warning, about, false);
  }

  /** A name that can stand in a URL; different for different networks. */
  private static String safe(String network) {
    var safe = new StringBuilder();
    for (int i = 0; i < network.length(); i++) {
      char c = network.charAt(i);
      boolean plain = (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
      safe.append(plain ? String.valueOf(c) : "_%x_".formatted((int) c));
    }
    return safe.toString();
  }

  /** Networks for a query; empty for all. */
  public Set<String> networks() {
    return network.isEmpty() ? Set.of() : Set.of(network);
  }

  /** Columns, when an answer of the dataset has these. */
  public List<TableColumn> columns(List<Column> answer) {
    return TableColumns.of(answer);
  }

  static TableColumn column(List<TableColumn> columns, String name, String where) {
    for (TableColumn column : columns) {
      if (column.name().equals(name)) {
        return column;
      }
    }
    throw UnknownColumn.error(
        "%s=\"%s\"; the closest matches are %s"
            .formatted(
                where,
                name,
                String.join(
                    ", ",
                    Suggestions.nearest(name, columns.stream().map(TableColumn::name).toList()))));
  }

  /** The dataset of a network, with nothing known of its stations. */
  public static Dataset ofNetwork(String network) {
    return of(PREFIX + safe(network), network, NETWORK_TITLE + network, List.of());
  }
}
