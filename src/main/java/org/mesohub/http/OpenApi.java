package org.mesohub.http;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Collectors;
import org.mesohub.Internal;
import org.mesohub.Resources;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.weather.statistics.StatisticsOption;

/** The OpenAPI description: {@code openapi.json} with its placeholders expanded. */
@Internal
public final class OpenApi {
  private OpenApi() {}

  public static String text() {
    return Resources.text(OpenApi.class, "openapi.json")
        .replace("OUTPUT_FORMATS", String.join("\", \"", OutputFormat.names()))
        .replace("{\"x-options\": \"stats\"}", parameters(false))
        .replace("{\"x-options\": \"indices\"}", parameters(true));
  }

  private static String parameters(boolean ofIndices) {
    return StatisticsOption.of(ofIndices).stream()
        .map(one -> parameter(one, one.help(ofIndices)).encode())
        .collect(Collectors.joining(",\n"));
  }

  private static JsonObject parameter(StatisticsOption option, String help) {
    var schema = JsonObject.of("type", "string");
    if (option.declared().choices().length > 0) {
      schema.put("enum", List.of(option.declared().choices()));
    }
    String syntax =
        option.isList()
            ? " Separated by commas."
            : option.type() == boolean.class ? " Set it to true." : "";
    var parameter =
        JsonObject.of(
            "name", option.name(), "in", "query", "description", help + syntax, "schema", schema);
    String example = option.declared().required();
    return example.isEmpty() ? parameter : parameter.put("required", true).put("example", example);
  }
}
