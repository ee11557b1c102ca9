package org.mesohub.node.released;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.mesohub.node.CitedCommit;

/** What release 0.5.0 responded, kept whole so that a failure can show the difference. */
final class Responses {
  private static final Path FILE = Corrections.FOLDER.resolve("requests-0.5.0.json.gz");

  /** A command dates a report by the clock of its own process, which the tests do not stop. */
  private static final Pattern TODAY =
      Pattern.compile("(?<=\"text\":\")\\d{1,2} \\p{Alpha}+ \\d{4}(?=,)");

  private Responses() {}

  static Map<Request, String> recorded() throws IOException {
    var responses = new LinkedHashMap<Request, String>();
    try (var in = new InputStreamReader(new GZIPInputStream(Files.newInputStream(FILE)), UTF_8)) {
      JsonParser.parseReader(in)
          .getAsJsonObject()
          .asMap()
          .forEach((request, text) -> responses.put(new Request(request), text.getAsString()));
    }
    return responses;
  }

  static void write(Map<Request, String> responses) throws IOException {
    var all = new JsonObject();
    responses.forEach((request, response) -> all.addProperty(request.text(), response));
    try (var out = new GZIPOutputStream(Files.newOutputStream(FILE))) {
      out.write(pretty(all).getBytes(UTF_8));
    }
  }

  /**
   * Returns a response as a program reads it that was written for the released one: JSON without
   * the members that have been added since. Other content is unchanged, except today's date and the
   * commit that a product names.
   */
  static String asReleased(String whole, String released) {
    String response = CitedCommit.removedFrom(whole);
    String[] parts = response.split("\n", 2);
    String[] releasedParts = released.split("\n", 2);
    if (!parts[0].equals(releasedParts[0]) || !parts[0].matches(".*[/+]json(;.*)?")) {
      return response.startsWith("exit") ? TODAY.matcher(response).replaceAll("TODAY") : response;
    }
    JsonElement known =
        known(JsonParser.parseString(parts[1]), JsonParser.parseString(releasedParts[1]));
    return parts[0] + "\n" + pretty(known);
  }

  private static JsonElement known(JsonElement actual, JsonElement released) {
    if (actual instanceof JsonObject object && released instanceof JsonObject model) {
      var known = new JsonObject();
      Set<String> names = model.keySet();
      for (String name : names) {
        if (object.has(name)) {
          known.add(name, known(object.get(name), model.get(name)));
        }
      }
      return known;
    }
    if (actual instanceof JsonArray array && released instanceof JsonArray model) {
      var known = new JsonArray();
      for (int i = 0; i < array.size(); i++) {
        known.add(i < model.size() ? known(array.get(i), model.get(i)) : array.get(i));
      }
      return known;
    }
    return actual;
  }

  private static String pretty(JsonElement json) {
    return new GsonBuilder()
        .setPrettyPrinting()
        .serializeNulls()
        .disableHtmlEscaping()
        .create()
        .toJson(json);
  }
}
