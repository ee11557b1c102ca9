package org.mesohub.http.wire;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.http.wire.erddap.Dataset;
import org.mesohub.http.wire.erddap.TableRequest;
import org.mesohub.http.wire.mesonet.MesonetRequest;
import org.mesohub.http.wire.mesonet.MesonetRequest.Kind;
import org.mesohub.http.wire.pages.FieldRequest;
import org.mesohub.http.wire.pages.SeriesRequest;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.http.wire.table.TableColumns;
import org.mesohub.storage.scan.InvalidQueryException;

/** Queries of URLs. Bytes that are no ASCII stand for words of the two grammars. */
class UrlFuzz {
  private static final long NOW = 1_521_239_400_000_000L;

  private static final Dataset DATASET =
      new Dataset(Dataset.ALL, "", "", 1, NOW - 1_000_000, NOW, List.of(), Set.of());

  private static final List<TableColumn> COLUMNS = TableColumns.of(List.of());

  private static final List<String> WORDS =
      Stream.concat(
              COLUMNS.stream().map(TableColumn::name),
              Stream.of(
                  "&",
                  "=",
                  "!=",
                  "=~",
                  "<=",
                  ">=",
                  "%22",
                  "\"",
                  "%26",
                  "%",
                  "\\",
                  ",",
                  "/",
                  ":",
                  "orderBy(",
                  "orderByMax(",
                  "orderByMean(",
                  "orderByLimit(",
                  "orderByClosest(",
                  "distinct()",
                  "units(\"UCUM\")",
                  ")",
                  "(a|b)",
                  "1day",
                  "5months",
                  "0.1",
                  "1e300",
                  "now-7days",
                  "max(time)",
                  "2018-03-16T22:00:00Z",
                  "201803162200",
                  "NaN",
                  "stid",
                  "start",
                  "end",
                  "recent",
                  "attime",
                  "within",
                  "bbox",
                  "radius",
                  "units",
                  "vars",
                  "timeformat",
                  "temp|F",
                  "english",
                  "-111,40,5",
                  "%Y-%m-%d",
                  "obrange",
                  "limit",
                  ".qc=mark",
                  "station",
                  "hours",
                  "to",
                  "within",
                  "variable"))
          .toList();

  static Stream<byte[]> seeds() {
    return Stream.of(
            "station%2Ctime%26time%3E%3D1486512000.0%26station%3D%22KSLC%22",
            "time,air_temperature&station=~\"(KSLC|KPVU)\"&time>=now-7days&orderByMean(\"time/1day\")",
            "stid=kslc&start=201803162200&end=201803162359&units=temp|F,english&timeformat=%25s",
            "station=1/KSLC&hours=72&to=2018-03-16T22:30Z&units=english",
            "variable=wind_speed&time=2018-03-16T22:30Z&within=60",
            "radius=WBB,10&attime=201803162200&within=30,30&vars=air_temp")
        .map(text -> text.getBytes(StandardCharsets.UTF_8));
  }

  @MethodSource("seeds")
  @FuzzTest
  void any_text_is_a_request_or_an_invalid_query(byte[] input) {
    String text = text(input);
    try {
      TableRequest request = TableRequest.parse(DATASET, COLUMNS, text, NOW);
      if (request.needed().size() < request.columns().size()) {
        throw new AssertionError("columns are lost: " + text);
      }
      request.query();
    } catch (InvalidQueryException expected) {
      // as it should be
    }
    for (Kind kind : Kind.values()) {
      try {
        MesonetRequest.parse(kind, MesonetRequest.params(text), NOW).stations(List.of());
      } catch (InvalidQueryException expected) {
        // as it should be
      }
    }
    for (Consumer<Params> page :
        List.<Consumer<Params>>of(
            params -> SeriesRequest.parse(params, NOW, Set.of("width")).query(true),
            params -> FieldRequest.parse(params, List.of(), NOW).query())) {
      try {
        page.accept(Params.parse(text));
      } catch (InvalidQueryException expected) {
        // as it should be
      }
    }
  }

  private static String text(byte[] input) {
    var text = new StringBuilder();
    for (byte b : input) {
      if (b >= 0) {
        text.append((char) b);
      } else {
        text.append(WORDS.get((b & 0x7f) % WORDS.size()));
      }
    }
    return text.toString();
  }
}
