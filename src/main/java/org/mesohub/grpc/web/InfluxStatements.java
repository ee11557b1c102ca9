package org.mesohub.grpc.web;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.api.NetworkScope;
import org.mesohub.grpc.InfluxState;

/** Responds to the InfluxQL statements with which clients prepare to write. None changes data. */
final class InfluxStatements {
  private static final Pattern CREATE =
      Pattern.compile(
          "(?is)CREATE\\s++DATABASE\\s++(?:\"([^\"]{1,64})\"|([^\\s\"]{1,64}))(?:\\s.*)?");
  private static final Pattern SHOW = Pattern.compile("(?i)SHOW\\s++DATABASES");

  private InfluxStatements() {}

  static JsonObject results(String query, NetworkScope scope, InfluxState state) {
    var results = new JsonArray();
    for (String text : query.split(";", -1)) {
      String statement = text.strip();
      if (statement.isEmpty()) {
        continue;
      }
      var result = new JsonObject();
      result.addProperty("statement_id", results.size());
      results.add(result);
      Matcher create = CREATE.matcher(statement);
      if (create.matches()) {
        state.remember(create.group(1) == null ? create.group(2) : create.group(1));
      } else if (SHOW.matcher(statement).matches()) {
        result.add("series", series(state.databases().stream().filter(scope::permits).toList()));
      } else {
        result.addProperty(
            "error",
            "Mesohub takes InfluxDB's writes, but of its statements only CREATE DATABASE and SHOW DATABASES: read with 'mesohub get', or see GET /");
      }
    }
    var body = new JsonObject();
    body.add("results", results);
    return body;
  }

  private static JsonArray series(List<String> databases) {
    var values = new JsonArray();
    databases.forEach(name -> values.add(array(name)));
    var table = new JsonObject();
    table.addProperty("name", "databases");
    table.add("columns", array("name"));
    table.add("values", values);
    var series = new JsonArray();
    series.add(table);
    return series;
  }

  private static JsonArray array(String only) {
    var array = new JsonArray();
    array.add(only);
    return array;
  }
}
