package org.mesohub.storage.scan.series;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ValueKind;
import org.mesohub.storage.scan.AnswerSources.Source;
import org.mesohub.storage.scan.RowSources;
import org.mesohub.storage.scan.tile.Tile;
import org.mesohub.storage.scan.tile.TileBlock;
import org.mesohub.storage.scan.tile.TileIndex;
import org.mesohub.storage.scan.tile.TileLayout;

/** One file that is being built: turns cells into numbers and holds their dictionaries. */
final class FileBuilder {
  /** Every scan of a file holds its dictionaries, so free text is left to the chunks. */
  private static final int DICTIONARY_BYTES_MAX = 4 << 20;

  private static final Source NO_SOURCE = new Source("", "", "");

  /** Null for the key file. */
  final @Nullable Column column;

  /** The file whose blocks may be copied. */
  final TileIndex earlier;

  private final CodeTable<Source> sources;
  private final CodeTable<String> texts;

  FileBuilder(@Nullable Column column, TileIndex earlier) {
    this.column = column;
    this.earlier = earlier;
    this.texts = new CodeTable<>(earlier.texts(), "", String::length);
    this.sources =
        new CodeTable<>(
            earlier.sources(),
            NO_SOURCE,
            one -> one.cluster().length() + one.source().length() + one.licence().length());
  }

  @Nullable ValueKind kind() {
    return column == null ? null : column.kind();
  }

  boolean isTooLarge() {
    return dictionaryBytes() > DICTIONARY_BYTES_MAX;
  }

  long dictionaryBytes() {
    return sources.heapBytes() + texts.heapBytes();
  }

  /**
   * Per row, the code of its source. A cell comes from one version, so it has one source.
   *
   * @param ofRows null for the key file; else equal sources become {@link TileBlock#ROW_SOURCE}
   */
  int[] sources(RowSources own, @Nullable RowSources ofRows, int rows) {
    var codes = new int[rows];
    for (int from = 0, to; from < rows; from = to) {
      to = runEnd(own, ofRows == null ? own : ofRows, from, rows);
      boolean inherited = ofRows != null && own.of(from).equals(ofRows.of(from));
      Arrays.fill(
          codes, from, to, inherited ? TileBlock.ROW_SOURCE : sources.code(own.of(from).get(0)));
    }
    return codes;
  }

  static boolean areEqual(RowSources one, RowSources other, int rows) {
    for (int from = 0; from < rows; from = runEnd(one, other, from, rows)) {
      if (!one.of(from).equals(other.of(from))) {
        return false;
      }
    }
    return true;
  }

  private static int runEnd(RowSources one, RowSources other, int from, int rows) {
    int to = one.index() == null && other.index() == null ? rows : from + 1;
    while (to < rows
        && one.indexOf(to) == one.indexOf(from)
        && other.indexOf(to) == other.indexOf(from)) {
      to++;
    }
    return to;
  }

  long[] numbers(ColumnVector cells, int rows) {
    if (cells instanceof ColumnVector.Decimals decimals) {
      return decimals.unscaled();
    }
    var numbers = new long[rows];
    if (cells instanceof ColumnVector.Floats floats) {
      Arrays.setAll(numbers, row -> Float.floatToRawIntBits(floats.values()[row]));
    } else if (cells instanceof ColumnVector.Texts coded) {
      var codes = new int[coded.dictionary().length];
      Arrays.fill(codes, -1);
      for (int row = 0; row < rows; row++) {
        if (coded.isPresent(row)) {
          int local = coded.codes()[row];
          codes[local] = codes[local] < 0 ? texts.code(coded.dictionary()[local]) : codes[local];
          numbers[row] = codes[local];
        }
      }
    }
    return numbers;
  }

  /**
   * @param copied the blocks of the layout that come from the earlier file
   */
  void write(
      String file,
      TileLayout layout,
      List<Tile> parts,
      List<TileLayout.Block> copied,
      OutputStream out)
      throws IOException {
    if (!earlier.sources().isEmpty() || !earlier.texts().isEmpty()) {
      keepCodes(parts, copied);
    }
    layout.write(file, column == null, parts, sources.toList(), texts.toList(), out);
  }

  private void keepCodes(List<Tile> parts, List<TileLayout.Block> copied) {
    var sourceCodes = new BitSet();
    var textCodes = new BitSet();
    for (TileLayout.Block block : copied) {
      TileBlock cells = parts.get(block.part()).decode(block.number());
      for (int span = 0, row = 0; cells != null && span < cells.spans(); span++) {
        if (cells.spanSource(span) != TileBlock.ROW_SOURCE) {
          sourceCodes.set(cells.spanSource(span));
        }
        boolean hasTexts = kind() == ValueKind.TEXT && cells.spanHasValues(span);
        for (; hasTexts && row < cells.spanEnd(span); row++) {
          textCodes.set((int) cells.scaled()[row]);
        }
        row = cells.spanEnd(span);
      }
    }
    sources.keep(sourceCodes);
    texts.keep(textCodes);
  }
}
