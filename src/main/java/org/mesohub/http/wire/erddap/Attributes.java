package org.mesohub.http.wire.erddap;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.observation.Column;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.station.NetworkDescription;

/** What is said of datasets and their columns: texts, and lists of numbers as {@code double[]}. */
final class Attributes {
  /** Everything a column has in common with its like: one station. */
  private static final String STATION_VARIABLES = "network, station, latitude, longitude, altitude";

  /** Cell methods (CF appendix E) that follow from what a variable is. */
  private static final Map<String, String> METHODS =
      Map.of(
          "lwe_thickness_of_precipitation_amount",
          "sum",
          "thickness_of_ice_accretion",
          "sum",
          "wind_speed_of_gust",
          "maximum",
          "peak_wind_speed",
          "maximum",
          "wind_speed_vector_mean",
          "mean");

  private Attributes() {}

  static Map<String, Object> of(Dataset dataset) {
    Map<String, Object> all = new LinkedHashMap<>();
    if (AllDatasets.is(dataset)) {
      all.put("cdm_data_type", "Other");
      all.put("Conventions", "ACDD-1.3");
      all.put("summary", summary(dataset));
      all.put("title", dataset.title());
      return all;
    }
    all.put("cdm_data_type", "TimeSeries");
    all.put("cdm_timeseries_variables", STATION_VARIABLES);
    NetworkDescription about = dataset.about();
    all.put("citation", about.citation());
    all.put("Conventions", "COARDS, CF-1.10, ACDD-1.3");
    all.put("creator_email", about.contactMail());
    boolean isAddress = !about.contactMail().isEmpty() || !about.contactUrl().isEmpty();
    all.put(
        "creator_name",
        isAddress || about.contact().isEmpty() ? about.institution() : about.contact());
    all.put("creator_url", about.contactUrl());
    all.put("doi", about.doi());
    all.values().removeIf(""::equals);
    all.put("featureType", "TimeSeries");
    if (!dataset.extent().isEmpty()) {
      all.put("geospatial_lat_max", new double[] {dataset.extent().get(3)});
      all.put("geospatial_lat_min", new double[] {dataset.extent().get(1)});
      all.put("geospatial_lon_max", new double[] {dataset.extent().get(2)});
      all.put("geospatial_lon_min", new double[] {dataset.extent().get(0)});
    }
    all.put("infoUrl", about.doi().isEmpty() ? "/" : about.doiUrl());
    all.put("institution", institution(dataset));
    all.put("keywords", "mesonet, meteorology, station, surface, weather");
    all.put(
        "license",
        about.licence().isEmpty() ? "See the sources that each answer names." : about.licence());
    String peer = about.peer().isEmpty() ? QualifiedName.owner(dataset.network()) : about.peer();
    all.put("sourceUrl", peer.isEmpty() ? "(local)" : "(cluster " + peer + ")");
    all.put("standard_name_vocabulary", "CF Standard Name Table v79");
    all.put("subsetVariables", String.join(", ", TableRequest.STATION));
    all.put("summary", summary(dataset));
    if (dataset.hasTimes()) {
      all.put("time_coverage_end", Timestamps.format(dataset.lastMicros()));
      all.put("time_coverage_start", Timestamps.format(dataset.firstMicros()));
    }
    all.put("title", dataset.title());
    return all;
  }

  static String institution(Dataset dataset) {
    if (!dataset.about().institution().isEmpty()) {
      return dataset.about().institution();
    }
    return dataset.network().isEmpty() ? "several networks" : "network " + dataset.network();
  }

  static String summary(Dataset dataset) {
    return (dataset.warning().isEmpty() ? "" : dataset.warning() + " ")
        + dataset.title()
        + (dataset.stations() == 0 ? "." : ", of " + dataset.stations() + " stations.")
        + (AllDatasets.is(dataset)
            ? ""
            : " Corrections replace earlier values; units are those of each variable's units attribute.");
  }

  /** Of a file with some columns of a dataset: names no variable that the file lacks. */
  static Map<String, Object> ofFile(Dataset dataset, List<TableColumn> columns) {
    Map<String, Object> all = of(dataset);
    List<String> names = columns.stream().map(TableColumn::name).toList();
    for (String attribute : List.of("cdm_timeseries_variables", "subsetVariables")) {
      if (all.get(attribute) instanceof String listed) {
        all.put(
            attribute,
            Stream.of(listed.split(", ", -1))
                .filter(names::contains)
                .collect(Collectors.joining(", ")));
        all.remove(attribute, "");
      }
    }
    all.put("history", "Extracted from dataset " + dataset.id() + " by Mesohub");
    return all;
  }

  static Map<String, Object> of(TableColumn column, Dataset dataset) {
    Map<String, Object> all = new LinkedHashMap<>();
    if (AllDatasets.is(dataset)) {
      all.put("ioos_category", "Other");
      all.put("long_name", column.name());
    } else {
      observed(column, dataset, all);
    }
    if (!column.units().isEmpty()) {
      all.put("units", column.units());
    }
    return all;
  }

  private static void observed(TableColumn column, Dataset dataset, Map<String, Object> all) {
    switch (column.source()) {
      case TIME -> {
        all.put("_CoordinateAxisType", "Time");
        if (dataset.hasTimes()) {
          all.put(
              "actual_range",
              new double[] {dataset.firstMicros() / 1e6, dataset.lastMicros() / 1e6});
        }
        all.put("axis", "T");
        all.put("calendar", "standard");
        all.put("ioos_category", "Time");
        all.put("long_name", "Time of the observation");
        all.put("standard_name", "time");
        all.put("time_origin", "01-JAN-1970 00:00:00");
      }
      case STATION -> {
        all.put("cf_role", "timeseries_id");
        all.put("ioos_category", "Identifier");
        all.put("long_name", "Station id in its network");
      }
      case NETWORK -> {
        all.put("ioos_category", "Identifier");
        all.put("long_name", "Network id");
      }
      case VALUE -> value(column, all);
    }
  }

  private static void value(TableColumn column, Map<String, Object> all) {
    Column quantity = Objects.requireNonNull(column.quantity());
    if (column.type() == TableColumn.Type.NUMBER) {
      all.put("_FillValue", new double[] {Double.NaN});
    }
    switch (quantity.variable()) {
      case "latitude" -> {
        all.put("_CoordinateAxisType", "Lat");
        all.put("axis", "Y");
      }
      case "longitude" -> {
        all.put("_CoordinateAxisType", "Lon");
        all.put("axis", "X");
      }
      case "surface_altitude" -> {
        all.put("_CoordinateAxisType", "Height");
        all.put("_CoordinateZisPositive", "up");
        all.put("axis", "Z");
        all.put("positive", "up");
      }
      default -> {
        if (quantity.intervalSeconds() != 0) {
          interval(quantity, all);
        } else if (column.mixed()) {
          all.put("comment", mixed(quantity));
        }
      }
    }
    boolean position = List.of("latitude", "longitude", "altitude").contains(column.name());
    all.put("ioos_category", position ? "Location" : "Meteorology");
    String words = quantity.variable().replace('_', ' ');
    all.put("long_name", Character.toUpperCase(words.charAt(0)) + words.substring(1));
    if (quantity.variable().equals(VariableDictionary.CLOUD_BASE)) {
      all.put("long_name", "Cloud base height above ground");
      all.put(
          "comment",
          "Height above ground, not above sea level: cloud_base_altitude is the older name of cloud_base_height.");
    }
    VariableDictionary.variable(quantity.variable())
        .map(variable -> variable.cfName())
        .ifPresent(
            name -> all.put("standard_name", column.name().equals("altitude") ? "altitude" : name));
  }

  private static String mixed(Column quantity) {
    String flagged = PlainNames.flagged(quantity.variable());
    if (flagged != null) {
      return "The flag of the value that " + flagged + " shows.";
    }
    return "Mixes periods: the value without a stated period, else that of the shortest period in"
        + " the row"
        + PlainNames.related(quantity.variable()).stream()
            .map(id -> ", else " + id)
            .collect(Collectors.joining())
        + ". Use the column of one period to compare or add values."
        + (quantity.variable().equals(PlainNames.PRECIPITATION)
            ? " Rain counters have their own columns; /stats totals all kinds of gauges."
            : "");
  }

  /**
   * CF 7.3 demands a method, so there is none where it is unknown. Its keyword {@code interval}
   * means the spacing of samples, not the length of the period.
   */
  private static void interval(Column quantity, Map<String, Object> all) {
    String period = "the preceding " + quantity.intervalSeconds() + " s";
    String method = METHODS.get(quantity.variable());
    if (method != null) {
      all.put("cell_methods", "time: " + method + " (over " + period + ")");
    }
    all.put("comment", "Refers to " + period + ".");
  }

  /** Name and value of an attribute if a column has it so, else nothing. */
  static List<String> pair(TableColumn column, List<String> wanted) {
    if (wanted.size() != 2) {
      throw new org.mesohub.storage.scan.InvalidQueryException(
          "addVariablesWhere: write the name of an attribute and its value, as in"
              + " addVariablesWhere(\"ioos_category\",\"Meteorology\")");
    }
    return wanted.get(1).equals(of(column, Dataset.ANY).get(wanted.get(0))) ? wanted : List.of();
  }

  /** The column with its unit as a UCUM code. */
  static TableColumn inUcum(TableColumn column) {
    return switch (column.name()) {
      case "time" -> column.withUnits("s{since 1970-01-01T00:00:00Z}");
      case "latitude" -> column.withUnits("deg{north}");
      case "longitude" -> column.withUnits("deg{east}");
      default -> {
        Column quantity = column.quantity();
        yield quantity == null ? column : column.withUnits(quantity.unit());
      }
    };
  }
}
