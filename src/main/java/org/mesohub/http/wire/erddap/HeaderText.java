package org.mesohub.http.wire.erddap;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.FormulaGuard;
import org.mesohub.format.JsonText;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.observation.Timestamps;

/** What OPeNDAP clients and other ERDDAPs read before they ask for data. */
public final class HeaderText {
  private static final String GLOBAL = "*GLOBAL*";
  private static final String CONVENTIONS = "Conventions";

  private HeaderText() {}

  /** The media type of a file type without rows. */
  public static String mediaType(FileType format) {
    return (format == FileType.nccsvMetadata ? "text/csv" : "text/plain") + ";charset=UTF-8";
  }

  /**
   * A file of a type without rows.
   *
   * @param all columns of the dataset
   */
  public static ByteBuilder of(FileType format, TableRequest request, List<TableColumn> all) {
    return switch (format) {
      case das -> das(request.dataset(), all);
      case dds -> dds(request.written());
      default -> nccsvMetadata(request.dataset(), all);
    };
  }

  /** The structure: {@code .dds}. */
  public static ByteBuilder dds(List<TableColumn> columns) {
    var out = new ByteBuilder(1_024);
    out.append("Dataset {\n  Sequence {\n");
    for (TableColumn column : columns) {
      out.append(
          "    %s %s;\n"
              .formatted(
                  column.type() == TableColumn.Type.TEXT ? "String" : "Float64", column.name()));
    }
    out.append("  } s;\n} s;\n");
    return out;
  }

  /** The attributes: {@code .das}. */
  public static ByteBuilder das(Dataset dataset, List<TableColumn> columns) {
    var out = new ByteBuilder(8_192);
    out.append("Attributes {\n s {\n");
    for (TableColumn column : columns) {
      out.append("  " + column.name() + " {\n");
      Attributes.of(column, dataset).forEach((name, value) -> das(out, name, value));
      out.append("  }\n");
    }
    out.append(" }\n  NC_GLOBAL {\n");
    Attributes.of(dataset).forEach((name, value) -> das(out, name, value));
    out.append("  }\n}\n");
    return out;
  }

  private static void das(ByteBuilder out, String name, Object value) {
    boolean numbers = value instanceof double[];
    String text = numbers ? text(value) : JsonText.quote((String) value);
    out.append("    %s %s %s;\n".formatted(numbers ? "Float64" : "String", name, text));
  }

  private static String numbers(double[] values, String separator, String suffix) {
    return Arrays.stream(values)
        .mapToObj(value -> number(value) + suffix)
        .collect(Collectors.joining(separator));
  }

  private static String number(double value) {
    return Double.isNaN(value)
        ? "NaN"
        : new java.math.BigDecimal(value, java.math.MathContext.DECIMAL64)
            .stripTrailingZeros()
            .toPlainString();
  }

  /** The head of an {@code .nccsv} file, up to the line that ends it. */
  static void nccsv(ByteBuilder out, Dataset dataset, List<TableColumn> columns) {
    Map<String, Object> global = Attributes.of(dataset);
    // Readers know the format by its first line.
    nccsv(out, GLOBAL, CONVENTIONS, global.remove(CONVENTIONS) + ", NCCSV-1.2");
    global.forEach((name, value) -> nccsv(out, GLOBAL, name, value));
    for (TableColumn column : columns) {
      boolean isTime = column.type() == TableColumn.Type.TIME;
      nccsv(
          out,
          column.name(),
          "*DATA_TYPE*",
          column.type() == TableColumn.Type.NUMBER ? "double" : "String");
      Attributes.of(column, dataset)
          .forEach((name, value) -> {
            if (isTime && name.equals("units")) {
              nccsv(out, column.name(), name, "yyyy-MM-dd'T'HH:mm:ssZ");
            } else if (isTime && name.equals("actual_range")) {
              String range =
                  Arrays.stream((double[]) value)
                      .mapToObj(seconds -> Timestamps.format(((long) seconds) * 1_000_000))
                      .collect(Collectors.joining("\\n"));
              out.append(column.name() + "," + name + ",\"" + range + "\"\n");
            } else {
              nccsv(out, column.name(), name, value);
            }
          });
    }
    out.append("\n*END_METADATA*\n");
  }

  private static void nccsv(ByteBuilder out, String owner, String name, Object value) {
    String text =
        value instanceof double[] numbers ? numbers(numbers, ",", "d") : nccsvText((String) value);
    out.append(NccsvWriter.escaped(owner, FormulaGuard.ON) + "," + name + "," + text + "\n");
  }

  /** In quotes where it could be taken for something else. */
  private static String nccsvText(String raw) {
    String text = NccsvWriter.escaped(raw, FormulaGuard.ON);
    boolean plain =
        !text.isEmpty()
            && text.equals(text.strip())
            && !text.matches("(?s).*[,\"'\\\\\\n].*|[-+.0-9].*");
    return plain ? text : '"' + text.replace("\"", "\"\"") + '"';
  }

  /** The head of an {@code .nccsv} file alone. */
  public static ByteBuilder nccsvMetadata(Dataset dataset, List<TableColumn> columns) {
    var out = new ByteBuilder(8_192);
    nccsv(out, dataset, columns);
    out.append("*END_DATA*\n");
    return out;
  }

  /** All attributes as texts: those of a column as {@code ATTRIBUTE:COLUMN}. */
  static Map<String, String> texts(Dataset dataset, List<TableColumn> columns) {
    Map<String, String> texts = new LinkedHashMap<>();
    Attributes.of(dataset).forEach((name, value) -> texts.put(name, text(value)));
    for (TableColumn column : columns) {
      Attributes.of(column, dataset)
          .forEach((name, value) -> texts.put(name + ":" + column.name(), text(value)));
    }
    return texts;
  }

  private static String text(Object value) {
    return value instanceof double[] numbers ? numbers(numbers, ", ", "") : (String) value;
  }

  /** Rows for a table of all attributes, as {@code info/ID/index} has them. */
  static List<List<String>> info(Dataset dataset, List<TableColumn> columns) {
    var rows = new java.util.ArrayList<List<String>>();
    info(rows, "NC_GLOBAL", Attributes.of(dataset));
    for (TableColumn column : columns) {
      boolean text = column.type() == TableColumn.Type.TEXT;
      rows.add(List.of("variable", column.name(), "", text ? "String" : "double", ""));
      info(rows, column.name(), Attributes.of(column, dataset));
    }
    return rows;
  }

  private static void info(List<List<String>> rows, String owner, Map<String, Object> attributes) {
    attributes.forEach((name, value) ->
        rows.add(
            List.of(
                "attribute",
                owner,
                name,
                value instanceof double[] ? "double" : "String",
                text(value))));
  }
}
