package org.mesohub.surface;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import java.io.IOException;
import java.net.URI;
import java.util.Locale;
import org.mesohub.http.OpenApi;

/**
 * The HTTP routes of {@code openapi.json}, with their parameters and enumerated values.
 * DescriptionTest compares that file with the router, and HttpClientsIT calls each of its routes.
 */
final class RouteSurface {
  private RouteSurface() {}

  static Surface read() throws IOException {
    var document = new JsonObject(OpenApi.text());
    var surface = new Surface();
    for (var path : document.getJsonObject("paths")) {
      for (var method : (JsonObject) path.getValue()) {
        String route = path.getKey() + " " + method.getKey().toUpperCase(Locale.ROOT);
        surface.add(route);
        var operation = (JsonObject) method.getValue();
        for (Object parameter : operation.getJsonArray("parameters", new JsonArray())) {
          describe(surface, route, resolve(document, (JsonObject) parameter));
        }
      }
    }
    return surface;
  }

  private static JsonObject resolve(JsonObject document, JsonObject object) {
    String reference = object.getString("$ref");
    return reference == null
        ? object
        : (JsonObject) JsonPointer.fromURI(URI.create(reference)).queryJson(document);
  }

  private static void describe(Surface surface, String route, JsonObject parameter) {
    String name = parameter.getString("in") + " " + parameter.getString("name");
    surface.add(route, name);
    surface.satisfy(route, name + " required");
    if (parameter.getBoolean("required", false) && !name.startsWith("path ")) {
      surface.require(route, name + " required");
    }
    JsonArray values = parameter.getJsonObject("schema").getJsonArray("enum", new JsonArray());
    values.forEach(value -> surface.add(route, name + " = " + value));
  }
}
