package org.mesohub.format.binary.workbook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.format.binary.workbook.XlsFile.BIFF5;
import static org.mesohub.format.binary.workbook.XlsFile.BIFF8;
import static org.mesohub.format.binary.workbook.XlsFile.DATE;
import static org.mesohub.format.binary.workbook.XlsFile.DATE_TIME;
import static org.mesohub.format.binary.workbook.XlsFile.EOF;
import static org.mesohub.format.binary.workbook.XlsFile.PERCENT;
import static org.mesohub.format.binary.workbook.XlsFile.TIME;
import static org.mesohub.format.binary.workbook.XlsFile.bof;
import static org.mesohub.format.binary.workbook.XlsFile.bytes;
import static org.mesohub.format.binary.workbook.XlsFile.compound;
import static org.mesohub.format.binary.workbook.XlsFile.formula;
import static org.mesohub.format.binary.workbook.XlsFile.number;
import static org.mesohub.format.binary.workbook.XlsFile.record;
import static org.mesohub.format.binary.workbook.XlsFile.row;
import static org.mesohub.format.binary.workbook.XlsFile.sheet;
import static org.mesohub.format.binary.workbook.XlsFile.stream;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.mesohub.format.Collected;
import org.mesohub.format.FormatException;
import org.mesohub.format.binary.container.Archives;
import org.mesohub.format.binary.container.Converted;
import org.mesohub.format.binary.container.Layer;
import org.mesohub.format.binary.workbook.XlsFile.Sheet;

class XlsTest {
  private static final byte[] NONE = {};
  private static final List<String> FIRST = Collected.of(Archives.table("A")).rows();

  /** Three texts: with runs and hints, continued in another width, and at a record's end. */
  static final byte[] STRINGS =
      bytes(
          record(0xFC, 3L, 3L, 1, '\14', 1, 2L, 'a', 0L, 0, 3, '\0', 'b'),
          record(0x3C, "°я", 1, '\0'),
          record(0x3C, '\0', 'c'));

  /** A row with each kind of cell. */
  static final byte[] CELLS =
      bytes(
          record(0x27E, 0, 0, 0, -1234L << 2 | 3),
          record(0xBD, 0, 1, 0, 0x3FF80000L, PERCENT, 55L << 2 | 3, 2),
          record(0xFD, 0, 3, 0, 0L),
          record(0xFD, 0, 4, 0, 1L),
          record(0xFD, 0, 5, 0, 2L),
          record(0x205, 0, 6, 0, '\1', '\0'),
          record(0x205, 0, 7, 0, '\7', '\1'),
          formula(8, DATE_TIME, 45_413.5, 0),
          formula(9, 0, 0L, 0, -1, 0),
          record(0x4BC),
          record(0x207, 2, "NW"),
          formula(10, 0, 1, 0L, -1, 0),
          formula(11, 0, 2, 7L, -1, 0),
          formula(12, 0, 3, 0L, -1, 0),
          formula(13, 0, 0.0, 2));

  private static Converted convert(byte[] globals, Object... records) {
    return Converted.of(XlsFile.of(globals, new Sheet("S", bytes(records))), XlsReader::new);
  }

  private static void refused(byte[] file, String part) {
    assertThatThrownBy(() -> Collected.of(file))
        .isInstanceOf(FormatException.class)
        .hasMessageContaining(part);
  }

  @Test
  void each_kind_of_cell_is_decoded() {
    assertThat(convert(STRINGS, CELLS).csv())
        .isEqualTo("-12.34,1.5,55,a,b°я,c,TRUE,#N/A,2024-05-01 12:00:00,NW,FALSE,#N/A,,0\n");
  }

  @Test
  void dates_follow_the_date_system_and_may_end_at_24() {
    byte[] cells = bytes(number(0, 0, DATE, 43_951), number(0, 1, TIME, 1));
    assertThat(convert(record(0x22, 1), cells).csv()).isEqualTo("2024-05-01,24:00:00\n");
    assertThat(convert(record(0x22, 0), cells).csv()).isEqualTo("2020-04-30,24:00:00\n");
  }

  @Test
  void formulas_that_were_never_calculated_are_reported() {
    for (byte[] formula : List.of(formula(0, 0, 0.0, 3), formula(0, 0, 3, 0L, -1, 0))) {
      Converted converted = convert(NONE, formula, number(0, 1, 0, 1));
      assertThat(converted.csv()).isEqualTo(",1\n");
      assertThat(converted.sink().warnings).singleElement().asString().contains("never calculated");
    }
    assertThat(convert(NONE, formula(0, 0, 0.0, 0)).csv()).isEqualTo("0\n");
  }

  @Test
  void cells_are_sorted_and_those_of_a_chart_are_skipped() {
    byte[] chart = bytes(bof(BIFF8, 0x20), number(0, 0, 0, 9), EOF);
    assertThat(convert(NONE, number(2, 1, 0, 4), row(0, 1.0, 2.0), chart, number(2, 0, 0, 3)).csv())
        .isEqualTo("1,2\n\n3,4\n");
  }

  @Test
  void merged_keys_are_repeated() {
    assertThat(
            convert(
                    NONE,
                    row(0, "date", "hour"),
                    row(1, "2024-05-01", 1.0),
                    number(2, 1, 0, 2),
                    record(0xE5, 1, 1, 2, 0, 0))
                .csv())
        .isEqualTo("date,hour\n2024-05-01,1\n2024-05-01,2\n");
  }

  @Test
  void hidden_sheets_are_skipped() {
    Collected read = Collected.of(XlsFile.of(NONE, sheet("_Raw", "B"), sheet("Data", "A")));
    assertThat(read.rows()).isEqualTo(FIRST);
    assertThat(read.warnings).singleElement().asString().contains("hidden sheet '_Raw'");
  }

  @Test
  void excel_95_has_texts_in_its_code_page() {
    byte[] text = "Ветер".getBytes(Charset.forName("windows-1251"));
    var sheet = new Sheet("S", record(0x204, 0, 0, 0, text.length, text));
    byte[] file = compound("Book", stream(BIFF5, record(0x42, 1251), sheet));
    assertThat(Converted.of(file, XlsReader::new).csv()).isEqualTo("Ветер\n");
  }

  @Test
  void streams_are_read_at_any_size_and_without_a_container() {
    byte[] stream = stream(BIFF8, NONE, sheet("S", "A"));
    for (int padding : List.of(0, 5_000, 16 << 20)) {
      byte[] file = compound("WORKBOOK", bytes(stream, new byte[padding]));
      assertThat(Collected.of(file).rows()).isEqualTo(FIRST);
    }
    assertThat(Collected.of(stream).rows()).isEqualTo(FIRST);
    assertThat(Collected.of(bytes(bof(BIFF8, 0x10), sheet("", "A").records(), EOF)).rows())
        .isEqualTo(FIRST);
  }

  @Test
  void texts_may_lack_flags_or_repeat_them_in_a_continuation() {
    byte[] strings = bytes(record(0xFC, 2L, 2L, 2, '\10', 1, 'a'), record(0x3C, '\10', 'b', 0L, 0));
    assertThat(convert(strings, record(0xFD, 0, 0, 0, 1L), record(0xFD, 0, 1, 0, 0L)).csv())
        .isEqualTo(",ab\n");
  }

  @Test
  void the_directory_is_held_in_reserved_memory() {
    var file =
        ByteBuffer.wrap(
                compound(
                    "Workbook", bytes(stream(BIFF8, NONE, sheet("S", "A")), new byte[1 << 20])))
            .order(ByteOrder.LITTLE_ENDIAN);
    // The directory goes on in the sectors of the content.
    file.putInt(512 + 4 * file.getInt(48), file.capacity() / 512 - 2);
    List<Layer> layers = new ArrayList<>();
    Converted.of(
        file.array(),
        layer -> {
          layers.add(layer);
          return new XlsReader(layer);
        });
    assertThat(layers.getFirst().reserved()).isGreaterThan(8 << 20);
  }

  @Test
  void loops_in_the_directory_are_refused() {
    var file = ByteBuffer.wrap(XlsFile.oneObservation("A")).order(ByteOrder.LITTLE_ENDIAN);
    int directory = file.getInt(48);
    ByteBuffer ownSibling = ByteBuffer.wrap(file.array().clone()).order(file.order());
    refused(ownSibling.putInt((directory + 1) * 512 + 196, 1).array(), "directory is invalid");
    refused(file.putInt(512 + 4 * directory, directory).array(), "directory is invalid");
  }

  @Test
  void encrypted_and_other_office_files_are_named() {
    refused(XlsFile.of(record(0x2F, 1), sheet("S", "A")), "password-protected");
    refused(compound("EncryptedPackage", EOF), "password-protected");
    refused(compound("WordDocument", EOF), "no workbook");
  }

  @Test
  void truncation_fails_and_damage_gives_rows_or_a_format_exception() {
    byte[] stream = stream(BIFF8, STRINGS, sheet("S", "A"), new Sheet("T", CELLS));
    for (byte[] file : List.of(stream, compound("Workbook", stream))) {
      for (int length = file.length - 1; length > 4; length -= 23) {
        refused(Arrays.copyOf(file, length), "damaged or truncated");
      }
      for (long seed = 1; seed <= 300; seed++) {
        var random = new Random(seed);
        byte[] damaged = file.clone();
        damaged[random.nextInt(file.length)] = (byte) random.nextInt(256);
        try {
          Converted.of(damaged, XlsReader::new);
        } catch (FormatException e) {
          assertThat(e.getMessage()).isNotBlank();
        } catch (RuntimeException e) {
          throw new AssertionError("seed " + seed, e);
        }
      }
    }
  }
}
