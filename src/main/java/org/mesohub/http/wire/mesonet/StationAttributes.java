package org.mesohub.http.wire.mesonet;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.JsonText;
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
  private final List<String> prefixes = new ArrayList<>();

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
    for (String name : attributes) {
      prefixes.add((prefixes.isEmpty() ? "\"" : ",\"") + spelled(name) + "\":");
    }
  }

  /** Appends at least one member, without a comma before or after. */
  void append(Found found, String stid, ByteBuilder out) {
    for (int i = 0; i < attributes.size(); i++) {
      out.append(prefixes.get(i));
      out.append(json(attributes.get(i), found, stid));
    }
    List<Period> sitings = Sitings.changes(found.site());
    if (!sitings.isEmpty() && !Collections.disjoint(attributes, OF_SITINGS)) {
      out.append("," + JsonText.quote(spelled("SITING")) + ":");
      out.append(
          sitings.stream()
              .map(one -> json(one, found.site()))
              .collect(Collectors.joining(",", "[", "]")));
    }
  }

  private String json(Period siting, Site site) {
    return Sitings.members(siting, site, times).entrySet().stream()
        .map(member -> JsonText.quote(spelled(member.getKey())) + ":" + text(member.getValue()))
        .collect(Collectors.joining(",", "{", "}"));
  }

  private String spelled(String name) {
    return feature ? Choice.fold(name) : name;
  }

  private String json(String attribute, Found found, String stid) {
    Site site = found.site();
    return switch (attribute) {
      case "ID" -> text(ApiIds.station(site.key()));
      case "STID" -> text(stid);
      case "NAME" -> text(name(site));
      case "ELEVATION" -> coordinate(feet(site.elevation()));
      case "LATITUDE" -> coordinate(site.latitude());
      case "LONGITUDE" -> coordinate(site.longitude());
      case "STATUS" -> text(site.activity());
      case "MNET_ID" -> text(ApiIds.network(site.key().network()));
      case "MNET_SHORTNAME", "SHORTNAME" -> text(ApiIds.shortName(site));
      case "LONGNAME" -> text(networkName(site));
      case "PROVIDERS" -> "[{\"name\":" + text(networkName(site)) + ",\"url\":\"\"}]";
      case "STATE" -> text(site.state());
      case "COUNTRY" -> text(site.country());
      case "TIMEZONE" -> text(Times.name(Times.zone(site, site)));
      case "PERIOD_OF_RECORD" ->
          "{\"start\":"
              + time(site.firstMicros(), site)
              + ",\"end\":"
              + time(site.lastMicros(), site)
              + "}";
      case "UNITS" -> "{\"position\":\"m\",\"elevation\":\"ft\"}";
      case "DISTANCE" ->
          Double.isNaN(found.miles()) ? "null" : "" + Math.round(found.miles() * 100) / 100.0;
      case "RESTRICTED" -> "false";
      default -> "null"; // terrain height and administrative regions are not stored
    };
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

  private String time(long micros, Site site) {
    return site.rows() == 0 ? "null" : JsonText.quote(times.text(micros, site));
  }

  private String coordinate(String value) {
    return text(value.isEmpty() ? unknownCoordinate : value);
  }

  private static String text(String value) {
    return value.isEmpty() ? "null" : JsonText.quote(value);
  }
}
