package org.mesohub.format.binary.parquet;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.apache.parquet.column.ColumnReader;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.RowGroup;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.binary.container.BinaryTable;
import org.mesohub.format.binary.container.Decoding;
import org.mesohub.format.binary.container.InputSpool;
import org.mesohub.format.binary.container.Layer;
import org.mesohub.format.binary.container.SpoolingReader;
import org.mesohub.observation.notice.PutCode;

/**
 * Reads a flat Parquet table as CSV, holding one page and the dictionary of each column. It is
 * spooled, because its schema is at its end.
 */
public final class ParquetReader extends SpoolingReader {
  static final Decoding DECODING = new Decoding("the Parquet file");

  private static final int MAGIC = 0x31524150;
  private static final int ENCRYPTED_MAGIC = 0x45524150;

  /** The length of the footer and the signature. */
  private static final int TAIL_BYTES = 8;

  /** Heap for each byte of the footer. */
  private static final int FOOTER_EXPANSION = 16;

  public ParquetReader(Layer layer) {
    super(layer, "parquet");
  }

  @Override
  protected void read(InputSpool input) {
    FileMetaData footer = footer(input);
    var schema = DECODING.call(() -> new Schema(footer));
    if (!schema.skipped().isEmpty()) {
      layer
          .sink()
          .warn("skipped nested or binary Parquet columns: " + String.join(", ", schema.skipped()));
    }
    var table = new BinaryTable(layer, "Parquet", options(schema), layer.sink());
    schema
        .fields()
        .forEach(field -> table.row.text(BinaryTable.heading(field.name(), field.units())));
    table.endRow();
    long footerBytes = layer.reserved();
    long rows = 0;
    for (RowGroup group : footer.getRow_groups()) {
      if (group.getNum_rows() > 0) {
        read(group, schema, new PageMemory(layer, footerBytes), input, table);
        rows += group.getNum_rows();
      }
    }
    if (rows != footer.getNum_rows()) {
      throw DECODING.damaged("it has %d of %d rows".formatted(rows, footer.getNum_rows()));
    }
    table.finish();
  }

  /** Earlier releases demanded a zone for INT96, so one that is given is not an error. */
  private ReaderOptions options(Schema schema) {
    ReaderOptions options = layer.options();
    ZoneId zone = options.hints().zone();
    List<ParquetField> times = schema.fields().stream().filter(ParquetField::isTime).toList();
    if (zone == null
        || zone.normalized().equals(ZoneOffset.UTC)
        || times.isEmpty()
        || !times.stream().allMatch(ParquetField::isInt96)) {
      return options;
    }
    layer.sink().warn(PutCode.ZONE_NOT_APPLIED.of(zone));
    return options.withHints(options.hints().withZone(ZoneOffset.UTC));
  }

  private FileMetaData footer(InputSpool input) {
    long end = input.length() - TAIL_BYTES;
    ByteBuffer tail =
        DECODING.call(() -> input.read(end, TAIL_BYTES)).order(ByteOrder.LITTLE_ENDIAN);
    int length = tail.getInt();
    int magic = tail.getInt();
    if (magic == ENCRYPTED_MAGIC) {
      throw encrypted();
    }
    if (magic != MAGIC || length <= 0 || length > end) {
      throw DECODING.damaged("its footer is missing");
    }
    layer.reserve(
        (long) FOOTER_EXPANSION * length,
        "the footer of the Parquet file",
        "write it with fewer row groups");
    FileMetaData footer =
        DECODING.call(() -> Thrift.read(new FileMetaData(), input.stream(end - length), length));
    if (footer.isSetEncryption_algorithm()) {
      throw encrypted();
    }
    return footer;
  }

  private static FormatException encrypted() {
    return new FormatException("input is encrypted Parquet; save it without encryption");
  }

  private void read(
      RowGroup group, Schema schema, PageMemory memory, InputSpool input, BinaryTable table) {
    List<ParquetField> fields = schema.fields();
    List<ColumnReader> columns = new ArrayList<>();
    for (ParquetField field : fields) {
      ColumnChunk chunk = DECODING.call(() -> group.getColumns().get(field.index()));
      if (!chunk.isSetMeta_data() || chunk.getMeta_data().getNum_values() != group.getNum_rows()) {
        throw DECODING.damaged("column " + field.name() + " lacks values");
      }
      if (chunk.isSetFile_path() && !chunk.getFile_path().isEmpty()) {
        throw new FormatException(
            "the Parquet file only refers to other files; put those files instead");
      }
      columns.add(new PageSource(input, chunk.getMeta_data(), field, memory).open());
    }
    for (long row = 0; row < group.getNum_rows(); row++) {
      for (int i = 0; i < columns.size(); i++) {
        fields.get(i).write(PageSource.next(columns.get(i), fields.get(i)), table.row);
      }
      table.endRow();
    }
  }
}
