package org.mesohub.http.wire.mesonet;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.JsonText;
import org.mesohub.format.JsonText.Members;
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
  static void summary(JsonGenerator json, int objects, Map<String, String> notes)
      throws IOException {
    summary(json, objects, objects == 0 ? 2 : 1, objects == 0 ? NOTHING_FOUND : "OK", notes);
  }

  /** The same of an answer that ends early: clients look at the code before they use stations. */
  static void incomplete(JsonGenerator json, int objects, int code, String why) throws IOException {
    String message = "Incomplete: stations are missing after these %d. ".formatted(objects) + why;
    summary(json, objects, code, message, Map.of());
  }

  private static void summary(
      JsonGenerator json, int objects, int code, String message, Map<String, String> notes)
      throws IOException {
    json.writeObjectFieldStart("SUMMARY");
    json.writeNumberField("NUMBER_OF_OBJECTS", objects);
    json.writeNumberField("RESPONSE_CODE", code);
    json.writeStringField("RESPONSE_MESSAGE", message);
    JsonText.encoded(json, notes);
    json.writeEndObject();
  }

  /** Ends the array of stations, and the response with the members that follow it. */
  static void end(ByteBuilder out, Members members) {
    out.append("]," + JsonText.members(members) + "}\n");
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
    return JsonText.object(json -> summary(json, 0, code, message, Map.of())) + "\n";
  }

  /** The same with further members for the summary: name → JSON. */
  public static ByteBuilder metadata(
      MesonetRequest request, List<Found> stations, Map<String, String> notes) {
    var json = new StationJson(request, stations);
    var out = new ByteBuilder(512 * (1 + stations.size()));
    out.append(json.head());
    List<Found> told = stations.stream().filter(found -> json.tells(found.site())).toList();
    for (int at = 0; at < told.size(); at++) {
      out.append(at == 0 ? "" : ",\n");
      json.station(told.get(at), null, null, out);
    }
    end(out, rest -> summary(rest, told.size(), notes));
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
    var objects = new ArrayList<Members>();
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
      String id = Integer.toString(objects.size() + 1);
      objects.add(json -> {
        json.writeObjectFieldStart(entry.getKey());
        json.writeStringField("long_name", named.variable().id().replace('_', ' '));
        json.writeStringField("unit", unit);
        json.writeStringField("vid", id);
        json.writeEndObject();
      });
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
    var objects = new ArrayList<Members>();
    for (Checks.Check check : Checks.Check.values()) {
      if (names.has(check.shortName) && ids.has(check.id)) {
        objects.add(json -> {
          json.writeStringField("SOURCE_ID", check.sourceId);
          json.writeStringField("SHORTNAME", check.shortName);
          json.writeStringField("ID", check.id);
          json.writeStringField("NAME", check.longName);
        });
      }
    }
    return list("QCTYPES", objects, Map.of());
  }

  /** Kinds of networks. Throws {@link org.mesohub.storage.scan.InvalidQueryException}. */
  public static ByteBuilder networkTypes(Params params) {
    params.allow(Set.of("token", "apikey", "id", "output"));
    params.choice("output", "json");
    Choice ids = Choice.of(params.list("id"));
    var objects = new ArrayList<Members>();
    for (int i = 0; i < NETWORK_TYPES.size(); i++) {
      String id = Integer.toString(i + 1);
      Map.Entry<String, String> type = NETWORK_TYPES.get(i);
      if (ids.has(id)) {
        objects.add(json -> {
          JsonValues.periodOfRecord(json, null, null);
          json.writeStringField("DESCRIPTION", type.getValue());
          json.writeStringField("ID", id);
          json.writeStringField("NAME", type.getKey());
        });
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
    return list(
        "MNET",
        shown.stream().<Members>map(one -> json -> one.write(json, wanted.times())).toList(),
        notes);
  }

  /** A response that consists of one array of JSON objects and the summary. */
  private static ByteBuilder list(String name, List<Members> objects, Map<String, String> notes) {
    var out = new ByteBuilder(256 * (1 + objects.size()));
    JsonText.append(
        out,
        json -> {
          json.writeObjectField(name, objects);
          summary(json, objects.size(), notes);
        });
    out.append('\n');
    return out;
  }

  static void units(JsonGenerator json, Map<String, String> units) throws IOException {
    json.writeObjectFieldStart("UNITS");
    json.writeStringField("position", "m");
    json.writeStringField("elevation", "ft");
    for (Map.Entry<String, String> unit : units.entrySet()) {
      json.writeStringField(unit.getKey(), unit.getValue());
    }
    json.writeEndObject();
  }
}
