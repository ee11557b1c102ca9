package org.mesohub.format.detect;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.format.BadInputTest.gzip;
import static org.mesohub.format.binary.container.Archives.files;
import static org.mesohub.format.binary.container.Archives.zip;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.mesohub.format.Collected;
import org.mesohub.format.FormatException;

class UnsupportedFormatsTest {
  private static void named(String head, String... parts) {
    named(head.getBytes(ISO_8859_1), parts);
  }

  private static void named(byte[] input, String... parts) {
    for (byte[] bytes : List.of(input, gzip(input))) {
      assertThatThrownBy(() -> Collected.of(bytes))
          .isInstanceOf(FormatException.class)
          .hasMessageContainingAll(parts);
    }
  }

  @Test
  void wmo_codes_are_named_with_and_without_a_bulletin_heading() {
    for (String heading :
        List.of(
            "",
            "ISMD01 OKPR 211200\r\r\n",
            "\1\r\r\n052\r\r\nISMD01 OKPR 211200 CCA\r\r\n",
            "0000071300\1\r\r\n00052\r\r\nISMD01 OKPR 211200\r\r\n",
            "****0000000713****\nISMD01 OKPR 211200\r\r\n")) {
      named(heading + "BUFR\0\2\n\4rest", "no BUFR message of the input can be read", "damaged");
      named(heading + "GRIB\0\0\0\2rest", "input is GRIB");
    }
  }

  @Test
  void other_formats_are_named_with_the_next_step() {
    for (String type : List.of("TOB1", "TOB2", "TOB3")) {
      named("\"" + type + "\",\"Roof\",\"CR1000\"\r\n", type, "CardConvert");
    }
    named("ARROW1\0\0", "Arrow", "Parquet or CSV");
    named("\377\377\377\377\170\1\0\0\20\0", "Arrow");
    named("%PDF-1.7\n", "PDF");
    named("\211PNG\r\n\32\n", "PNG image");
    named("\377\330\377\340", "JPEG image");
    named("GIF89a", "GIF image");
    named("II*\0", "TIFF image");
    named("\11\0\4\0\2\0\20\0", "Excel 2, 3 or 4", "save it as .xlsx");
    named("<html>\n<body><TABLE border=1><tr><td>1", "HTML", ".xls;", "save it as .xlsx");
    named("<?xml?>\n<Workbook xmlns='urn:schemas-microsoft-com:office:spreadsheet'>", ".xls;");
    named("7z\274\257\47\34", "7z", "unpack");
    named("Rar!\32\7\1\0", "RAR", "unpack");
    named(zip(files("mimetype", "x", "content.xml", "<x/>")), ".ods", "save it as .xlsx");
    named(zip(files("[Content_Types].xml", "<x/>", "xl/workbook.bin", "x")), ".xlsb");
    named(zip(files("[Content_Types].xml", "<x/>", "word/document.xml", "<x/>")), "Word");
  }

  @Test
  void stations_that_are_named_like_a_signature_are_read() {
    String rest =
        ",2018-03-16 22:10:00,8.0,40.77,-111.95,1288.0,35.6,7.0,180.0,,,29.97,,,1.0,0.01\n";
    for (String station : List.of("BUFR", "GRIB1", "PAR1", "BZh9", "CDF", "ARROW1", "PK00", "BM")) {
      assertThat(Collected.of((station + rest).repeat(10)).rowCount()).as(station).isEqualTo(10);
    }
  }
}
