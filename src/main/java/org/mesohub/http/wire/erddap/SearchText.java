package org.mesohub.http.wire.erddap;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.http.wire.table.TableColumns;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.station.SearchFold;

/**
 * The text in which a search looks for words, as ERDDAP makes it: id, names of variables, and all
 * attributes as {@code name=value}.
 */
final class SearchText {
  private SearchText() {}

  /** Datasets whose texts have all the words; a word behind a minus must not be there. */
  static List<Dataset> search(List<Dataset> datasets, String words) {
    List<String> wanted =
        Arrays.stream(SearchFold.of(words).replace("\"", " ").split("\\s+"))
            .filter(word -> !word.isEmpty() && !word.equals("all"))
            .toList();
    if (wanted.isEmpty()) {
      return datasets;
    }
    // Many networks have the same variables.
    var ofVariables = new HashMap<Set<String>, String>();
    return datasets.stream()
        .filter(dataset -> {
          String text =
              of(dataset) + ofVariables.computeIfAbsent(dataset.variables(), SearchText::variables);
          return wanted.stream().allMatch(word -> isMet(word, text));
        })
        .toList();
  }

  private static boolean isMet(String word, String text) {
    return (word.startsWith("-") && word.length() > 1)
        ? !text.contains(word.substring(1))
        : text.contains(word);
  }

  private static String of(Dataset dataset) {
    var text = new StringBuilder("datasetid=" + dataset.id() + "\n");
    append(text, Attributes.of(dataset));
    return SearchFold.of(text.toString());
  }

  /** Tables have the columns of MesoWest, too, which would be found in every dataset. */
  private static String variables(Collection<String> ids) {
    var text = new StringBuilder();
    TableColumns.of(ids.stream().map(SearchText::column).toList()).stream()
        .filter(column -> isOf(column, ids))
        .forEach(column -> {
          text.append("variablename=").append(column.name()).append('\n');
          append(text, Attributes.of(column, Dataset.ANY));
        });
    return SearchFold.of(text.toString());
  }

  private static boolean isOf(TableColumn column, Collection<String> ids) {
    Column quantity = column.quantity();
    return quantity == null || Places.has(column) || ids.contains(quantity.variable());
  }

  private static Column column(String id) {
    return VariableDictionary.variable(id)
        .map(known -> new Column(id, "", 0, 0, known.unit(), known.kind()))
        .orElseGet(() -> new Column(id, "", 0, 0, "", ValueKind.DECIMAL));
  }

  private static void append(StringBuilder text, Map<String, Object> attributes) {
    attributes.forEach((name, value) -> {
      if (value instanceof String said) {
        text.append(name).append('=').append(said).append('\n');
      }
    });
  }
}
