package org.mesohub.grpc.web;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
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
      var result = JsonObject.of("statement_id", results.size());
      results.add(result);
      Matcher create = CREATE.matcher(statement);
      if (create.matches()) {
        state.remember(create.group(1) == null ? create.group(2) : create.group(1));
      } else if (SHOW.matcher(statement).matches()) {
        result.put("series", series(state.databases().stream().filter(scope::permits).toList()));
      } else {
        result.put(
            "error",
            "Mesohub takes InfluxDB's writes, but of its statements only CREATE DATABASE and SHOW DATABASES: read with 'mesohub get', or see GET /");
      }
    }
    return JsonObject.of("results", results);
  }

  private static JsonArray series(List<String> databases) {
    List<List<String>> rows = databases.stream().map(List::of).toList();
    return JsonArray.of(
        JsonObject.of("name", "databases", "columns", List.of("name"), "values", rows));
  }
}
