package org.mesohub.storage.segment;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.mesohub.observation.Column;
import org.mesohub.observation.FieldMeaning;
import org.mesohub.observation.Meanings;
import org.mesohub.storage.segment.codec.ByteReader;
import org.mesohub.storage.segment.codec.ByteWriter;

/**
 * The stored and transmitted form of the meanings of some origins: the distinct meanings, then the
 * index of each origin's. An entry names its column by position, and the entries of columns that
 * the rows lack are left out.
 */
public final class MeaningsCodec {
  private static final int TEXT_BYTES_MAX = 1 << 20;
  private static final int FACTOR_BYTES_MAX = 256;

  /** The first indexes of every table, which are not written. */
  private static final List<Meanings> FIXED =
      List.of(Meanings.NONE, Meanings.LOST, Meanings.DEFINED);

  private MeaningsCodec() {}

  /** Returns no bytes if nothing is known of any origin. */
  public static byte[] encode(List<Meanings> ofOrigins, List<Column> columns) {
    Map<Column, Integer> positions = new HashMap<>();
    columns.forEach(column -> positions.put(column, positions.size()));
    Map<Meanings, Integer> table = new LinkedHashMap<>();
    FIXED.forEach(fixed -> table.put(fixed, table.size()));
    Map<Meanings, Integer> indexOf = new HashMap<>(table);
    var indexes = new ByteWriter(ofOrigins.size());
    boolean isKnown = false;
    for (Meanings whole : ofOrigins) {
      int index =
          indexOf.computeIfAbsent(
              whole, added -> table.computeIfAbsent(within(added, positions), any -> table.size()));
      indexes.varint(index);
      isKnown |= index > 0;
    }
    if (!isKnown) {
      return new byte[0];
    }
    var out = new ByteWriter(256);
    out.varint(table.size() - FIXED.size());
    table.keySet().stream().skip(FIXED.size()).forEach(one -> write(out, one, positions));
    out.raw(indexes.array(), 0, indexes.size());
    return out.toByteArray();
  }

  private static Meanings within(Meanings all, Map<Column, Integer> positions) {
    return Meanings.of(
        all.fields().stream().filter(field -> positions.containsKey(field.column())).toList());
  }

  private static void write(ByteWriter out, Meanings meanings, Map<Column, Integer> positions) {
    out.varint(meanings.fields().size());
    for (FieldMeaning field : meanings.fields()) {
      out.varint(2L * positions.getOrDefault(field.column(), 0) + (field.isCurated() ? 1 : 0));
      out.text(field.heading(), TEXT_BYTES_MAX);
      out.text(field.unitCell(), TEXT_BYTES_MAX);
      out.text(field.factor().toString(), FACTOR_BYTES_MAX);
    }
  }

  /** The meanings of each origin. Throws {@link CorruptChunkException} for malformed bytes. */
  public static List<Meanings> decode(byte[] bytes, int origins, List<Column> columns) {
    var in = new ByteReader(bytes, 0, bytes.length);
    List<Meanings> table = new ArrayList<>(FIXED);
    for (int left = in.varint(0, origins, "a number of meanings"); left > 0; left--) {
      table.add(read(in, columns));
    }
    List<Meanings> ofOrigins = new ArrayList<>(origins);
    while (ofOrigins.size() < origins) {
      ofOrigins.add(table.get(in.varint(0, table.size() - 1, "an index of meanings")));
    }
    in.expectEnd();
    return ofOrigins;
  }

  private static Meanings read(ByteReader in, List<Column> columns) {
    List<FieldMeaning> fields = new ArrayList<>();
    for (int left = in.varint(1, in.remaining(), "a number of headings"); left > 0; left--) {
      int code = in.varint(0, 2 * columns.size() - 1, "the column of a heading");
      String heading = in.text(TEXT_BYTES_MAX);
      String unitCell = in.text(TEXT_BYTES_MAX);
      BigDecimal factor = factor(in.text(FACTOR_BYTES_MAX));
      fields.add(new FieldMeaning(columns.get(code / 2), heading, unitCell, factor, code % 2 == 1));
    }
    return Meanings.of(fields);
  }

  private static BigDecimal factor(String text) {
    try {
      var factor = new BigDecimal(text);
      if (Math.abs((long) factor.scale()) <= FACTOR_BYTES_MAX) {
        return factor;
      }
    } catch (NumberFormatException e) {
      throw ByteReader.corrupt("the factor of a heading is no number");
    }
    throw ByteReader.corrupt("the factor of a heading is out of range");
  }
}
