package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.NodeFixture;

/** Requests as erddapy, rerddap and other ERDDAPs send them, byte for byte. */
class ErddapIT {
  private static final String ROWS =
      """
      network,station,time,SLAT,SLON,SELV,TMPF,SKNT
      1,KSLC,2018-03-16T23:50:00Z,40.77,-111.97,1288.00,50.00,10.00
      153,WBB,2018-03-16T23:55:00Z,40.77,-111.85,1465.00,48.20,
      1,KSLC,2018-03-17T00:10:00Z,40.77,-111.97,1288.00,,0.00
      """;

  @TempDir static Path folder;
  private static NodeFixture node;

  @BeforeAll
  static void fill() {
    node = new NodeFixture(folder);
    assertThat(node.put(ROWS.getBytes(StandardCharsets.UTF_8)).getStored()).isEqualTo(3);
  }

  @AfterAll
  static void close() {
    node.close();
  }

  private static HttpResponse<String> get(String path) throws Exception {
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.port() + "/erddap" + path));
    return HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  private static String body(String path) throws Exception {
    HttpResponse<String> response = get(path);
    assertThat(response.statusCode()).as(path + ": " + response.body()).isEqualTo(200);
    return response.body();
  }

  @Test
  void erddapyGetsADataFrame() throws Exception {
    assertThat(
            body(
                "/tabledap/observations.csvp?station%2Ctime%2Cair_temperature%26time%3E%3D1521244000.0"
                    + "%26station%3D%22KSLC%22"))
        .isEqualTo(
            """
            station,time (UTC),air_temperature (degree_C)
            KSLC,2018-03-16T23:50:00Z,10.0
            KSLC,2018-03-17T00:10:00Z,NaN
            """);
    assertThat(body("/info/observations/index.csv"))
        .startsWith("Row Type,Variable Name,Attribute Name,Data Type,Value\n")
        .contains("attribute,air_temperature,standard_name,String,air_temperature\n");
    assertThat(body("/search/index.csv?page=1&itemsPerPage=1000000&searchFor=%22network%20153%22"))
        .contains(",network_153\n")
        .doesNotContain(",network_1\n");
    assertThat(
            body(
                "/search/advanced.csv?page=1&itemsPerPage=1000000&protocol=tabledap&cdm_data_type=(ANY)"
                    + "&minLon=-111.9&maxLon=(ANY)&minLat=(ANY)&maxLat=(ANY)&minTime=&maxTime=&searchFor="))
        .contains(",network_153\n")
        .doesNotContain(",network_1\n");
  }

  @Test
  void rerddapGetsVersionDatasetsAndRows() throws Exception {
    assertThat(body("/version")).isEqualTo("ERDDAP_version=2.25\n");
    JsonObject list = new JsonObject(body("/tabledap/index.json?page=1&itemsPerPage=10000"));
    assertThat(list.getJsonObject("table").getJsonArray("columnNames")).contains("Dataset ID");
    assertThat(body("/tabledap/network_153.csv?time,air_temperature&time%3E=2018-03-16"))
        .isEqualTo("time,air_temperature\nUTC,degree_C\n2018-03-16T23:55:00Z,9.0\n");
    assertThat(body("/tabledap/observations.dds"))
        .startsWith("Dataset {\n  Sequence {\n")
        .contains("    Float64 time;\n")
        .endsWith("  } s;\n} s;\n");
    JsonObject info = new JsonObject(body("/info/network_153/index.json")).getJsonObject("table");
    assertThat(info.getJsonArray("columnNames").encode())
        .isEqualTo("[\"Row Type\",\"Variable Name\",\"Attribute Name\",\"Data Type\",\"Value\"]");
    assertThat(info.getJsonArray("rows").encode())
        .contains(
            "[\"attribute\",\"air_temperature\",\"standard_name\",\"String\",\"air_temperature\"]");
    String query = "?time,air_temperature&time%3E=2018-03-16";
    assertThat(body("/tabledap/network_153.parquetWMeta" + query))
        .startsWith("PAR1")
        .contains("cdm_data_type", "TimeSeries", "standard_name:air_temperature");
    assertThat(body("/tabledap/network_153.parquet" + query))
        .startsWith("PAR1")
        .contains("units:air_temperature")
        .doesNotContain("cdm_data_type");
  }

  @Test
  void filesSayWhereTheirRowsComeFrom() throws Exception {
    for (String type : List.of("parquet", "parquetWMeta", "nc", "ncCF", "geoJson", "htmlTable")) {
      assertThat(body("/tabledap/observations." + type + "?station,time,latitude,longitude"))
          .as(type)
          .containsPattern("(?s)mesohub_sources.{1,16}test");
    }
    assertThat(body("/tabledap/observations.json?station")).doesNotContain("mesohub_sources");
  }

  @Test
  void anotherErddapReadsMetadataAndRowsAsNccsv() throws Exception {
    assertThat(body("/tabledap/observations.nccsvMetadata"))
        .startsWith("*GLOBAL*,Conventions,\"COARDS, CF-1.10, ACDD-1.3, NCCSV-1.2\"\n")
        .contains("\nair_temperature,*DATA_TYPE*,double\n", "\n*END_METADATA*\n")
        .endsWith("*END_DATA*\n");
    assertThat(body("/tabledap/observations.nccsv?station,wind_speed&wind_speed!=NaN"))
        .endsWith("station,wind_speed\nKSLC,5.1444\nKSLC,0.0\n*END_DATA*\n");
  }

  @Test
  void theLatestOfEachStationAndMeansComeSorted() throws Exception {
    assertThat(
            body(
                "/tabledap/observations.csv0?station,time,wind_speed&orderByMax(%22station,time%22)"))
        .isEqualTo("KSLC,2018-03-17T00:10:00Z,0.0\nWBB,2018-03-16T23:55:00Z,NaN\n");
    assertThat(
            body(
                "/tabledap/network_1.csv0?time,wind_speed,air_temperature&orderByMean(%22time/1day%22)"))
        .isEqualTo("2018-03-16T00:00:00Z,5.1444,10.0\n2018-03-17T00:00:00Z,0.0,NaN\n");
  }

  @Test
  void noRowsAreNotFoundInTheWordsThatClientsLookFor() throws Exception {
    HttpResponse<String> none = get("/tabledap/observations.csv?station&station=%22NOPE%22");
    assertThat(none.statusCode()).isEqualTo(404);
    assertThat(none.body())
        .isEqualTo(
            "Error {\n"
                + "    code=404;\n"
                + "    message=\"Not Found: Your query produced no matching results. (nRows ="
                + " 0) Reason: station NOPE is unknown; the nearest names are KSLC, WBB\";\n"
                + "}\n");
    assertThat(get("/tabledap/nope.csv").body())
        .contains("code=404;", "Currently unknown datasetID=nope");
    assertThat(get("/tabledap/observations.csv?nope").body()).contains("code=400;");
    assertThat(get("/griddap/index.csv").statusCode()).isEqualTo(404);
  }

  @Test
  void datasetsAreFoundByCategories() throws Exception {
    String names = body("/categorize/standard_name/index.csv");
    assertThat(names).startsWith("Category,URL\n").contains("\nair_temperature,http://");
    String address = names.replaceFirst("(?s).*\nair_temperature,(\\S+)\n.*", "$1");
    assertThat(body(address.substring(address.indexOf("/categorize"))))
        .startsWith("griddap,Subset,tabledap,")
        .contains(",network_1\n", ",network_153\n");
    assertThat(body("/categorize/institution/network_1/index.csv"))
        .contains(",network_1\n")
        .doesNotContain(",network_153\n");
    assertThat(get("/search/advanced.csv?standard_name=sea_water_salinity").statusCode())
        .isEqualTo(404);
    assertThat(body("/categorize/index.csv")).startsWith("Categorize,URL\ncdm_data_type,http://");
    assertThat(get("/categorize/colour/index.csv").body()).contains("is not an option");
  }

  @Test
  void aBrowserSeesTablesWithLinks() throws Exception {
    assertThat(get("").headers().firstValue("location").orElse("")).endsWith("/info/index.html");
    String list = body("/info/index.html");
    String subset = list.replaceFirst("(?s).*href=\"[^\"]*(/tabledap/network_1.subset)\".*", "$1");
    String stations = get(subset).headers().firstValue("location").orElse("");
    assertThat(body(stations.substring(stations.indexOf("/tabledap"))))
        .contains("<tr><td>1</td><td>KSLC</td></tr>\n</tbody>");
  }

  @Test
  void theLinkToATableLeadsToAPage() throws Exception {
    String link =
        body("/info/index.csv").replaceFirst("(?s).*,http[^,]*(/tabledap/[^,.]+),.*", "$1");
    HttpResponse<String> answer = get(link);
    assertThat(answer.statusCode()).isEqualTo(302);
    String page = answer.headers().firstValue("location").orElseThrow();
    assertThat(body(page.substring(page.indexOf("/info")))).startsWith("<!DOCTYPE html>");
    assertThat(get("/tabledap/nope").statusCode()).isEqualTo(404);
  }

  @Test
  void datasetsAreFoundByTheirVariables() throws Exception {
    for (String words :
        List.of("temperature", "air_temperature", "degree_C", "temperature+-salinity")) {
      assertThat(body("/search/index.csv?page=1&itemsPerPage=1000&searchFor=" + words))
          .as(words)
          .contains(",observations\n", ",network_1\n", ",network_153\n");
    }
    assertThat(body("/search/index.csv?page=1&itemsPerPage=1000&searchFor=wind"))
        .contains(",observations\n", ",network_1\n")
        .doesNotContain(",network_153\n");
    assertThat(get("/search/index.csv?searchFor=salinity").statusCode()).isEqualTo(404);
  }

  @Test
  void raggedNetcdfNamesTheCoordinatesOfEachValue() throws Exception {
    assertThat(body("/tabledap/observations.ncCF?station,time,latitude,longitude,air_temperature"))
        .containsOnlyOnce("coordinates")
        .contains("time latitude longitude");
    assertThat(body("/tabledap/observations.ncCF?station,time,wind_speed"))
        .contains("coordinates\0\0\0\0\2\0\0\0\4time");
  }

  @Test
  void netcdfHasAVariableForEachColumn() throws Exception {
    assertThat(body("/tabledap/observations.nc?station,time,air_temperature"))
        .startsWith("CDF\u0002")
        .contains("station_strlen", "air_temperature");
  }

  @Test
  void rowsWithoutPositionAreNoFeatures() throws Exception {
    JsonObject json =
        new JsonObject(
            body("/tabledap/observations.geoJson?station,longitude,latitude&distinct()"));
    assertThat(json.getJsonArray("features")).hasSize(2);
    assertThat(json.getJsonArray("bbox").encode()).isEqualTo("[-111.97,40.77,-111.85,40.77]");
    assertThat(
            new JsonObject(body("/tabledap/network_1.geoJson?longitude,latitude"))
                .getString("type"))
        .isEqualTo("MultiPoint");
  }

  @Test
  void everyTypeOfTextHasItsHeading() throws Exception {
    String query = "?station,time,wind_speed&station=%22KSLC%22&time%3C2018-03-17";
    String row = "KSLC\t2018-03-16T23:50:00Z\t5.1444\n";
    assertThat(body("/tabledap/observations.tsv" + query))
        .isEqualTo("station\ttime\twind_speed\n\tUTC\tm s-1\n" + row);
    assertThat(body("/tabledap/observations.tsvp" + query))
        .isEqualTo("station\ttime (UTC)\twind_speed (m s-1)\n" + row);
    assertThat(body("/tabledap/observations.tsv0" + query)).isEqualTo(row);
    assertThat(body("/tabledap/observations.jsonlCSV" + query))
        .isEqualTo("[\"KSLC\", \"2018-03-16T23:50:00Z\", 5.1444]\n");
    assertThat(body("/tabledap/observations.jsonlKVP" + query))
        .isEqualTo(
            "{\"station\":\"KSLC\", \"time\":\"2018-03-16T23:50:00Z\", \"wind_speed\":5.1444}\n");
    assertThat(body("/tabledap/observations.das"))
        .startsWith("Attributes {\n s {\n  network {\n")
        .contains("  wind_speed {\n    Float64 _FillValue NaN;\n", "    String units \"m s-1\";\n")
        .endsWith("  }\n}\n");
  }

  @Test
  void functionsSortPickAndAddUp() throws Exception {
    String table = "/tabledap/observations.csv0?station,time,wind_speed";
    String first = "KSLC,2018-03-16T23:50:00Z,5.1444\n";
    String last = "KSLC,2018-03-17T00:10:00Z,0.0\n";
    String other = "WBB,2018-03-16T23:55:00Z,NaN\n";
    assertThat(body(table + "&orderByDescending(%22station,time%22)"))
        .isEqualTo(other + last + first);
    assertThat(body(table + "&orderByMin(%22station,time%22)")).isEqualTo(first + other);
    assertThat(body(table + "&orderByMinMax(%22station,time%22)&station=%22KSLC%22"))
        .isEqualTo(first + last);
    assertThat(body(table + "&orderBySum(%22station,time/1year%22)&station=%22KSLC%22"))
        .isEqualTo("KSLC,2018-01-01T00:00:00Z,5.1444\n");
    assertThat(get(table + "&orderBySum(%22station%22)").body())
        .contains("code=400;", "times cannot be summed");
    assertThat(
            body(
                "/tabledap/observations.csv?station,time,wind_speed&orderByCount(%22station%22)"
                    + "&orderByMax(%22time%22)"))
        .isEqualTo("station,time,wind_speed\n,count,count\nKSLC,2.0,2.0\n");
  }

  @Test
  void unitsAndVariablesCanBeAskedForByWhatIsSaidOfThem() throws Exception {
    assertThat(body("/tabledap/network_153.csvp?time,air_temperature&units(%22UCUM%22)"))
        .isEqualTo("time (UTC),air_temperature (Cel)\n2018-03-16T23:55:00Z,9.0\n");
    assertThat(
            body(
                "/tabledap/network_153.csv0?station"
                    + "&addVariablesWhere(%22standard_name%22,%22air_temperature%22)"))
        .isEqualTo("WBB,9.0\n");
  }
}
