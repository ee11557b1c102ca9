package org.mesohub.format.binary.cf;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.format.NetcdfFile.CHAR;
import static org.mesohub.format.NetcdfFile.DOUBLE;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.format.Collected;
import org.mesohub.format.NetcdfFile;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.SourceHints;

class CfColumnsTest {
  private static final String KEY = "default/A 2024-05-01T10:00:00Z ";

  /** A row with numbers; the metadata has lines of a variable, an attribute and its value. */
  private static Collected nccsv(String names, String values, String metadata, String mapping) {
    byte[] file =
        """
        *GLOBAL*,Conventions,"CF-1.6, NCCSV-1.2"
        station,*DATA_TYPE*,String
        time,*DATA_TYPE*,String
        time,units,yyyy-MM-dd'T'HH:mm:ssZ
        %s
        *END_METADATA*
        station,time,%s
        A,2024-05-01T10:00:00Z,%s
        *END_DATA*
        """
            .formatted(metadata, names, values)
            .getBytes(UTF_8);
    return Collected.of(
        ReaderOptions.DEFAULTS.withHints(SourceHints.NONE.withMapping(mapping)),
        reader -> reader.feed(file, 0, file.length));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      emptyValue = "",
      textBlock =
          """
          temperature    | sea_water_temperature | degC | '' | '' | 9 | water_temperature[Cel]=9
          wind_direction | wind_to_direction | degree | '' | '' | 90 | DRCT=270
          wd             | wind_to_direction | degree | '' | '' | 270 | DRCT=90
          pressure       | air_pressure_at_sea_level | hPa | '' | '' | 1013 | air_pressure_at_mean_sea_level[hPa]=1013
          slp            | air_pressure | hPa | '' | '' | 1013 | air_pressure_at_mean_sea_level[hPa]=1013
          temp           | virtual_temperature | K | '' | '' | 280 | virtual_temperature[K]=280
          temp           | air_temperature standard_error | K | '' | '' | 1 | air_temperature_standard_error[K]=1
          tv             | virtual_temperature | K | '' | '' | 280 | tv[K]=280
          alt            | height | m | '' | '' | 2 | height[m]=2
          alt            | altitude | m | '' | '' | 2 | SELV=2
          lon            | longitude | degrees_east | '' | '' | 248.1 | SLON=-111.9
          pr             | precipitation_flux | kg m-2 s-1 | '' | '' | 0.001 | lwe_precipitation_rate[mm/h]=3.6
          pr             | precipitation_flux | kg/(m^2 s) | '' | '' | 0.001 | lwe_precipitation_rate[mm/h]=3.6
          precipitation_amount | '' | kg m-2 | '' | '' | 2 | lwe_thickness_of_precipitation_amount[mm]=2
          rain           | '' | kg/m**2 | '' | '' | 2 | lwe_thickness_of_precipitation_amount[mm]=2
          ss             | duration_of_sunshine | min | '' | '' | 10 | duration_of_sunshine[s]=600
          x              | air_temperature | mV | '' | '' | 7 | x[mV]=7
          temp           | air_temperature | degC | area: mean time: maximum (interval: 1 min) | '' | 25 | air_temperature_maximum[Cel]=25
          temp           | air_temperature | degC | area: maximum | '' | 25 | air_temperature[Cel]=25
          temp           | air_temperature | degC | time: variance | '' | 2 | air_temperature_variance[Cel]=2
          Tn6            | air_temperature | degC | '' | Air Temperature Minimum last 6 Hours | 4 | air_temperature_minimum[Cel]/21600s=4
          tp             | sea_surface_wave_period_at_variance_spectral_density_maximum | s | '' | Period at spectral density maximum | 8 | sea_surface_wave_peak_period[s]=8
          tgn            | air_temperature | degC | '' | Grass Temperature 10cm 10 Min Minimum | 4 | tgn[Cel]=4
          """)
  void netcdf_and_nccsv_agree_on_what_a_variable_is(
      String name,
      String standard,
      String units,
      String methods,
      String title,
      String value,
      String cell) {
    byte[] netcdf =
        new NetcdfFile(1)
            .variable("station", CHAR, 1)
            .variable("time", DOUBLE, 1, "units", "hours since 2024-05-01")
            .variable(
                name,
                DOUBLE,
                1,
                "standard_name",
                standard,
                "units",
                units,
                "cell_methods",
                methods,
                "long_name",
                title)
            .record("station", "A", "time", 10.0, name, Double.valueOf(value))
            .bytes();
    String metadata =
        "@,standard_name,%s\n@,units,%s\n@,cell_methods,%s\n@,long_name,%s"
            .formatted(standard, units, methods, title)
            .replace("@", name);

    assertThat(Collected.of(netcdf).rows()).containsExactly(KEY + cell);
    assertThat(nccsv(name, value, metadata, "").rows()).containsExactly(KEY + cell);
  }

  @Test
  void a_shared_height_is_a_level_of_the_variables_that_have_one_and_of_their_flags() {
    String metadata =
        """
        alt,*SCALAR*,10d
        alt,units,m
        alt,standard_name,height
        alt,axis,Z
        temp,units,degC
        temp_qc,*DATA_TYPE*,String
        slp,units,hPa\
        """;

    assertThat(nccsv("temp,temp_qc,slp", "9,bad,1000", metadata, "").rows())
        .containsExactly(
            KEY
                + "height[m]=10 air_temperature[Cel]@10=9 air_temperature_qc[]@10!text=bad"
                + " air_pressure_at_mean_sea_level[hPa]=1000");
  }

  private static final String TWO =
      "b,units,degC\nb,standard_name,air_temperature\na,units,K\na,standard_name,air_temperature";

  @Test
  void variables_of_one_description_are_sensors_in_the_order_of_their_names() {
    Collected read = nccsv("b,a", "9,280", TWO, "");

    assertThat(read.rows())
        .containsExactly(KEY + "air_temperature[Cel]#1=9 air_temperature[K]=280");
    assertThat(read.warnings).anyMatch(one -> one.contains("'b' is described like 'a'"));
  }

  @Test
  void a_mapping_may_use_a_name_or_the_label_of_a_draft() {
    String mapping =
        "station = station\ntime = time\nsoil_temperature[Cel] = b\nair_temperature[K] = air_temperature[K]";

    assertThat(List.of(nccsv("b,a", "9,280", TWO, mapping).rows().get(0).split(" ", -1)))
        .contains("soil_temperature[Cel]=9", "air_temperature[K]=280");
  }

  @Test
  void nccsv_applies_the_valid_range() {
    Collected read = nccsv("temp", "99", "temp,units,degC\ntemp,valid_range,-40d,50d", "");

    assertThat(read.rows()).containsExactly(KEY + "air_temperature[Cel]=missing");
    assertThat(read.warnings).anyMatch(one -> one.contains("outside its valid_range"));
  }
}
