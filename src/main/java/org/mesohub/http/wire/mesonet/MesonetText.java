package org.mesohub.http.wire.mesonet;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.JsonText;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.mesonet.StationFilter.Found;
import org.mesohub.observation.Named;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;

/** Answers without observations: stations, variables, networks, refusals. */
public final class MesonetText {
  private static final String NOTHING_FOUND =
      "No stations found for this request, or no observations in the requested period.";

  /**
   * Kinds of networks as Synoptic Data numbers them from 1 on: short names and what they mean.
   * Which one a network here is of is not known.
   */
  private static final List<Map.Entry<String, String>> NETWORK_TYPES =
      List.of(
          Map.entry("AG", "Agricultural"),
          Map.entry("AQ", "Air Quality"),
          Map.entry("EXT", "Offshore, CA, MX"),
          Map.entry("FED+", "Federal and state networks"),
          Map.entry("HYDRO", "Hydrological"),
          Map.entry("LOCAL", "State and Local"),
          Map.entry("NWS", "NWS/FAA"),
          Map.entry("PUBLIC", "CWOP"),
          Map.entry("RAWS", "Fire weather"),
          Map.entry("TRANS", "Road and rail weather"),
          Map.entry("UTILITY", "Public Utility"),
          Map.entry("RESEARCH", "Research and Education"),
          Map.entry("COMMERCIAL", "Commercial"),
          Map.entry("INTERNATIONAL", "International"));

  /** Code of a request that breaks a rule. */
  public static final int REFUSED = 400;

  /** Code of an error that the message explains; the only one whose message MesoPy shows. */
  public static final int EXPLAINED = -1;

  private MesonetText() {}

  /** {@code "SUMMARY":{...}} of an answer that went well. */
  static void summary(ByteBuilder out, int objects, Map<String, String> notes) {
    summary(out, objects, objects == 0 ? 2 : 1, objects == 0 ? NOTHING_FOUND : "OK", notes);
  }

  /** The same of an answer that ends early: clients look at the code before they use stations. */
  static void incomplete(ByteBuilder out, int objects, int code, String why) {
    String message = "Incomplete: stations are missing after these %d. ".formatted(objects) + why;
    summary(out, objects, code, message, Map.of());
  }

  private static void summary(
      ByteBuilder out, int objects, int code, String message, Map<String, String> notes) {
    out.append(
        "\"SUMMARY\":{\"NUMBER_OF_OBJECTS\":%d,\"RESPONSE_CODE\":%d,\"RESPONSE_MESSAGE\":%s"
            .formatted(objects, code, JsonText.quote(message)));
    notes.forEach((name, json) -> out.append(",\"" + name + "\":" + json));
    out.append('}');
  }

  /**
   * A refusal.
   *
   * @param unauthenticated whether it is for want of a token
   */
  public static String refusal(boolean unauthenticated, String message) {
    return refusal(unauthenticated ? 200 : REFUSED, message);
  }

  /** A refusal with a given {@code RESPONSE_CODE}. */
  public static String refusal(int code, String message) {
    var out = new ByteBuilder(256);
    out.append('{');
    summary(out, 0, code, message, Map.of());
    out.append("}\n");
    return out.toString();
  }

  /** The same with further members for the summary: name → JSON. */
  public static ByteBuilder metadata(
      MesonetRequest request, List<Found> stations, Map<String, String> notes) {
    var json = new StationJson(request, stations);
    var out = new ByteBuilder(512 * (1 + stations.size()));
    out.append(json.head());
    int objects = 0;
    for (Found found : stations) {
      if (json.tells(found.site())) {
        out.append(objects++ == 0 ? "" : ",\n");
        json.station(found, null, null, out);
      }
    }
    out.append("],");
    summary(out, objects, notes);
    out.append("}\n");
    return out;
  }

  /** {@link #variables()}, after checking the parameters. */
  public static ByteBuilder variables(Params params) {
    params.allow(Set.of("token", "apikey", "output"));
    params.choice("output", "json");
    return variables();
  }

  /** All variables that may be asked for. */
  public static ByteBuilder variables() {
    var objects = new ArrayList<String>();
    var units = MesonetUnits.parse(Params.parse(null));
    for (Map.Entry<String, Named> entry : VariableDictionary.names(Sensor.SOURCE).entrySet()) {
      Named named = entry.getValue();
      if (entry.getKey().contains("_set_") || Sensor.POSITION.contains(named.variable().id())) {
        continue;
      }
      String unit =
          named.variable().kind() == ValueKind.TEXT
              ? "text"
              : MesonetUnits.label(units.of(named.variable()));
      objects.add(
          "{%s:{\"long_name\":%s,\"unit\":%s,\"vid\":\"%d\"}}"
              .formatted(
                  JsonText.quote(entry.getKey()),
                  JsonText.quote(named.variable().id().replace('_', ' ')),
                  JsonText.quote(unit),
                  objects.size() + 1));
    }
    return list("VARIABLES", objects, Map.of());
  }

  /**
   * The checks that values may fail. Throws {@link org.mesohub.storage.scan.InvalidQueryException}.
   */
  public static ByteBuilder checks(Params params) {
    params.allow(Set.of("token", "apikey", "shortname", "id", "output"));
    params.choice("output", "json");
    Choice names = Choice.of(params.list("shortname"));
    Choice ids = Choice.of(params.list("id"));
    var objects = new ArrayList<String>();
    for (Checks.Check check : Checks.Check.values()) {
      if (names.has(check.shortName) && ids.has(check.id)) {
        objects.add(
            "{\"SOURCE_ID\":%s,\"SHORTNAME\":%s,\"ID\":%s,\"NAME\":%s}"
                .formatted(
                    JsonText.quote(check.sourceId),
                    JsonText.quote(check.shortName),
                    JsonText.quote(check.id),
                    JsonText.quote(check.longName)));
      }
    }
    return list("QCTYPES", objects, Map.of());
  }

  /** Kinds of networks. Throws {@link org.mesohub.storage.scan.InvalidQueryException}. */
  public static ByteBuilder networkTypes(Params params) {
    params.allow(Set.of("token", "apikey", "id", "output"));
    params.choice("output", "json");
    Choice ids = Choice.of(params.list("id"));
    var objects = new ArrayList<String>();
    for (int i = 0; i < NETWORK_TYPES.size(); i++) {
      String id = Integer.toString(i + 1);
      if (ids.has(id)) {
        objects.add(
            "{\"PERIOD_OF_RECORD\":{\"start\":null,\"end\":null},\"DESCRIPTION\":%s,\"ID\":\"%s\",\"NAME\":%s}"
                .formatted(
                    JsonText.quote(NETWORK_TYPES.get(i).getValue()),
                    id,
                    JsonText.quote(NETWORK_TYPES.get(i).getKey())));
      }
    }
    return list("MNETCAT", objects, Map.of());
  }

  /** The same with further members for the summary: name → JSON. */
  public static ByteBuilder networks(
      Collection<Site> sites, NetworkChoice wanted, long nowMicros, Map<String, String> notes) {
    Map<String, NetworkSummary> byId = new TreeMap<>(NetworkSummary.BY_NUMBER);
    for (Site site : sites) {
      if (wanted.has(site)) {
        byId.computeIfAbsent(site.key().network(), NetworkSummary::new).add(site, nowMicros);
      }
    }
    List<NetworkSummary> shown = wanted.sorted(byId.values());
    return list("MNET", shown.stream().map(one -> one.json(wanted.times())).toList(), notes);
  }

  /** A response that consists of one array of JSON objects and the summary. */
  private static ByteBuilder list(String name, List<String> objects, Map<String, String> notes) {
    var out = new ByteBuilder(256 * (1 + objects.size()));
    out.append("{\"" + name + "\":[" + String.join(",\n", objects) + "],");
    summary(out, objects.size(), notes);
    out.append("}\n");
    return out;
  }

  static void units(ByteBuilder out, Map<String, String> units) {
    out.append("{\"position\":\"m\",\"elevation\":\"ft\"");
    units.forEach(
        (name, unit) -> out.append("," + JsonText.quote(name) + ":" + JsonText.quote(unit)));
    out.append('}');
  }
}
