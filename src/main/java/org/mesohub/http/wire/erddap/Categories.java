package org.mesohub.http.wire.erddap;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.table.TableColumn;

/** Attributes by which datasets can be found, and what datasets have under each. */
public final class Categories {
  private static final List<String> OF_DATASETS =
      List.of("cdm_data_type", "institution", "keywords");

  private static final List<String> OF_COLUMNS =
      List.of("ioos_category", "long_name", "standard_name", "variableName");

  /** All of them. */
  public static final List<String> ALL =
      Stream.of(OF_DATASETS, OF_COLUMNS).flatMap(List::stream).toList();

  private Categories() {}

  /** Whether one says something about columns, not about the whole dataset. */
  public static boolean isOfColumns(String attribute) {
    return OF_COLUMNS.contains(attribute);
  }

  /**
   * What a dataset has under an attribute, each as it stands in a URL: {@code air_temperature}.
   *
   * @param columns of the dataset; not looked at unless the attribute is one of columns
   */
  public static Collection<String> of(
      String attribute, Dataset dataset, List<TableColumn> columns) {
    var values = new TreeSet<String>();
    if (isOfColumns(attribute)) {
      for (TableColumn column : columns) {
        add(
            values,
            attribute.equals("variableName")
                ? column.name()
                : Attributes.of(column, dataset).get(attribute));
      }
    } else if (Attributes.of(dataset).get(attribute) instanceof String text) {
      List<String> parts =
          attribute.equals("keywords") ? Arrays.asList(text.split(",", -1)) : List.of(text);
      parts.forEach(part -> add(values, part.strip()));
    }
    return values;
  }

  private static void add(Collection<String> values, @Nullable Object value) {
    if (value instanceof String text) {
      values.add(safe(text));
    }
  }

  /** A text as it stands in URLs of categories. */
  public static String safe(String text) {
    return text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9.-]+", "_");
  }

  /** The attributes, or what there is under one, with the address of each. */
  public static DatasetList list(
      String heading, Collection<String> names, String base, String type) {
    return new DatasetList(
        List.of(heading, "URL"),
        names.stream().map(name -> List.of(name, base + "/" + name + "/index." + type)).toList());
  }
}
