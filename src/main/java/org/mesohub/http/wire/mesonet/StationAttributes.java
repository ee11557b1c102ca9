package org.mesohub.http.wire.mesonet;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.JsonText.Members;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.mesonet.MesonetRequest.Kind;
import org.mesohub.http.wire.mesonet.StationFilter.Found;
import org.mesohub.observation.Units;
import org.mesohub.observation.station.Period;

/** Writes the metadata of stations as JSON members, as {@code fields} and {@code complete} say. */
final class StationAttributes {
  static final List<String> STANDARD =
      List.of(
          "ID",
          "STID",
          "NAME",
          "ELEVATION",
          "LATITUDE",
          "LONGITUDE",
          "STATUS",
          "MNET_ID",
          "MNET_SHORTNAME",
          "STATE",
          "COUNTRY",
          "TIMEZONE",
          "ELEV_DEM",
          "PERIOD_OF_RECORD",
          "UNITS",
          "DISTANCE",
          "RESTRICTED");

  private static final List<String> OF_FEATURES =
      List.of("STID", "NAME", "MNET_ID", "STATE", "STATUS", "ELEVATION", "LATITUDE", "LONGITUDE");

  private static final List<String> EXTENDED =
      List.of(
          "SHORTNAME",
          "LONGNAME",
          "PROVIDERS",
          "COUNTY",
          "CWA",
          "NWSZONE",
          "NWSFIREZONE",
          "GACC",
          "SGID",
          "WIMS_ID");

  /** The attributes that {@code SITING} qualifies. */
  private static final List<String> OF_SITINGS =
      List.of("LATITUDE", "LONGITUDE", "ELEVATION", "TIMEZONE");

  private final boolean feature;
  private final TimeText times;
  private final List<String> attributes;

  /** SynopticPy fails on observations whose stations all have null for a coordinate. */
  private final String unknownCoordinate;

  StationAttributes(MesonetRequest request) {
    feature = request.output() == Output.GEOJSON;
    ResponseOptions options = request.options();
    times = request.times();
    unknownCoordinate = feature || request.kind() == Kind.METADATA ? "" : "NaN";
    attributes = new ArrayList<>(feature && options.fields().isEmpty() ? OF_FEATURES : STANDARD);
    if (!options.fields().isEmpty()) {
      attributes.retainAll(options.fields());
    } else if (request.filter().radius() == null) {
      attributes.remove("DISTANCE");
    }
    if (options.complete()) {
      attributes.addAll(EXTENDED);
    }
  }

  /** Writes at least one member. An empty text is written as null. */
  void write(JsonGenerator json, Found found, String stid) throws IOException {
    for (String name : attributes) {
      write(json, name, value(name, found, stid));
    }
    List<Period> sitings = Sitings.changes(found.site());
    if (!sitings.isEmpty() && !Collections.disjoint(attributes, OF_SITINGS)) {
      write(json, "SITING", sitings.stream().map(one -> siting(one, found.site())).toList());
    }
  }

  private void write(JsonGenerator json, String name, @Nullable Object value) throws IOException {
    json.writeObjectField(feature ? Choice.fold(name) : name, "".equals(value) ? null : value);
  }

  private Members siting(Period siting, Site site) {
    return json -> {
      for (Map.Entry<String, String> member : Sitings.members(siting, site, times).entrySet()) {
        write(json, member.getKey(), member.getValue());
      }
    };
  }

  private @Nullable Object value(String attribute, Found found, String stid) {
    Site site = found.site();
    return switch (attribute) {
      case "ID" -> ApiIds.station(site.key());
      case "STID" -> stid;
      case "NAME" -> name(site);
      case "ELEVATION" -> coordinate(feet(site.elevation()));
      case "LATITUDE" -> coordinate(site.latitude());
      case "LONGITUDE" -> coordinate(site.longitude());
      case "STATUS" -> site.activity();
      case "MNET_ID" -> ApiIds.network(site.key().network());
      case "MNET_SHORTNAME", "SHORTNAME" -> ApiIds.shortName(site);
      case "LONGNAME" -> networkName(site);
      case "PROVIDERS" -> List.of(pair("name", networkName(site), "url", ""));
      case "STATE" -> state(site);
      case "COUNTY" -> site.attribute("county");
      case "COUNTRY" -> site.country();
      case "TIMEZONE" -> Times.name(Times.zone(site, site));
      case "PERIOD_OF_RECORD" ->
          pair("start", time(site.firstMicros(), site), "end", time(site.lastMicros(), site));
      case "UNITS" -> pair("position", "m", "elevation", "ft");
      case "DISTANCE" ->
          Double.isNaN(found.miles()) ? null : Math.round(found.miles() * 100) / 100.0;
      case "RESTRICTED" -> false;
      default -> null; // terrain height and other administrative regions are not stored
    };
  }

  private static Members pair(
      String name, @Nullable String value, String otherName, @Nullable String otherValue) {
    return json -> {
      json.writeStringField(name, value);
      json.writeStringField(otherName, otherValue);
    };
  }

  /** The field as it was at the time of the request, or else the attribute. */
  static String state(Site site) {
    return site.state().isEmpty() ? site.attribute("state") : site.state();
  }

  static String name(Site site) {
    return site.name().isEmpty() ? site.key().station() : site.name();
  }

  static String feet(String metres) {
    return metres.isEmpty()
        ? ""
        : String.valueOf(
            Math.round(Units.convert(Double.parseDouble(metres), "m", "[ft_i]") * 10) / 10.0);
  }

  private static String networkName(Site site) {
    return site.networkName().isEmpty() ? site.key().network() : site.networkName();
  }

  private @Nullable String time(long micros, Site site) {
    return site.rows() == 0 ? null : times.text(micros, site);
  }

  private String coordinate(String value) {
    return value.isEmpty() ? unknownCoordinate : value;
  }
}
