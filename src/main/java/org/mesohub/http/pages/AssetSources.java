package org.mesohub.http.pages;

import io.vertx.core.json.Json;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.Resources;

/**
 * The texts of the pages' files, and how they refer to each other. A file is named by its path
 * below {@code pages}, which has at most one folder.
 */
final class AssetSources {
  private static final String OWN = "/org/mesohub/http/pages/";
  private static final String UPLOT = "/META-INF/resources/webjars/uplot/1.6.30/dist/";

  /** The resources of the files that are not in {@link #OWN}. */
  private static final Map<String, String> LIBRARIES =
      Map.of("uplot.js", UPLOT + "uPlot.esm.js", "uplot.css", UPLOT + "uPlot.min.css");

  private static final String NAME =
      "\"(\\./|\\.\\./|pages/)((?:[a-z]+/)?[a-z][a-z0-9-]*\\.(?:js|css|json|svg|html))\"";
  private static final Pattern REFERENCE = Pattern.compile(NAME);
  private static final Pattern SCRIPT_IMPORT = Pattern.compile(" from " + NAME);
  private static final Pattern STYLE_IMPORT = Pattern.compile("@import " + NAME + ";");

  private AssetSources() {}

  /** A file as it is served: a style sheet includes those that it imports. */
  static String text(String name) {
    String text = source(name);
    if (name.equals("common/dictionary.js")) {
      return text.replace("\"$DICTIONARY\"", Json.encode(PageDictionary.json()));
    }
    return STYLE_IMPORT
        .matcher(text)
        .replaceAll(to -> Matcher.quoteReplacement(text(resolve(name, to))));
  }

  /** The files that the text of one names. */
  static List<String> references(String name, String text) {
    return REFERENCE.matcher(text).results().map(to -> resolve(name, to)).toList();
  }

  /** A script, and all that must be loaded before it runs. */
  static Set<String> imports(String script) {
    var all = new LinkedHashSet<String>();
    addImports(script, all);
    return all;
  }

  private static void addImports(String script, Set<String> all) {
    if (all.add(script)) {
      SCRIPT_IMPORT
          .matcher(source(script))
          .results()
          .forEach(to -> addImports(resolve(script, to), all));
    }
  }

  private static String source(String name) {
    return Resources.text(AssetSources.class, LIBRARIES.getOrDefault(name, OWN + name));
  }

  private static String resolve(String from, MatchResult reference) {
    String folder = reference.group(1).equals("./") ? from.substring(0, from.indexOf('/') + 1) : "";
    return folder + reference.group(2);
  }
}
