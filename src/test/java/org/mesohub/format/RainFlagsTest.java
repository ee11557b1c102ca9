package org.mesohub.format;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.observation.PlainNames;

/** Only MADIS, and exports that may hold its rows, store a bare letter as the flag of an amount. */
class RainFlagsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          station,time,rain_mm,rain_mm_flag;A,TIME,2.0,G | passed:G
          station,time,rain_mm,rain_mm_flag;A,TIME,2.0,X | passed:X
          station,time,rain_mm,rain_mm_flag;A,TIME,2.0,E | E
          network,station,time,rain_mm,rain_qc;n,A,TIME,2.0,V | passed:V
          network,station,time,precipitation_mm,precipitation_qc;n,A,TIME,2.0,V | passed:V
          {"station":"A","time":"TIME","rain_mm":2.0,"rain_mm_flag":"G"} | passed:G
          network,station,time,AMOUNT[mm],AMOUNT_qc[]!text;n,A,TIME,2.0,V | V
          network,station,time,precipitation (mm),precipitation flags;n,A,TIME,2.0,V | V
          station,time,AMOUNT (mm),AMOUNT_qc;A,TIME,2.0,V | V
          """)
  void aLetterOfAnotherSourceIsStoredWithItsVerdict(String lines, String stored) {
    String file =
        lines
            .replace(";", "\n")
            .replace("TIME", "2024-05-01T10:00:00Z")
            .replace("AMOUNT", PlainNames.PRECIPITATION);
    assertThat(Collected.of(file + "\n").rows())
        .singleElement()
        .asString()
        .contains("amount_qc[]!text=" + stored);
    assertThat(Collected.of(file + "\n").warnings.toString().contains("totals leave them out"))
        .isEqualTo(stored.equals("V"));
  }
}
