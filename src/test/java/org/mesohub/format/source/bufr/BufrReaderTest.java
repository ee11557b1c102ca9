package org.mesohub.format.source.bufr;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.format.source.bufr.Encoder.temperature;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.mesohub.format.Collected;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReadCost;
import org.mesohub.format.ReaderOptions;

public class BufrReaderTest {
  private static final String KEY = "default/11001 2024-01-15T12:00:00Z ";
  private static final String RAIN = "lwe_thickness_of_precipitation_amount[mm]";

  /** Valid inputs that use every part of the decoder. */
  public static Stream<byte[]> samples() {
    return Stream.of(
        periods().bytes(),
        operators().bytes(),
        compressed().bytes(),
        joined("ISMD01 ABCD 151200 CCA\r\r\n", temperature(-1), "\3", temperature(28_345)));
  }

  private static byte[] joined(Object... parts) {
    var out = new ByteArrayOutputStream();
    for (Object part : parts) {
      out.writeBytes(
          part instanceof byte[] b ? b : ((String) part).getBytes(StandardCharsets.UTF_8));
    }
    return out.toByteArray();
  }

  private static List<String> rows(Encoder message) {
    return Collected.of(message.bytes()).rows();
  }

  private static void refused(Encoder message, String reason) {
    assertThatThrownBy(() -> ReadCost.read(message.bytes()))
        .isInstanceOf(FormatException.class)
        .hasMessageContaining(reason);
  }

  private static Encoder periods() {
    return Encoder.report()
        .element(7032, 16, 150)
        .element(12101, 16, 28_345)
        .element(4024, 12, 2048 - 18)
        .element(4024, 12, 2048 - 6)
        .element(12111, 16, 29_015)
        .describe(102000, 31001, 4024, 13011)
        .bits(8, 3)
        .bits(12, 2048 - 6)
        .bits(14, 0)
        .bits(12, 2048 - 1)
        .bits(14, 26)
        .bits(12, -1)
        .bits(14, 51)
        .element(7032, 16, 200)
        .element(8021, 5, 2)
        .element(4025, 12, 2048 - 2)
        .element(11002, 12, 35);
  }

  @Test
  void periods_and_unusual_heights_become_intervals_and_levels() {
    Collected read = Collected.of(periods().bytes());
    assertThat(read.rows())
        .containsExactly(
            KEY
                + "air_temperature[Cel]=10.30 %s/21600s=0.0001 %s/3600s=2.5 wind_speed[m/s]@2/120s=3.5"
                    .formatted(RAIN, RAIN),
            "default/11001 2024-01-15T06:00:00Z air_temperature_maximum[Cel]/43200s=17.00");
    assertThat(read.warnings).singleElement().asString().contains("without a period");
  }

  private static Encoder operators() {
    return Encoder.report()
        .describe(204002)
        .element(31021, 6, 2)
        .bits(2, 3)
        .element(10004, 14, 9_765)
        .describe(204000, 201132, 202129)
        .element(13003, 11, 555)
        .describe(202000, 201000, 207001)
        .element(11002, 16, 351)
        .describe(207000, 203010)
        .element(20001, 10, 512 + 100)
        .describe(203255)
        .element(20001, 13, 600)
        .describe(203000, 206005)
        .element(20237, 5, 1)
        .describe(205002)
        .text("ab")
        .element(12101, 16, 27_315)
        .describe(222000)
        .element(12101, 16, 1);
  }

  @Test
  void operators_change_widths_scales_and_references() {
    assertThat(rows(operators()))
        .containsExactly(
            KEY
                + "surface_air_pressure[mbar]=976.5 RELH=55.5 wind_speed[m/s]=3.51"
                + " visibility_in_air[m]=5000 air_temperature[Cel]=0.00");
  }

  private static Encoder compressed() {
    var message = new Encoder().describe(1011, 301011, 301012, 101000, 31001, 12101, 10051);
    message.subsets = 2;
    message.compressed = true;
    message.category = 1;
    message.text("\0".repeat(9)).bits(6, 9).text("ABCD     EFGH     ");
    int[][] constants = {{12, 2024}, {4, 1}, {6, 15}, {5, 12}, {6, 0}, {8, 1}};
    for (int[] constant : constants) {
      message.bits(constant[0], constant[1]).bits(6, 0);
    }
    message.bits(16, 28_000).bits(6, 4).bits(4, 5).bits(4, -1);
    return message.bits(14, 10_100).bits(6, 3).bits(3, 0).bits(3, 6);
  }

  @Test
  void compressed_subsets_have_their_own_texts_numbers_and_gaps() {
    assertThat(rows(compressed()))
        .containsExactly(
            "default/ABCD 2024-01-15T12:00:00Z air_temperature[Cel]=6.90 PMSL=1010.0",
            "default/EFGH 2024-01-15T12:00:00Z PMSL=1010.6");
  }

  @Test
  void radiation_is_narrower_up_to_table_version_13() {
    for (int version : new int[] {13, 14}) {
      Encoder message = Encoder.report().element(4024, 12, 2047);
      message.edition = version == 13 ? 3 : 4;
      message.version = version;
      message.element(14028, version == 13 ? 16 : 20, 25).element(12101, 16, 28_345);
      assertThat(rows(message).get(0)).endsWith("/3600s=2500 air_temperature[Cel]=10.30");
    }
  }

  @Test
  void a_wigos_identifier_of_a_wmo_index_is_that_index() {
    for (int issuer : new int[] {20_000, 454}) {
      var message = new Encoder().describe(301150).bits(4, 0).bits(16, issuer).bits(16, 0);
      message.text("11001           ").time().element(12101, 16, 28_345);
      assertThat(rows(message).get(0))
          .startsWith(issuer == 454 ? "default/0-454-0-11001 " : "default/11001 ");
    }
  }

  @Test
  void unreadable_messages_are_named_and_cost_no_others() {
    Encoder sounding = Encoder.report();
    sounding.category = 2;
    byte[] input =
        joined(
            "\1\r\r\n001\r\r\nIUSD01 ABCD 151200\r\r\n",
            sounding.bytes(),
            Encoder.report().element(12101, 16, 1).element(20237, 8, 1).bytes(),
            Arrays.copyOf(temperature(1), 40),
            temperature(28_345));
    Collected read =
        Collected.of(
            ReaderOptions.DEFAULTS,
            reader -> {
              for (int i = 0; i < input.length; i++) {
                reader.feed(input, i, 1);
              }
            });
    assertThat(read.rows()).containsExactly(KEY + "air_temperature[Cel]=10.30");
    assertThat(read.reasons())
        .satisfiesExactly(
            reason -> assertThat(reason).contains("message 1", "upper-air soundings"),
            reason -> assertThat(reason).contains("message 2", "local tables", "020237"),
            reason -> assertThat(reason).contains("message 3", "damaged"));
    assertThat(read.rejects.get(0).string()).isEqualTo("IUSD01 ABCD 151200");
  }

  @Test
  void a_correction_withdraws_values_and_outranks_a_later_original() {
    byte[] input = joined("ISMD01 ABCD 151200 CCA\r\r\n", temperature(-1), temperature(28_345));
    assertThat(Collected.of(input).rows())
        .containsExactly(KEY + "air_temperature[Cel]=missing report_correction[]!text=1");
  }

  @Test
  void data_that_does_not_fit_the_tables_is_refused() {
    refused(Encoder.report().element(12101, 16, 1).bits(40, 1), "longer than");
    refused(Encoder.report().describe(12101, 12103), "shorter than");
    refused(Encoder.report().describe(307073), "CLIMAT");
  }

  @Test
  void a_few_bytes_cannot_demand_unbounded_work() {
    refused(Encoder.report().describe(105255, 104255, 103255, 102255, 101255, 201000), "far more");
    Encoder constant = new Encoder().element(12101, 16, 1).bits(6, 0);
    constant.compressed = true;
    constant.subsets = 65_535;
    refused(constant, "far more");
  }
}
