package org.mesohub.format.binary.workbook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.format.binary.container.Archives.files;
import static org.mesohub.format.binary.container.Archives.table;
import static org.mesohub.format.binary.container.Archives.zip;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.format.Collected;
import org.mesohub.format.FormatException;
import org.mesohub.format.Question;
import org.mesohub.format.ReadSettings;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.Reject;
import org.mesohub.format.SourceHints;
import org.mesohub.format.binary.container.Converted;
import org.mesohub.format.binary.container.ZipReader;

public class WorkbookTest {
  private static final int DATE = 1;
  private static final int DATE_TIME = 2;
  private static final int TIME = 3;
  private static final int PERCENT = 4;
  private static final int DURATION = 5;
  private static final int PADDED = 6;
  private static final String TYPE = "application/vnd.openxmlformats-officedocument.spreadsheetml.";
  private static final String HEADING = row("network", "station", "time", "air_temperature[Cel]");

  @TempDir Path folder;

  /** The parts of a workbook whose sheets S0, S1, ... have the given rows. */
  public static Map<String, byte[]> parts(String settings, String... sheets) {
    var list = new StringBuilder();
    var relations = new StringBuilder();
    Map<String, byte[]> parts = files();
    for (int i = 0; i < sheets.length; i++) {
      list.append("<sheet name='S%d' sheetId='%d' r:id='r%d'/>".formatted(i, i + 1, i));
      relations.append("<Relationship Id='r%d' Target='worksheets/s%d.xml'/>".formatted(i, i));
      parts.put(
          "xl/worksheets/s" + i + ".xml",
          ("<worksheet><sheetData>" + sheets[i] + "</sheetData></worksheet>").getBytes(UTF_8));
    }
    parts.putAll(
        files(
            "[Content_Types].xml",
            "<Types><Override PartName='/xl/styles.xml' ContentType='%sstyles+xml'/><Override PartName='/xl/strings.xml' ContentType='%ssharedStrings+xml'/></Types>"
                .formatted(TYPE, TYPE),
            "xl/workbook.xml",
            "<workbook xmlns:r='http://schemas.openxmlformats.org/officeDocument/2006/relationships'>%s<sheets>%s</sheets></workbook>"
                .formatted(settings, list),
            "xl/_rels/workbook.xml.rels",
            "<Relationships>" + relations + "</Relationships>",
            "xl/strings.xml",
            "<sst><si><t>a, \"b\"</t></si><si><r><t>x_x000A_</t></r><r><t>y</t></r></si></sst>",
            "xl/styles.xml",
            "<styleSheet><numFmts><numFmt numFmtId='164' formatCode='00000'/></numFmts><cellXfs>"
                + Stream.of(0, 14, 22, 20, 9, 46, 164)
                    .map("<xf numFmtId='%d'/>"::formatted)
                    .collect(Collectors.joining())
                // The format of a conditional style must not replace the built-in date format.
                + "</cellXfs><dxfs><dxf><numFmt numFmtId='14' formatCode='0.00%'/></dxf></dxfs></styleSheet>"));
    return parts;
  }

  /** A sheet with one observation. */
  public static String sheet(String station) {
    return HEADING + row("farm", station, "2024-05-01T12:00:00Z", number(0, "18.5"));
  }

  public static String row(String... cells) {
    return Stream.of(cells)
        .map(c -> c.startsWith("<") ? c : "<c t='inlineStr'><is><t>" + c + "</t></is></c>")
        .collect(Collectors.joining("", "<row>", "</row>"));
  }

  private static String number(int style, String value) {
    return "<c s='%d'><v>%s</v></c>".formatted(style, value);
  }

  private static Converted convert(String settings, String rows) {
    return Converted.of(
        zip(parts(settings, rows)),
        layer -> new ZipReader(layer, archive -> Workbook.read(archive, layer)));
  }

  private static String csv(String... cells) {
    return convert("", row(cells)).csv().stripTrailing();
  }

  @Test
  void dates_are_local_times_rounded_to_the_second() {
    assertThat(csv(number(DATE_TIME, "45413.5"))).isEqualTo("2024-05-01 12:00:00");
    assertThat(csv(number(DATE_TIME, "45413.041666666664"))).isEqualTo("2024-05-01 01:00:00");
    assertThat(csv(number(DATE_TIME, "45413.99999999"))).isEqualTo("2024-05-02 00:00:00");
    assertThat(csv(number(DATE, "45413"))).isEqualTo("2024-05-01");
    assertThat(csv(number(DATE, "45413.25"))).isEqualTo("2024-05-01 06:00:00");
    assertThat(csv(number(DATE, "59"), number(DATE, "61"))).isEqualTo("1900-02-28,1900-03-01");
    assertThat(csv(number(TIME, "0.75"), number(DURATION, "1"))).isEqualTo("18:00:00,24:00:00");
    assertThat(csv(number(TIME, "45413.75"))).isEqualTo("2024-05-01 18:00:00");
    assertThat(csv(number(DATE, "45413.75"), number(TIME, "45413.75")))
        .isEqualTo("2024-05-01,18:00:00");
    assertThat(convert("<workbookPr date1904='1'/>", row(number(DATE_TIME, "43951.5"))).csv())
        .isEqualTo("2024-05-01 12:00:00\n");
  }

  @Test
  void numbers_have_fifteen_digits_and_their_displayed_scale() {
    assertThat(
            csv(
                number(0, "18.100000000000001"),
                number(0, "0.30000000000000004"),
                number(0, "1.5E-3"),
                number(0, "1E+3"),
                number(PERCENT, "0.55500000000000005"),
                number(PADDED, "1001")))
        .isEqualTo("18.1,0.3,0.0015,1000,55.5,01001");
  }

  @Test
  void format_codes_are_classified_by_their_symbols() {
    Map<NumberFormat, List<String>> codes =
        Map.of(
            NumberFormat.PLAIN,
            List.of(
                "General", "0.0\" ms\"", "0\\%", "0\"%\"", "[Red]0.0", "0.0 m/s", "0.0E+00", "@"),
            NumberFormat.PERCENT,
            List.of("0.0%", "0%;[Red]-0%"),
            NumberFormat.DATE,
            List.of(
                "dd/mm/yyyy", "mmm", "[$-F800]dddd\\,\\ mmmm\\ dd\\,\\ yyyy", "YYYY\\-MM\\-DD;@"),
            NumberFormat.DATE_TIME,
            List.of("yyyy-mm-dd h:mm:ss.000", "[$-409]m/d/yy\\ h:mm\\ AM/PM;@"),
            NumberFormat.TIME,
            List.of("h:mm AM/PM", "mm:ss.0"));
    codes.forEach((format, all) ->
        all.forEach(code -> assertThat(NumberFormat.of(164, code)).as(code).isEqualTo(format)));
    assertThat(NumberFormat.of(31, null)).isEqualTo(NumberFormat.DATE);
  }

  @Test
  void formulas_give_their_stored_results_and_errors_no_value() {
    assertThat(
            csv(
                "<c><f>1+1</f><v>2</v></c>",
                "<c s='2'><f>A1+1</f><v>45413.5</v></c>",
                "<c t='str'><f>A1</f><v>NW</v></c>",
                "<c t='e'><f>1/0</f><v>#DIV/0!</v></c>",
                "<c t='e'><v>#REF!</v></c>",
                "<c t='b'><v>1</v></c>",
                "<c t='s'><v>0</v></c>",
                "<c t='s'><v>1</v></c>"))
        .isEqualTo("2,2024-05-01 12:00:00,NW,#N/A,#N/A,TRUE,\"a, \"\"b\"\"\",\"x\ny\"");
  }

  @Test
  void shared_formulas_give_their_stored_results() {
    String first =
        "<c r='C2'><f t='shared' ref='C2:C3' si='0'>'ID72572024127'!B2</f><v>11.5</v></c>";
    assertThat(
            convert("", row(first) + row("<c r='C3'><f t='shared' si='0'/><v>12.5</v></c>")).csv())
        .isEqualTo(",,11.5\n,,12.5\n");
  }

  @Test
  void zeros_are_results_only_where_another_formula_has_one() {
    String onLoad = "<calcPr fullCalcOnLoad='1'/>";
    String array =
        row("<c><f t='array' ref='A1:B1'>X</f><v>0</v></c>", number(0, "0"), number(0, "0"));
    assertThat(convert(onLoad, array).csv()).isEqualTo(",,0\n");
    assertThat(convert(onLoad, array + row("<c><f>1</f><v>1</v></c>")).csv())
        .isEqualTo("0,0,0\n1,,\n");
  }

  @Test
  void rich_text_is_joined_without_phonetic_hints() {
    assertThat(
            csv(
                "<c t='inlineStr'><is>\n<r><t>a</t></r>\n<r><t> b</t></r><rPh><t>c</t></rPh></is></c>"))
        .isEqualTo("a b");
  }

  @Test
  void formulas_that_were_never_calculated_are_not_read_as_zero() {
    for (Converted converted :
        List.of(
            convert("<calcPr fullCalcOnLoad='1'/>", row("<c><f>1+1</f><v>0</v></c>", "x")),
            convert("", row("<c><f>1+1</f><v/></c>", "x")))) {
      assertThat(converted.csv()).isEqualTo(",x\n");
      assertThat(converted.sink().warnings).singleElement().asString().contains("never calculated");
    }
    assertThat(csv("<c><f>1-1</f><v>0</v></c>")).isEqualTo("0");
  }

  @Test
  void sparse_cells_keep_their_row_and_column() {
    String rows =
        "<row r='2'><c r='A2'><v>1</v></c><c r='C2'><v>3</v></c><c r='F2' s='1'/></row>"
            + "<row r='4'><c r='B4'><v>2</v></c></row>";
    assertThat(convert("", rows).csv()).isEqualTo("\n1,,3\n\n,2,\n");
  }

  @Test
  void every_table_is_read_and_other_sheets_are_reported() {
    String partly = sheet("B") + row("farm", "B", "never", "1");
    byte[] book = zip(parts("", row("Notes on the site"), sheet("A"), "", partly));
    Collected all =
        Collected.of(
            ReaderOptions.DEFAULTS.withTemporary(folder), r -> r.feed(book, 0, book.length));

    assertThat(all.rows())
        .isEqualTo(Collected.of(zip(files("a", table("A"), "b", table("B")))).rows());
    assertThat(all.warnings)
        .singleElement()
        .asString()
        .startsWith("skipped sheet 'S0': ")
        .contains("again with --sheet 'S0'");
    assertThat(all.rejects).extracting(Reject::line).containsExactly(3L);
    assertThat(all.reasons().get(0)).startsWith("sheet 'S3': ");
    assertThat(folder).isEmptyDirectory();
  }

  private static void refused(byte[] book, String part) {
    assertThatThrownBy(() -> Collected.of(book))
        .isInstanceOf(FormatException.class)
        .hasMessageContaining(part);
  }

  @Test
  void a_workbook_without_a_table_is_refused() {
    refused(zip(parts("", row("Notes on the site"))), "sheet 'S0': ");
    refused(zip(parts("", "")), "no cells with values");
  }

  @Test
  void a_sheet_of_observations_that_cannot_be_read_fails_the_workbook() {
    String local = row("farm", "B", number(DATE_TIME, "45413.5"), number(0, "1"));
    String unclear = row("network", "station", "time", "temp") + local + local;
    refused(zip(parts("", sheet("A"), unclear)), "sheet 'S1': ");
  }

  @Test
  void a_damaged_sheet_fails_the_whole_workbook() {
    for (String damaged :
        List.of(
            "<row><c>",
            row("<c t='s'><v>2000000000</v></c>"),
            row("<c r='ZZZZZZ1'><v>1</v></c>"),
            "<row r='2000000000'/>")) {
      refused(zip(parts("", sheet("A"), damaged)), "the workbook is damaged");
    }
    refused(zip(parts("", sheet("A"), row("x".repeat(5 << 20)))), "a row or text of more than");
  }

  @Test
  void a_flipped_bit_fails_or_changes_nothing() {
    byte[] book = zip(parts("", sheet("A"), sheet("B")));
    List<String> expected = Collected.of(book).rows();
    for (int at = 0; at < book.length; at += 3) {
      byte[] damaged = book.clone();
      damaged[at] ^= (byte) (1 << at % 8);
      try {
        assertThat(Collected.of(damaged).rows()).as("byte %d", at).isEqualTo(expected);
      } catch (FormatException e) {
        assertThat(e.getMessage()).isNotBlank();
      }
    }
  }

  /** The sheets S0, S1, ... with other attributes in place of their names. */
  private static byte[] book(List<String> attributes, String... sheets) {
    Map<String, byte[]> parts = parts("", sheets);
    String list = new String(parts.get("xl/workbook.xml"), UTF_8);
    for (int i = 0; i < sheets.length; i++) {
      list = list.replace("name='S" + i + "'", attributes.get(i));
    }
    parts.put("xl/workbook.xml", list.getBytes(UTF_8));
    return zip(parts);
  }

  private static Collected read(byte[] input, String station, String sheets) {
    var settings = new ReadSettings(station, "", "", 0, 0, false, sheets, false, null);
    return Collected.of(
        ReaderOptions.DEFAULTS.withHints(SourceHints.NONE.withSettings(settings)),
        reader -> reader.feed(input, 0, input.length));
  }

  private static String readings(String value) {
    return row("time", "temp_c")
        + row("2024-05-01T12:00:00Z", value)
        + row("2024-05-01T13:00:00Z", value);
  }

  private static List<String> expected(String station, String value) {
    return Collected.of(
            "station,time,temp_c\n%s,2024-05-01T12:00:00Z,%s\n%1$s,2024-05-01T13:00:00Z,%2$s\n"
                .formatted(station, value))
        .rows();
  }

  private static Converted merged(String rows, String... ranges) {
    String list =
        Stream.of(ranges).map("<mergeCell ref='%s'/>"::formatted).collect(Collectors.joining());
    return convert("", rows + "</sheetData><mergeCells>" + list + "</mergeCells><sheetData>");
  }

  @Test
  void hidden_sheets_are_read_only_by_name() {
    byte[] book =
        book(List.of("name='Data'", "name='Raw' state='hidden'"), readings("1.5"), readings("40"));
    assertThat(read(book, "A", "").rows()).isEqualTo(expected("A", "1.5"));
    assertThat(read(book, "A", "").warnings)
        .containsExactly("skipped the hidden sheet 'Raw'; --sheet NAME reads one");
    assertThat(read(book, "A", "raw").rows()).isEqualTo(expected("A", "40"));
    assertThatThrownBy(() -> read(book, "A", "Data/Other"))
        .hasMessageContaining("no sheet 'Other'; give --sheet one of 'Data', 'Raw'");
    assertThatThrownBy(() -> read(zip(files("a.csv", table("A"))), "", "Data"))
        .hasMessageContaining("--sheet does not apply");
  }

  @Test
  void sheets_are_stations_by_their_names_and_do_not_overwrite_each_other() {
    byte[] book = book(List.of("name='North'", "name='South'"), readings("1.5"), readings("20.5"));
    Collected both = read(book, "", "");
    assertThat(both.rows())
        .containsAll(expected("North", "1.5"))
        .containsAll(expected("South", "20.5"))
        .hasSize(4);
    assertThat(both.warnings).singleElement().asString().contains("station: 'North', 'South'");
    assertThat(read(book, "", "South").rows()).isEqualTo(expected("South", "20.5"));
    assertThatThrownBy(() -> read(book, "Q", ""))
        .hasMessageContaining("sheet 'South' would overwrite sheet 'North'")
        .hasMessageContaining("1.5, then 20.5");
    byte[] copies = book(List.of("name='North'", "name='South'"), readings("1"), readings("1.0"));
    assertThat(read(copies, "Q", "").rows()).hasSize(4);
  }

  @Test
  void an_offered_mapping_does_not_give_one_sheets_name_to_all() {
    String sheet = readings("1.5").replace("temp_c", "temp");
    byte[] book = book(List.of("name='North'", "name='South'"), sheet, sheet);

    assertThatThrownBy(() -> read(book, "", ""))
        .hasMessageContaining("air_temperature[Cel] = temp")
        .hasMessageNotContaining("station :");
  }

  @Test
  void all_sheets_are_asked_about_at_once_and_share_one_mapping() {
    byte[] book =
        book(
            List.of("name='Indoor'", "name='North data'", "name='South data'"),
            readings("21").replace("temp_c", "Indoor Temperature"),
            readings("1.5").replace("temp_c", "temp"),
            readings("2.5").replace("temp_c", "temperature"));
    assertThatThrownBy(() -> read(book, "", ""))
        .isInstanceOfSatisfying(
            FormatException.class,
            e ->
                assertThat(e.questions())
                    .extracting(Question::headings)
                    .containsExactly(List.of("time", "temp"), List.of("time", "temperature")));

    String mapping =
        "columns : detected\nair_temperature[Cel] = temp\ndew_point_temperature[Cel] = temperature";
    Collected all =
        Collected.of(
            ReaderOptions.DEFAULTS.withHints(SourceHints.NONE.withMapping(mapping)),
            reader -> reader.feed(book, 0, book.length));
    assertThat(all.rows()).hasSize(4).containsAll(expected("North_data", "1.5"));
    assertThat(all.rows().get(3)).contains("South_data").endsWith("=2.5");
    assertThat(all.warnings).anyMatch(text -> text.startsWith("skipped sheet 'Indoor'"));
  }

  @Test
  void periods_and_default_names_are_no_stations() {
    for (String name : List.of("Sheet2", "2024", "May 24", "Raw Data Config 1", "Daily", "07")) {
      List<String> names = List.of("name='North'", "name='" + name + "'");
      refused(book(names, readings("1"), readings("2")), "--station");
    }
  }

  private static List<String> times(String... daysAndTimes) {
    String rows =
        Stream.of(daysAndTimes)
            .map(text -> text.split(" ", -1))
            .map(cells -> row(number(DATE, cells[0]), number(TIME, cells[1])))
            .collect(Collectors.joining());
    return convert("", rows).csv().lines().map(line -> line.substring(8)).toList();
  }

  @Test
  void a_time_of_one_day_ends_its_date_unless_the_date_advances_with_it() {
    assertThat(times("45413 0.75", "45413 1", "45414 0.25", "45414 1", "45415 1"))
        .containsExactly("01,18:00:00", "01,24:00:00", "02,06:00:00", "02,24:00:00", "03,24:00:00");
    assertThat(times("45413 0.75", "45414 1", "45414 1.25", "45415 2"))
        .containsExactly("01,18:00:00", "02,00:00:00", "02,06:00:00", "03,00:00:00");
    assertThat(times("45414 0.25", "45413 1", "45413 0"))
        .containsExactly("02,06:00:00", "01,24:00:00", "01,00:00:00");
  }

  @Test
  void merged_headings_are_joined_and_titles_are_not() {
    String data = row("2024-05-01", "20.5", "10.5", "3", "7");
    String groups = row("time", "Temperature (°C)", "", "Wind (m/s)");
    assertThat(
            merged(groups + row("", "Max", "Min", "Mean", "Gust") + data, "B1:C1", "D1:E1").csv())
        .startsWith(
            "\ntime,Temperature Max (°C),Temperature Min (°C),Wind Mean (m/s),Wind Gust (m/s)\n2024");
    assertThat(merged(row("", "Sensors") + row("time", "a", "b", "c", "d") + data, "B1:E1").csv())
        .startsWith(",Sensors\ntime,a,b,c,d\n2024");
  }

  @Test
  void merged_keys_are_repeated_and_merged_measurements_are_not() {
    Converted table =
        merged(
            row("station", "date", "hour", "rain_mm")
                + row("101", "2024-05-01", "1", "4.5")
                + row("", "", "2")
                + row("", "2024-05-02", "1", "0"),
            "A2:A3",
            "B2:B3",
            "D2:D3");
    assertThat(table.csv()).endsWith("101,2024-05-01,1,4.5\n101,2024-05-01,2,\n,2024-05-02,1,0\n");
    assertThat(table.sink().warnings).singleElement().asString().endsWith("'4.5' in row 2");
  }

  @Test
  void notes_beside_the_table_cost_no_row() {
    Converted table =
        convert(
            "",
            row("date", "temp_c")
                + row("2024-05-01", "1", "cleaned")
                + row("2024-05-02", "2", "", "mean", "1.5")
                + row("", "", "", "end"));
    assertThat(table.csv()).isEqualTo("date,temp_c\n2024-05-01,1\n2024-05-02,2\n");
    assertThat(table.sink().warnings)
        .singleElement()
        .asString()
        .endsWith("'cleaned' in row 2 and 3 more");
  }
}
