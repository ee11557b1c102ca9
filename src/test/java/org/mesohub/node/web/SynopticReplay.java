package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.mesohub.node.web.Recording.Replay;

/** A replayed response of {@code /v2}, after a check of the structure that its client relies on. */
record SynopticReplay(JsonObject json) {
  private static final String NUMBER = "NaN|-?\\d+(\\.\\d+)?";

  /** The members of each catalogue that SynopticPy casts to unsigned 32-bit integers. */
  private static final Map<String, List<String>> IDS =
      Map.of(
          "STATION", List.of("ID", "MNET_ID"),
          "MNET", List.of("ID", "CATEGORY"),
          "MNETCAT", List.of("ID"),
          "QCTYPES", List.of("ID", "SOURCE_ID"));

  /** MesoPy returns the JSON as it is. It needs status 200 and the code in the summary. */
  static SynopticReplay mesopy(Replay replay, String request, int code) throws IOException {
    var response = new SynopticReplay(new JsonObject(replay.next(request).text()));
    assertThat(response.at("/SUMMARY/RESPONSE_CODE")).as(response.json::encode).isEqualTo(code);
    return response;
  }

  static SynopticReplay mesopy(Replay replay, String request) throws IOException {
    return mesopy(replay, request, 1);
  }

  /** SynopticPy builds typed data frames, so it fails on a missing member or another JSON type. */
  static SynopticReplay synopticpy(Replay replay, String request) throws IOException {
    SynopticReplay response = mesopy(replay, request);
    assertThat(response.at("/SUMMARY/RESPONSE_MESSAGE")).isEqualTo("OK");
    assertThat(response.at("/SUMMARY/NUMBER_OF_OBJECTS")).isInstanceOf(Integer.class);
    IDS.forEach(
        (list, ids) -> response.objects(list).forEach(one -> ids.forEach(id -> assertId(one, id))));
    for (String list : List.of("STATION", "MNET", "MNETCAT")) {
      for (JsonObject one : response.objects(list)) {
        assertTimes(one.getJsonObject("PERIOD_OF_RECORD"), "start", "end");
      }
    }
    response.objects("MNET").forEach(network -> assertTimes(network, "LAST_OBSERVATION"));
    for (JsonObject variable : response.objects("VARIABLES")) {
      variable.fieldNames().forEach(name -> assertId(variable.getJsonObject(name), "vid"));
    }
    response.objects("STATION").forEach(response::assertStation);
    return response;
  }

  private void assertStation(JsonObject station) {
    assertThat(station.fieldNames()).contains("STID", "STATUS", "UNITS");
    assertThat(station.getString("STATUS")).isIn("ACTIVE", "INACTIVE");
    boolean metadata = !station.containsKey("OBSERVATIONS") && !station.containsKey("LATENCY");
    if (metadata) {
      assertThat(station.fieldNames()).contains("ELEV_DEM", "RESTRICTED");
    }
    for (String name : List.of("LATITUDE", "LONGITUDE", "ELEVATION")) {
      assertThat(station.fieldNames()).contains(name);
      if (!metadata || station.getValue(name) != null) {
        assertThat((String) station.getValue(name)).as(name).matches(NUMBER);
      }
    }
    JsonObject observations = station.getJsonObject("OBSERVATIONS", new JsonObject());
    for (String name : observations.fieldNames()) {
      if (name.equals("date_time")) {
        observations.getJsonArray(name).forEach(time -> Instant.parse((String) time));
      } else if (name.equals("precipitation")) {
        observations
            .getJsonArray(name)
            .forEach(total -> assertTimes((JsonObject) total, "first_report", "last_report"));
      } else {
        assertVariable(observations, name);
      }
    }
  }

  /** SynopticPy drops a variable whose numbers are all written without a decimal point. */
  private void assertVariable(JsonObject observations, String name) {
    assertThat(name).matches(".+_(set|value)_\\dd?");
    assertThat(json.getJsonObject("UNITS").fieldNames())
        .contains(name.replaceAll("_(set|value)_\\dd?$", ""));
    Stream<Object> values;
    if (observations.getValue(name) instanceof JsonObject latest) {
      assertTimes(latest, "date_time");
      values = Stream.of(latest.getValue("value"));
    } else {
      assertThat(observations.getJsonArray(name))
          .hasSameSizeAs(observations.getJsonArray("date_time"));
      values = observations.getJsonArray(name).stream();
    }
    assertThat(values)
        .as(name)
        .allMatch(value -> value == null || value instanceof Double || value instanceof String);
  }

  private static void assertId(JsonObject object, String name) {
    assertThat(object.fieldNames()).contains(name);
    if (object.getValue(name) != null) {
      assertThat(Long.parseLong(object.getString(name))).as(name).isBetween(0L, 0xffff_ffffL);
    }
  }

  private static void assertTimes(JsonObject object, String... names) {
    assertThat(object.fieldNames()).contains(names);
    for (String name : names) {
      if (object.getValue(name) != null) {
        assertThat(object.getString(name))
            .as(name)
            .matches("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\dZ");
      }
    }
  }

  private List<JsonObject> objects(String list) {
    return json.containsKey(list)
        ? json.getJsonArray(list).stream().map(JsonObject.class::cast).toList()
        : List.of();
  }

  /** The response with only one of its stations, whose order is unspecified. */
  SynopticReplay station(String id) {
    var found =
        objects("STATION").stream().filter(one -> id.equals(one.getString("STID"))).toList();
    return new SynopticReplay(json.copy().put("STATION", new JsonArray(found)));
  }

  /** The value at a JSON pointer, or null. */
  Object at(String pointer) {
    return JsonPointer.from(pointer).queryJson(json);
  }

  /** One member of each object in a top-level list. */
  List<String> each(String list, String member) {
    return objects(list).stream().map(one -> one.getString(member)).toList();
  }

  /** Asserts one member of all objects in a top-level list, in any order. */
  SynopticReplay lists(String list, String member, String... expected) {
    assertThat(each(list, member)).containsExactlyInAnyOrder(expected);
    return this;
  }

  /**
   * Asserts the text of a value: a pointer that starts with a slash, or a path in the only station.
   */
  SynopticReplay has(String path, String expected) {
    if (!path.startsWith("/")) {
      assertThat(objects("STATION")).hasSize(1);
    }
    assertThat(String.valueOf(at(path.startsWith("/") ? path : "/STATION/0/" + path)))
        .as("%s in %s", path, json)
        .isEqualTo(expected);
    return this;
  }
}
