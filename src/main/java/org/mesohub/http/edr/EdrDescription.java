package org.mesohub.http.edr;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import org.mesohub.Resources;
import org.mesohub.http.OpenApi;

/** The part of {@code openapi.json} below {@code /edr}, as a document of its own. Immutable. */
final class EdrDescription {
  private static final String ROOT = "/edr";

  private static final String PAGE =
      """
      <!DOCTYPE html>
      <html lang="en"><head><meta charset="utf-8"><title>Mesohub: OGC API EDR</title></head>
      <body><main><h1>OGC API EDR</h1>
      <p>Surface weather observations. Paths are relative to the <a href="./">landing page</a>;
      <a href="api">OpenAPI</a> describes the same.</p>
      %s</main></body></html>
      """;

  private final JsonObject document;

  EdrDescription() {
    document = new JsonObject(Resources.text(OpenApi.class, "openapi.json"));
    var paths = new JsonObject();
    for (var path : document.getJsonObject("paths")) {
      if (path.getKey().startsWith(ROOT)) {
        paths.put(path.getKey().replaceFirst(ROOT + "/?", "/"), path.getValue());
      }
    }
    JsonObject components = document.put("paths", paths).getJsonObject("components");
    components.remove("schemas");
    components.remove("requestBodies");
    String references = paths.encode();
    for (String kind : new String[] {"parameters", "responses"}) {
      components
          .getJsonObject(kind)
          .fieldNames()
          .removeIf(name -> !references.contains("/" + kind + "/" + name + "\""));
    }
    document
        .getJsonObject("info")
        .put("description", "Surface weather observations, as OGC API EDR");
  }

  /** It uses nothing in which the versions 3.0 and 3.1 differ. */
  String json(String version, String base) {
    JsonArray servers = JsonArray.of(JsonObject.of("url", base));
    return document.copy().put("openapi", version).put("servers", servers).encode();
  }

  /** The descriptions contain no markup. */
  String html() {
    var body = new StringBuilder();
    JsonObject shared = document.getJsonObject("components").getJsonObject("parameters");
    for (var path : document.getJsonObject("paths")) {
      JsonObject call = ((JsonObject) path.getValue()).getJsonObject("get");
      body.append("<h2>%s</h2><p>%s</p><dl>\n".formatted(path.getKey(), call.getString("summary")));
      for (Object item : call.getJsonArray("parameters", new JsonArray())) {
        var own = (JsonObject) item;
        JsonObject one = shared.getJsonObject(own.getString("$ref", "").replaceAll(".*/", ""), own);
        body.append(
            "<dt>%s</dt><dd>%s</dd>\n"
                .formatted(one.getString("name"), one.getString("description")));
      }
      body.append("</dl>\n");
    }
    return PAGE.formatted(body);
  }
}
