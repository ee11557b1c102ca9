package org.mesohub.format.detect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.format.Collected;
import org.mesohub.format.FormatReaders;
import org.mesohub.format.Pieces;
import org.mesohub.format.ReadSettings;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.SourceHints;

/** A text gives the same rows in every encoding, and the report names the one that was used. */
class EncodingTest {
  private static final Charset WESTERN = Charset.forName("windows-1252");
  private static final Charset CENTRAL = Charset.forName("windows-1250");

  private static String table(String heading, String station, int rows) {
    var text = new StringBuilder("station;time;" + heading + "\r\n");
    for (int row = 0; row < rows; row++) {
      text.append(
          "%s;%s;%d.5\r\n"
              .formatted(station, Instant.ofEpochSecond(1_700_000_000L + 600L * row), row % 20));
    }
    return text.toString();
  }

  private static Collected read(byte[] file, @Nullable Charset stated, int pieceBytes) {
    var settings = new ReadSettings("", "", "", 0, 0, false, "", false, stated);
    var options = ReaderOptions.DEFAULTS.withHints(SourceHints.NONE.withSettings(settings));
    var sink = new Collected();
    Pieces.of(file, pieceBytes).readBy(FormatReaders.detect(options, sink));
    return sink;
  }

  private static List<String> rows(String text) {
    return Collected.of(text).rows();
  }

  @ParameterizedTest
  @CsvSource({
    "Temp (°C),A",
    "Temp (ºC),A",
    "Außentemperatur (°C),Zürich",
    "Température (°C),Montréal",
    "Lämpötila [°C],Växjö",
    "TEMPERATURA MÁXIMA (°C),SÃO_PAULO",
    "Solar radiation (W/m²),A",
    "temp_c,Tromsø",
    "temp_c,A_Coruña"
  })
  void western_texts_need_no_option(String heading, String station) {
    for (int count : new int[] {1, 3_000}) {
      String text = table(heading, station, count);
      assertThat(rows(text)).hasSize(count).allMatch(row -> row.contains("/" + station + " "));
      for (String name : List.of("windows-1252", "UTF-8", "UTF-16LE", "UTF-16BE")) {
        byte[] file =
            ((name.contains("16") ? "\uFEFF" : "") + text).getBytes(Charset.forName(name));
        Collected all = read(file, null, 1_001);

        assertThat(all.rows()).as(name).isEqualTo(rows(text));
        assertThat(all.notes).anyMatch(note -> note.startsWith("read the text as " + name));
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "GBK,气温(C),北京市海淀区气象观测站",
    "windows-1251,Температура (C),Москва",
    "EUC-KR,기온(C),서울특별시관악구기상관측소",
    "Shift_JIS,気温(℃),東京"
  })
  void other_scripts_are_detected(String encoding, String heading, String station) {
    String text = table(heading, station, 3);

    assertThat(Collected.of(text.getBytes(Charset.forName(encoding))).rows()).isEqualTo(rows(text));
  }

  @ParameterizedTest
  @ValueSource(strings = {"windows-1252", "UTF-8"})
  void the_first_letter_beyond_ascii_may_be_anywhere(String encoding) {
    String row = "Tromsø;2024-05-01T12:00Z;1.5\r\n";
    String start = table("temp_c", "A", 2_000);
    // The letter moves across the end of the first 64 KiB.
    for (int at : new int[] {65_534, 65_535, 65_536, 200_000}) {
      String text = start + "\n".repeat(at - start.length() - row.indexOf('ø')) + row;

      assertThat(read(text.getBytes(Charset.forName(encoding)), null, 4_096).rows().getLast())
          .startsWith("default/Tromsø ");
    }
  }

  @Test
  void a_stated_encoding_yields_only_to_a_byte_order_mark() {
    String text = table("Temp (°C)", "Łódź", 2);

    assertThat(read(text.getBytes(CENTRAL), CENTRAL, 1).rows()).isEqualTo(rows(text));
    assertThat(read(("\uFEFF" + text).getBytes(UTF_8), CENTRAL, 1).rows()).isEqualTo(rows(text));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
  void utf_16_needs_no_mark(String encoding) {
    for (String text : List.of(table("temp_c", "A", 2), table("Temp (°C)", "Łódź", 2_000))) {
      assertThat(read(text.getBytes(Charset.forName(encoding)), null, 3).rows())
          .isEqualTo(rows(text));
    }
  }

  @Test
  void a_station_in_another_encoding_than_its_file_is_rejected() {
    var file = new ByteArrayOutputStream();
    file.writeBytes(table("Temp (°C)", "Zürich", 1).getBytes(UTF_8));
    file.writeBytes("Tromsø;2024-05-01T12:00Z;1.5\r\n".getBytes(WESTERN));
    Collected all = Collected.of(file.toByteArray());

    assertThat(all.rows()).singleElement().asString().contains("Zürich", "air_temperature[Cel]");
    assertThat(all.reasons()).singleElement().asString().contains("is not UTF-8");
  }

  @Test
  void ascii_has_no_encoding_to_report() {
    assertThat(Collected.of(table("temp_c", "A", 1)).notes)
        .noneMatch(note -> note.contains("text as"));
  }
}
