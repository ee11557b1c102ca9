package org.mesohub.format.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Users' own profiles, and the same rules in a mapping. */
class ProfilesTest {
  private static final String FARM =
      """
      about : The farm's logger
      match : FARMLOG
      title : FARMLOG {station}
      zone : +01:00
      time = Start
      stamp : start
      interval : 10m
      lwe_thickness_of_precipitation_amount[mm]/* = R
      scale R : 0.2
      trace R : -1
      """;

  private static final String LOG = "FARMLOG east\nStart,R,X\n2024-05-01 12:00,3,1\n";
  private static final String RAIN = "lwe_thickness_of_precipitation_amount[mm]/600s";

  private final Profiles own = Profiles.SHIPPED.with("farm.map", FARM);

  @Test
  void anOwnProfileRecognizesItsFilesAndNamesWhatItLeavesOut() {
    var put = new Put().profiles(own);

    assertThat(put.read(LOG))
        .containsExactly(Map.of("key", "east 2024-05-01T11:10:00Z", RAIN, "0.6"));
    assertThat(put.format).isEqualTo("farm");
    assertThat(put.sink.notes).contains("not stored: X");
    assertThat(own.ownDescriptions()).isEqualTo(Map.of("farm", "The farm's logger"));
  }

  @Test
  void aMappingHasTheSameRulesAndWinsOverProfiles() {
    var put = new Put().profiles(own).mapping(FARM.replace("10m", "600s").replace("0.2", "0.5"));

    assertThat(put.read(LOG + "2024-05-01 12:10,-1,1\n"))
        .extracting(row -> row.get(RAIN))
        .containsExactly("1.5", "0.0001");
    assertThat(put.format).isEqualTo("mapped");
  }

  @Test
  void aNamedProfileNeedsNoMatch() {
    assertThat(
            new Put()
                .profiles(own)
                .format("farm")
                .station("A")
                .read("Start,R\n2024-05-01 12:00,1\n"))
        .hasSize(1);
    assertThatThrownBy(() -> new Put().format("dwd").read(LOG)).hasMessageContaining("variants");
  }

  @Test
  void invalidProfilesNameTheirFault() {
    assertThatThrownBy(() -> own.with("metar.map", FARM)).hasMessageContaining("'metar'");
    assertThatThrownBy(() -> own.with("b.map", "zone : UTC\n[b]\n" + FARM + "[c]\nmatch : ("))
        .hasMessageStartingWith("line 14 ");
    assertThatThrownBy(() -> own.with("b.map", "zone : UTC")).hasMessageContaining("no columns");
  }

  @Test
  void titleLinesOfAnotherWidthAreNoRows() {
    var put = new Put().station("A").zone("UTC");

    assertThat(
            put.mapping("header : none\ntime = $1\nTMPF = $2")
                .read("DESIGN,1,1,1,1\n2024-05-01 12:00,50\n"))
        .hasSize(1);
    assertThat(put.sink.rejects).isEmpty();
  }

  @Test
  void aMappingMayDeclareShiftJis() {
    byte[] file = "年月日,平均気温(℃)\n2023/7/13,25.1\n".getBytes(Charset.forName("Shift_JIS"));

    assertThat(
            new Put()
                .station("A")
                .mapping(
                    "encoding : Shift_JIS\ntime = 年月日\ninterval : day\nair_temperature[Cel] = 平均気温(℃)")
                .read(file))
        .containsExactly(
            Map.of("key", "A 2023-07-13T23:59:00Z", "air_temperature[Cel]/86400s", "25.1"));
  }
}
