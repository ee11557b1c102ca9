package org.mesohub.format.source.metar;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.mesohub.format.Collected;
import org.mesohub.format.SourceHints;
import org.mesohub.format.source.synop.Quantity;

public class SynopBulletinTest {
  public static final String BULLETINS =
      """
      ZCZC 001
      SMXX01 ABCD 151200 CCA
      AAXX 15121
      11001 41/// ///// 10058=
      nnnn
      SMXX01 ABCD 151200
      AAXX 15121
      11001 41/// ///// 10057 20036=
      11002 NIL=
      15121 01560 62204 10081 20044 39512 42701 52011 60031 76162 222// 00047
      333 10125 4/006 55302 0//// 20515 69947 85625 90710 91113 555 10000=
      AAXX 15094
      11003 41/// ///10=
      """;

  private static Collected read(String name, String text) {
    return MetarReaderTest.read(SourceHints.NONE.withName(name), text);
  }

  @Test
  void a_bulletin_is_dated_by_its_wmo_file_name_and_corrections_win() {
    Collected read = read("A_SMXX01ABCD151200_C_EDZW_20240115120502_20120315.txt", BULLETINS);
    assertThat(read.rows())
        .satisfiesExactly(
            row ->
                assertThat(row)
                    .startsWith("default/11001 2024-01-15T12:00:00Z air_temperature[Cel]=5.8 ")
                    .endsWith("=CCA AAXX 15121 11001 41/// ///// 10058"),
            row -> assertThat(row).startsWith("default/15121 2024-01-15T12:00:00Z "),
            row -> assertThat(row).startsWith("default/11003 2024-01-15T09:").contains("SKNT=10"));
    assertThat(read.rejects).isEmpty();
    assertThat(read.rejectedCells).isEmpty();
  }

  @Test
  void a_stored_correction_outranks_an_original_that_is_put_later() {
    String original = "AAXX 15121 11001 41/// ///// 10057 20036";
    String corrected = "CCA AAXX 15121 11001 41/// ///// 10057";
    assertThat(ReportPrecedence.INSTANCE.replaces(corrected, original)).isTrue();
    assertThat(ReportPrecedence.INSTANCE.replaces(original, corrected)).isFalse();
    assertThat(ReportPrecedence.INSTANCE.columnsOf(original)).contains(Quantity.DEW_POINT.column());
  }

  @Test
  void ogimet_downloads_are_dated_by_their_time_stamps() {
    String report = "AAXX 31181 11001 41/// /////\n 10057==\n";
    for (String before :
        new String[] {
          "#  SYNOPS from 11001\n202212311800 ",
          "11001,2022,12,31,18,00,",
          "WMO_ID,ANO,MES,DIA,HORA,MINUTO,PARTE\n11001,2022,12,31,18,00,"
        }) {
      Collected read = Collected.of(before + report);
      assertThat(read.rows())
          .singleElement()
          .asString()
          .startsWith("default/11001 2022-12-31T18:00:00Z air_temperature[Cel]=5.7");
      assertThat(read.rejects).isEmpty();
    }
  }

  @Test
  void reports_without_equals_signs_end_where_the_next_begins() {
    String groups = " 41560 62204 10081 20044 39512\n333 10100\n";
    Collected read = read("202401.txt", "AAXX 15121\n60351" + groups + "60355" + groups);
    assertThat(read.rows()).hasSize(2).noneMatch(row -> row.contains("precipitation"));
    assertThat(read.rejectedCells).isEmpty();
  }

  @Test
  void a_report_without_section_0_does_not_take_that_of_an_earlier_bulletin() {
    Collected read = read("202401.txt", BULLETINS + "SMXX02 ABCD 151800\n11009 41/// ///// 10057=");
    assertThat(read.reasons()).singleElement().asString().contains("must begin with AAXX");
  }
}
