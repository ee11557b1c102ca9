package org.mesohub.format.source.influx;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.format.Collected;
import org.mesohub.format.FormatException;
import org.mesohub.format.Pieces;
import org.mesohub.format.Question;
import org.mesohub.format.ReadSettings;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.SourceHints;
import org.mesohub.format.TextInput;
import org.mesohub.format.profile.Profiles;

public class LineProtocolReaderTest {
  public static final String SAMPLE =
      """
      # a comment
      weather,station=A\\=1,host=my\\ pi temp_C=3.5,n=3i,u=4u,ok=T,s="a \\"b\\", c" 1700000000000000000\r

      soil,station=B temperature_C=-1.25e1,x=0.0012345678901234567 1700000060000000999
      """;

  private static final String TIME = " 1700000000000000000";
  private static final String ROW = "default/A 2023-11-14T22:13:20Z ";

  private static Collected read(String text, SourceHints hints) {
    byte[] bytes = text.getBytes(UTF_8);
    return Collected.of(
        ReaderOptions.DEFAULTS.withHints(hints).withProfiles(Profiles.SHIPPED.select("influx")),
        reader -> reader.feed(bytes, 0, bytes.length));
  }

  private static Collected read(String text) {
    return read(text, SourceHints.NONE);
  }

  @Test
  void is_detected_and_read_alike_wherever_it_is_cut() {
    byte[] bytes = SAMPLE.getBytes(UTF_8);
    for (int at = 0; at < bytes.length; at++) {
      int cut = at;
      var sink = new Collected();
      var input = new Pieces();
      input.feed(bytes, 0, cut);
      input.feed(bytes, cut, bytes.length - cut);
      input.readBy(new LineProtocolReader(ReaderOptions.DEFAULTS, sink));
      assertThat(sink.rows()).isEqualTo(Collected.of(SAMPLE).rows());
    }
    assertThat(Collected.of(SAMPLE).rows())
        .containsExactly(
            "default/A=1 2023-11-14T22:13:20Z n[]=3 ok[]=1 s[]!text=a \"b\", c air_temperature[Cel]=3.5 u[]=4",
            "default/B 2023-11-14T22:14:20Z soil_temperature[Cel]=-12.5 x[]=0.00123456789012346");
  }

  @Test
  void an_integer_of_19_digits_is_left_out_with_a_warning() {
    Collected read = read("m,station=A sunrise=1570630329000000000i,y=1" + TIME);

    assertThat(read.rows()).containsExactly(ROW + "y[]=1");
    assertThat(read.rejects).isEmpty();
    assertThat(read.warnings).anyMatch(text -> text.contains("'sunrise' with more than 18 digits"));
  }

  @Test
  void a_title_like_a_point_does_not_make_a_table_line_protocol() {
    assertThat(Collected.of("Station id=7\nstation,time,temp_C\nA,2023-11-14T22:13:20Z,1\n").rows())
        .containsExactly(ROW + "air_temperature[Cel]=1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          record,station=A outTemp_F=1 | TMPF=1
          record,station=A inTemp_C=1,dateTime=5 | indoor_temperature[Cel]=1
          record,station=A inTemp=1 | inTemp[]=1
          record,station=A rain_mm=1 | lwe_thickness_of_precipitation_amount[mm]=1
          record,station=A dayRain_cm=1 | precipitation_since_local_midnight[cm]=1
          record,station=A hourRain_mm=1 | reported_rain_hour[mm]=1
          record,station=A rainRate_cm_per_hour=1 | lwe_precipitation_rate[cm/h]=1
          record.outTemp_C,station=A value=1 | air_temperature[Cel]=1
          Bresser-6in1,station=A rain_mm=1 | precipitation_gauge_total[mm]=1
          WS2032,station=A,mic=CRC rain_mm=1 | precipitation_gauge_total[mm]=1
          Maker-X1,station=A,id=3 rain_mm=1 | precipitation_gauge_total[mm]=1
          m,station=A wind_avg_m_s=1 | wind_speed[m/s]=1
          m,station=A battery_ok=1,temperature_2_C=2 | battery_ok[]=1 channel2_temperature[Cel]=2
          m,station=A temp_c="1.5" | air_temperature[Cel]=1.5
          m,station=A wind="NW" | wind[]!text=NW
          m,station=A time=1,x[]!float32=2 | time_column[]=1 x[]=2
          indoor,station=A temp_c=1 | indoor_temperature[Cel]=1
          m,station=A,place=living_room humidity=40 | room_humidity[%]=40
          m,station=A,location=bedroom temp_c=1 | bedroom_temperature[Cel]=1
          m,station=A,location=bedroom temperature=1 | bedroom_temperature[]=1
          m,station=A,location=kitchen_garden temp_c=1 | air_temperature[Cel]=1
          m,station=A,sensor=soil,depth=10cm temp_c=1 | soil_temperature[Cel]@-0.1=1
          m,station=A,height=10m temp_c=1,wind_speed_m_s=2 | air_temperature[Cel]@10=1 wind_speed[m/s]=2
          m,station=A pressure=101325 | pressure[]=101325
          m,station=A,at=office,type=indoor temp_c=1 | indoor_temperature[Cel]=1
          Snow-Pole,station=A,id=1 depth_cm=3 | depth_cm[]=3
          m,station=A battery_ok=1,rain_mm=9 | battery_ok[]=1 precipitation_gauge_total[mm]=9
          m,station=A x=1e-20 | x[]=0.00000000000000000
          TFA-Pool,station=A,id=1 temperature_C=1 | water_temperature[Cel]=1
          Springfield-Soil,station=A,id=1 temperature_C=1 | soil_temperature[Cel]=1
          Fineoffset-WN34,station=A,id=1 temperature_C=1 | probe_temperature[Cel]=1
          %,station=A,entity_id=phone value=1,icon_str="x",age=2 | phone_age[]=2 phone[%]=1
          km/h,station=A,entity_id=gust value=1 | gust[km/h]=1
          sensor__humidity,station=A,entity_id=attic value=1,unit_of_measurement_str="%" | attic[%]=1
          m,station=A,project=soil temp_c=1 | air_temperature[Cel]=1
          m,station=A,at=water air_temperature[Cel]=1 | air_temperature[Cel]=1
          m,station=A,site=Greenhouse_Lane outdoor_temp_c=1 | air_temperature[Cel]=1
          m,station=A,at=outside_bedroom temp_c=1 | air_temperature[Cel]=1
          temp_c,station=A,entity_id=roof value=1 | air_temperature[Cel]=1
          """)
  void fields_are_read_like_headings_and_by_their_senders_names(String line, String cells) {
    assertThat(read(line + TIME).rows()).containsExactly(ROW + cells);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          m,station=A x=NaN | is no number
          m,station=A x=+1 | is no number
          m,station=A x=1,x=2 | given twice
          m,station=A,t= x=1 | is empty
          m,station=A | expected a field
          m,station=A x="a | closing quote
          m,station=A x=1 12:00 | not a whole number
          m,station=A x=1 1700000000 | precision=s
          m,station=A x=1 17000000000000000000 | outside the years
          m x=1 | has no tag 'station'
          """)
  void a_bad_line_is_rejected_alone(String line, String reason) {
    Collected read = read(line + "\nm,station=A y=1" + TIME);
    assertThat(read.reasons()).singleElement().asString().contains(reason);
    assertThat(read.rows()).containsExactly(ROW + "y[]=1");
  }

  @Test
  void a_variable_without_unit_keeps_its_name_among_more_with_units() {
    Collected read = read("m,station=A temp=1,dewpoint_C=2,pressure_hPa=1000" + TIME);
    assertThat(read.rows().get(0)).contains("temp[]=1").doesNotContain(" air_temperature");
    assertThat(read.warnings).singleElement().asString().contains("'air_temperature[Cel] = temp'");
  }

  private static TextInput lines(String... lines) {
    return TextInput.of(String.join(TIME + "\n", lines) + TIME).station("A");
  }

  private static List<String> cells(TextInput input) {
    return input.rows().stream().map(row -> row.split(" ", 3)[2]).toList();
  }

  @Test
  void a_field_without_unit_is_kept_until_it_is_answered() {
    TextInput input = lines("feinstaub,node=e samples=12,temperature=21.5");
    assertThat(cells(input)).containsExactly("samples[]=12 temperature[]=21.5");
    assertThat(input.questions()).extracting(Question::column).containsExactly("temperature");
    assertThat(cells(input.accept())).containsExactly("samples[]=12 air_temperature[Cel]=21.5");
    String answer = "air_temperature[Cel] = temperature\nscale temperature : 0.1\nignore : samples";
    for (TextInput answered : List.of(input.answered(answer), input.mapping(answer))) {
      assertThat(cells(answered)).containsExactly("air_temperature[Cel]=2.15");
      assertThat(answered.read().warnings).isEmpty();
    }
    assertThat(input.mapping("zone : UTC").refusal()).contains("does not apply");
  }

  @Test
  void an_answer_can_name_one_sensor_and_leaves_rooms_indoors() {
    TextInput input =
        lines("temp,sensor=a value=1", "temp,sensor=b value=2", "temp,at=kitchen value=3");
    assertThat(input.read().warnings).anyMatch(text -> text.contains("are both stored as temp"));
    assertThat(cells(input.answered("air_temperature[Cel] = temp", "pond[Cel] = b.temp")))
        .containsExactly("air_temperature[Cel]=1", "pond[Cel]=2", "kitchen_temperature[Cel]=3");
  }

  @Test
  void each_entity_of_home_assistant_has_its_column() {
    TextInput input =
        lines(
            "°C,entity_id=outdoor_temperature value=3.5",
            "°C,entity_id=kitchen_temperature value=21",
            "°C,entity_id=temperature value=4");
    assertThat(cells(input))
        .containsExactly(
            "outdoor_temperature[Cel]=3.5", "kitchen_temperature[Cel]=21", "temperature[Cel]=4");
    assertThat(cells(input.accept()))
        .containsExactly(
            "air_temperature[Cel]=3.5", "kitchen_temperature[Cel]=21", "air_temperature[Cel]#1=4");
  }

  @Test
  void a_running_series_keeps_its_column_with_a_warning() {
    TextInput input = lines("m Buiten_Max_Temperatuur_degC=3,rain_mm=1,wind_avg_m_s=2");
    assertThat(cells(input).get(0))
        .contains("air_temperature_maximum[Cel]=3", "precipitation_amount[mm]=1");
    TextInput running = input.stored("Buiten_Max_Temperatuur_degC", "precipitation_gauge_total");
    assertThat(cells(running).get(0))
        .contains("Buiten_Max_Temperatuur_degC[]=3", "gauge_total[mm]=1");
    assertThat(running.read().warnings).hasSize(2);
  }

  @Test
  void an_office_continues_a_series_but_a_bedroom_does_not() {
    TextInput office = lines("m,at=office temp_c=1").stored("air_temperature");
    assertThat(cells(office)).containsExactly("air_temperature[Cel]=1");
    assertThat(office.questions())
        .extracting(Question::proposal)
        .containsExactly("office_temperature[Cel] = office.temp_c");
    assertThat(cells(lines("m,at=office temp=1").stored("temp"))).containsExactly("temp[]=1");
    assertThat(cells(lines("m,at=bedroom temp_c=1").stored("air_temperature")))
        .containsExactly("bedroom_temperature[Cel]=1");
  }

  @Test
  void the_scale_of_one_sensor_adds_to_the_answer_for_all() {
    TextInput input =
        lines("m,sensor=b t=25").answered("air_temperature[Cel] = t", "scale b.t : 0.1");
    assertThat(cells(input)).containsExactly("air_temperature[Cel]=2.5");
  }

  @Test
  void an_entity_keeps_its_unit_whatever_its_answer_says() {
    String answer = "air_temperature[Cel] = roof";
    assertThat(lines("°C,entity_id=roof value=4").answered(answer).read().warnings).isEmpty();
    assertThat(cells(lines("°F,entity_id=roof value=40").answered(answer)))
        .containsExactly("TMPF=40");
  }

  @Test
  void only_its_own_columns_continue_the_series_of_a_station() {
    String rest = ",at=office temp_c=1,wind_avg_m_s=2,rain_mm=5";
    TextInput input = lines("m,station=A" + rest, "m,station=B" + rest);
    var answers =
        input
            .answers()
            .withStored((of, column) ->
                of.station().isEmpty()
                    || of.station()
                        .equals(column.variable().matches("air_.*|.*_total") ? "A" : "B"));
    List<String> rows = cells(new TextInput(input.text(), input.hints(), answers));
    assertThat(rows.get(0)).contains("air_temperature[Cel]=1", "gauge_total[mm]=5");
    assertThat(rows.get(1)).contains("office_temperature[Cel]=1", "amount[mm]=5");
    assertThat(cells(lines("m,at=soil temp_c=1").stored("air_temperature")))
        .containsExactly("air_temperature[Cel]=1");
  }

  @Test
  void only_an_answer_that_names_a_known_sender_overrides_it() {
    String amount = "lwe_thickness_of_precipitation_amount[mm]";
    TextInput gauge = lines("Fineoffset-WH24,mic=CRC rain_mm=100");
    assertThat(cells(gauge.answered(amount + " = rain_mm")))
        .containsExactly("precipitation_gauge_total[mm]=100");
    assertThat(cells(gauge.answered(amount + " = Fineoffset-WH24.rain_mm")))
        .containsExactly(amount + "=100");
    assertThat(cells(lines("r usUnits=1,rain=2").answered(amount + " = rain\nscale rain : 0.2")))
        .isEqualTo(cells(lines("r rain_in=2")));
  }

  @Test
  void the_unit_system_and_sensor_type_of_each_line_apply() {
    assertThat(cells(lines("r usUnits=1,outTemp=40", "r usUnits=16,outTemp=4")))
        .containsExactly("TMPF=40", "air_temperature[Cel]=4");
    String line = "Bresser-6in1 temperature_C=28,sensor_type=";
    List<String> rows = cells(lines(line + 1, line + 3));
    assertThat(rows.get(0)).contains("air_temperature[Cel]=28");
    assertThat(rows.get(1)).contains("water_temperature[Cel]=28");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          m temp_c=3,temperature_C=20 | air_temperature[Cel]#1 = temperature_C
          m,indoor=true temp_c=3 | air_temperature[Cel] = true.temp_c
          m,height=30ft temp_c=3 | air_temperature[Cel] = 30ft.temp_c
          m,topic=farm/soil/1 temp_c=3 | air_temperature[Cel] = farm/soil/1.temp_c
          Davis-Vantage,id=1 rain_mm=1 | precipitation_gauge_total[mm] = Davis-Vantage.rain_mm
          """)
  void a_doubt_is_reported_with_the_answer_that_ends_it(String line, String answer) {
    String change = answer.replaceFirst("(.*) = (.*)", "$2=$1");
    assertThat(lines(line).read().warnings)
        .singleElement()
        .asString()
        .contains("mesohub sensors set --network default '" + change + "'");
    assertThat(lines(line).answered(answer).read().warnings).isEmpty();
  }

  @Test
  void a_conflict_names_the_sensor_whose_answer_then_takes_the_common_scale() {
    TextInput input = lines("temp_c,d=t,s=am value=120", "temp_c,d=t,s=ds value=215");
    assertThat(input.read().cellReasons()).singleElement().asString().contains("'ds.temp_c=");
    assertThat(cells(input.answered("scale temp_c : 0.1", "water_temperature[Cel] = ds.temp_c")))
        .containsExactly("air_temperature[Cel]=12.0", "water_temperature[Cel]=21.5");
  }

  @Test
  void only_the_first_height_continues_a_series_without_one() {
    TextInput input = lines("m,height=3m temp_c=1", "m,height=10m temp_c=2");
    var running =
        new TextInput(
            input.text(),
            input.hints(),
            input.answers().withStored((network, column) -> column.level().isEmpty()));
    assertThat(cells(running))
        .containsExactly("air_temperature[Cel]=1", "air_temperature[Cel]@10=2");
    assertThat(running.read().warnings).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({
    "Schrader,TPMS",
    "Thermopro-TP11,x",
    "Basics-Meat,x",
    "Acurite-986,x",
    "BurnhardBBQ,x"
  })
  void appliances_are_left_out_with_a_warning(String model, String type) {
    Collected read = read("%s,type=%s,id=3 temperature_C=38".formatted(model, type) + TIME);
    assertThat(read.rows()).isEmpty();
    assertThat(read.rejects).isEmpty();
    assertThat(read.warnings).singleElement().asString().contains(model);
  }

  @Test
  void a_named_station_keeps_its_air_temperature() {
    for (String line :
        List.of(
            "Meat-Farm,station=A,id=1 temperature_C=9",
            "Farm-Node,station=A,id=3 temperature_C=9,moisture=30",
            "w,station=A,depth=10cm air_temp_c=9,soil_temp_c=5")) {
      assertThat(read(line + TIME).rows())
          .singleElement()
          .asString()
          .contains("air_temperature[Cel]=9");
    }
  }

  @Test
  void a_string_may_span_lines_and_a_station_have_blanks() {
    Collected read = read("m,station=A s=\"open\nm,station=A\\ B s=\"a\n\n# b\",x=1" + TIME);
    assertThat(read.reasons()).singleElement().asString().contains("closing quote");
    assertThat(read.rows()).containsExactly(ROW.replace("/A", "/A_B") + "s[]!text=a\n\n# b x[]=1");
  }

  @Test
  void a_series_corrects_its_own_values_but_not_those_of_another() {
    Collected read =
        read(
            String.join(
                TIME + "\n",
                "a,station=A temp_c=1",
                "b,station=A temp_f=2,x=3",
                "a,station=A,height=10 temp_c=4,y=5",
                "a,station=A temp_c=6",
                ""));
    assertThat(read.rows())
        .containsExactly(
            ROW + "air_temperature[Cel]=1",
            ROW + "x[]=3",
            ROW + "y[]=5",
            ROW + "air_temperature[Cel]=6");
    assertThat(read.cellReasons()).hasSize(2).allMatch(text -> text.contains("that 'a' has"));
  }

  @Test
  void the_station_comes_from_the_first_tags_present_or_else_from_the_option() {
    SourceHints hints =
        SourceHints.NONE
            .withMapping("station = site | measurement + id + channel")
            .withArrival(60_000_000)
            .withSettings(ReadSettings.NONE.withStation("Z").withTimeFormat("s"));
    assertThat(
            read("m,site=S,id=1 x=1 1\nm,id=7,channel=2 x=1 2\nm,id=8 x=1 3\nm x=1", hints).rows())
        .containsExactly(
            "default/S 1970-01-01T00:00:01Z x[]=1",
            "default/m-7-2 1970-01-01T00:00:02Z x[]=1",
            "default/m-8 1970-01-01T00:00:03Z x[]=1",
            "default/Z 1970-01-01T00:01:00Z x[]=1");
    assertThatThrownBy(
            () -> read("m x=1", hints.withSettings(ReadSettings.NONE.withTimeFormat("d"))))
        .isInstanceOf(FormatException.class)
        .hasMessageContaining("precision 'd'");
  }

  @Test
  void an_export_names_its_network() {
    Collected read =
        Collected.of(
            "# DDL\nCREATE DATABASE wx WITH NAME autogen\n# DML\n# CONTEXT-DATABASE:wx\nm,station=A x=1"
                + TIME);
    assertThat(read.rows()).containsExactly("wx/A 2023-11-14T22:13:20Z x[]=1");
    assertThat(read.rejects).isEmpty();
  }

  @Test
  void weewx_names_with_a_suffix_have_the_archives_columns() {
    assertThat(
            cells(
                lines(
                    "r usUnits=16,ET_cm=1",
                    "r usUnits=16,snowDepth_cm=2",
                    "r usUnits=1,rxCheckPercent=9")))
        .containsExactly("ET[cm]=1", "snowDepth[cm]=2", "rxCheckPercent[%]=9");
  }

  @Test
  void credentials_are_not_stored() {
    assertThat(cells(lines("r PASSKEY=\"AB\",temp_c=4"))).containsExactly("air_temperature[Cel]=4");
  }
}
