package org.mesohub.format.binary.parquet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.SchemaElement;
import org.mesohub.format.FormatException;
import org.mesohub.format.binary.container.ArchiveMembers;
import org.mesohub.format.read.AdjustedMark;

/** The columns of a Parquet file that can be read, with the units that its footer states. */
final class Schema {
  /** Prefix of the keys that name a column's unit. */
  private static final String UNITS = "units:";

  /** What pandas calls an index without a name. */
  private static final String INDEX = "__index_level_0__";

  private static final int SKIPPED_SHOWN_MAX = 20;

  private final List<ParquetField> fields = new ArrayList<>();
  private final List<String> skipped = new ArrayList<>();

  Schema(FileMetaData footer) {
    Map<String, String> metadata = new HashMap<>();
    if (footer.isSetKey_value_metadata()) {
      footer.getKey_value_metadata().forEach(pair -> metadata.put(pair.getKey(), pair.getValue()));
    }
    AdjustedMark.check(metadata);
    boolean hasTime =
        footer.getSchema().stream().anyMatch(e -> e.getName().equalsIgnoreCase("time"));
    Iterator<SchemaElement> elements = footer.getSchema().iterator();
    int leaf = 0;
    for (int left = elements.next().getNum_children(); left > 0; left--) {
      SchemaElement element = elements.next();
      String name = element.getName();
      boolean flat =
          element.getNum_children() == 0
              && element.getRepetition_type() != FieldRepetitionType.REPEATED;
      ParquetField.Kind kind = flat ? ParquetField.Kind.of(element) : null;
      if (kind == null) {
        if (skipped.size() < SKIPPED_SHOWN_MAX) {
          skipped.add(ArchiveMembers.label(name));
        }
      } else if (!name.equals(INDEX) || kind != ParquetField.Kind.INTEGER) {
        String units = metadata.get(UNITS + name);
        boolean isTime = name.equals(INDEX) && kind.isTime() && !hasTime;
        fields.add(
            new ParquetField(
                isTime ? "time" : name, units == null ? "" : units, leaf, element, kind));
      }
      leaf += leaves(element, elements);
    }
    if (fields.isEmpty()) {
      throw new FormatException("the Parquet file has no flat columns; flatten its table first");
    }
  }

  /** Consumes the descendants of an element and counts its leaves. */
  private static int leaves(SchemaElement element, Iterator<SchemaElement> elements) {
    int leaves = element.getNum_children() == 0 ? 1 : 0;
    for (long open = element.getNum_children(); open > 0; open--) {
      int children = elements.next().getNum_children();
      open += children;
      leaves += children == 0 ? 1 : 0;
    }
    return leaves;
  }

  List<ParquetField> fields() {
    return fields;
  }

  /** Names of the first columns that cannot be read. */
  List<String> skipped() {
    return skipped;
  }
}
