package org.mesohub.node.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Draws requests from the released routes: one for each route, and one for each value of each of
 * its options. requests.txt has the ordinary request of a route, sample values and further
 * requests.
 */
final class RequestTable {
  private static final Path ROUTES = Path.of("src/test/resources/surface/routes.txt");
  private static final String NONE = "-";

  private final Map<String, String> ordinary = new LinkedHashMap<>();
  private final Map<String, String> samples = new LinkedHashMap<>();
  private final List<String> further = new ArrayList<>();

  private RequestTable() throws IOException {
    for (String line : Files.readAllLines(Corrections.FOLDER.resolve("requests.txt"))) {
      String[] words = line.split(" ", 3);
      if (words[0].equals("route")) {
        ordinary.put(words[1], words[2]);
      } else if (words[0].equals("option")) {
        samples.put(words[1], words[2]);
      } else if (!line.isBlank() && !line.startsWith("#")) {
        further.add(line);
      }
    }
  }

  /** Fails if requests.txt lacks a route or a sample. */
  static List<Request> all() throws IOException {
    var table = new RequestTable();
    Set<String> requests = new LinkedHashSet<>();
    routes().forEach((route, options) -> requests.addAll(table.draw(route, options)));
    requests.addAll(table.further);
    return requests.stream().map(Request::new).toList();
  }

  /** The routes that read, each with its options and their enumerated values. */
  private static Map<String, Map<String, List<String>>> routes() throws IOException {
    var routes = new LinkedHashMap<String, Map<String, List<String>>>();
    Map<String, List<String>> options = new LinkedHashMap<>();
    for (String line : Files.readAllLines(ROUTES)) {
      String[] words = line.strip().split(" ");
      if (line.startsWith("/")) {
        options = new LinkedHashMap<>();
        if (words[1].equals("GET")) {
          routes.put(words[0], options);
        }
      } else if (words[0].equals("query") || line.startsWith("  path format")) {
        List<String> values = options.computeIfAbsent(words[1], name -> new ArrayList<>());
        if (words.length == 4) {
          values.add(words[3]);
        }
      }
    }
    return routes;
  }

  private List<String> draw(String route, Map<String, List<String>> options) {
    String request = ordinary.get(route);
    if (request == null) {
      throw new IllegalStateException("requests.txt needs a line: route " + route + " REQUEST");
    }
    if (request.equals(NONE)) {
      return List.of();
    }
    var requests = new ArrayList<>(List.of(request));
    options.forEach((option, values) -> {
      if (option.equals("format")) {
        values.forEach(format -> requests.add(request.replaceFirst("\\.csv", "." + format)));
      } else {
        for (String value : values.isEmpty() ? samples(route, option) : values) {
          requests.add(with(request, option + "=" + value));
        }
      }
    });
    return requests;
  }

  /** The samples for the longest prefix of the route that has some. */
  private List<String> samples(String route, String option) {
    for (int end = route.length(); end >= 0; end--) {
      String values = samples.get(route.substring(0, end) + "?" + option);
      if (values != null) {
        return values.equals(NONE) ? List.of() : List.of(values.split(" \\| "));
      }
    }
    throw new IllegalStateException("requests.txt needs a line: option ?" + option + " VALUE");
  }

  /** Sets parameters in a request; one without a value is removed. */
  private static String with(String request, String parameters) {
    String[] url = request.split("\\?", 2);
    var query = new LinkedHashMap<String, String>();
    String all = url.length == 1 ? parameters : url[1] + "&" + parameters;
    for (String parameter : all.split("&")) {
      query.put(parameter.split("=", 2)[0], parameter);
    }
    query.values().removeIf(parameter -> parameter.endsWith("="));
    return url[0] + "?" + String.join("&", query.values());
  }
}
