package org.mesohub.grpc.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.api.ApiException;
import org.mesohub.grpc.wire.RequestCodec;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutToken;

class UploadOptionsTest {
  private static final long NOW = micros("2024-05-01T12:00:00Z");

  private static long micros(String instant) {
    return Instant.parse(instant).toEpochMilli() * 1_000;
  }

  private static UploadOptions parse(String path, String query) {
    return UploadOptions.parse(path, query, List.of(), "", NOW);
  }

  private static PutHeader header(String query) {
    return parse("/observations", query).header();
  }

  private static PutToken token(String principal, String key, String query) {
    return UploadOptions.parse("/observations", query, List.of(key), principal, NOW)
        .header()
        .getToken();
  }

  @Test
  void everyOptionReachesTheHeader() {
    assertThat(
            header(
                "source=s&licence=CC0-1.0&network=n&station=A+B&zone=America/Denver&date=now"
                    + "&format=csv&mapping=a%3Db;c=%C2%B0%0A&time-format=M/d/yyyy+H:mm&decimal=,"
                    + "&table-interval=10m&dry-run&replace=TRUE&"))
        .isEqualTo(
            PutHeader.newBuilder()
                .setSource("s")
                .setLicence("CC0-1.0")
                .setDefaultNetwork("n")
                .setStation("A B")
                .setZone("America/Denver")
                .setAboutUs(NOW)
                .setFormat("csv")
                .setMapping("a=b;c=°\n")
                .setTimeFormat("M/d/yyyy H:mm")
                .setDecimal(",")
                .setIntervalS(600)
                .setDryRun(true)
                .setReplace(true)
                .setReportQuestions(true)
                .build());
    assertThat(header("timeFormat=x&dryRun=1")).isEqualTo(header("time-format=x&dry-run"));
    assertThat(header("dry-run=false").getDryRun()).isFalse();
  }

  @Test
  void thePathNamesTheSourceUnlessTheParameterDoes() {
    assertThat(parse("/observations/a+b%20%C3%A4.dat", "").header().getSource())
        .isEqualTo("a+b ä.dat");
    assertThat(parse("/observations/", "").header().getSource()).isEqualTo("upload");
    UploadOptions both = parse("/observations/7.dat", "source=roof");
    assertThat(both.header().getSource()).isEqualTo("roof");
    assertThat(both.file()).isEqualTo("7.dat");
  }

  @ParameterizedTest
  @CsvSource({"+02:00,+02:00", "%2B02:00,+02:00", "-07:00,-07:00", "Etc/GMT+7,Etc/GMT+7"})
  void theSignOfAZoneSurvives(String sent, String zone) {
    assertThat(header("zone=" + sent).getZone()).isEqualTo(zone);
  }

  @ParameterizedTest
  @CsvSource({
    "2018-03-16,2018-03-16T00:00:00Z",
    "2018-03-16+02:00,2018-03-16T02:00:00Z",
    "2018-03-16T22:15+02:00,2018-03-16T20:15:00Z",
    "2018-03-16+22:15:30.5+02:00,2018-03-16T20:15:30.5Z",
    "now+1h,2024-05-01T13:00:00Z",
    "now-2d,2024-04-29T12:00:00Z"
  })
  void aPlusInADateIsABlankOrASign(String sent, String instant) {
    assertThat(header("date=" + sent).getAboutUs()).isEqualTo(micros(instant));
  }

  @ParameterizedTest
  @CsvSource({
    "staton=A,unknown parameter 'staton'",
    "zone=UTC&zone=UTC,zone: given more than once",
    "dryRun&dry-run,dry-run: given more than once",
    "dry-run=maybe,dry-run 'maybe'",
    "zone=Mars,zone: \"Mars\"",
    "decimal=x,decimal:",
    "date=now-999999999w,date 'now-999999999w'",
    "date=now-1y,date 'now-1y'",
    "table-interval=0s,table-interval '0s'",
    "table-interval=10,table-interval '10'",
    "station=%FC,station: expected percent-encoded UTF-8",
    "mapping=5%,mapping: expected percent-encoded UTF-8",
    "replace,replace: name the source"
  })
  void aWrongParameterIsNamed(String query, String message) {
    assertThatThrownBy(() -> header(query))
        .isInstanceOf(ApiException.class)
        .hasMessageStartingWith(message);
  }

  @Test
  void aKeyIsAClientOfItsOwnForAPrincipalAndTheMeaningOfTheBody() {
    PutToken token = token("p", "k", "station=A&date=now");
    assertThat(token("p", "k", "date=now&station=A&strict&source=other")).isEqualTo(token);
    assertThat(
            List.of(
                token.getClient(),
                token("q", "k", "station=A&date=now").getClient(),
                token("p", "k".repeat(5_000), "station=A&date=now").getClient(),
                token("p", "k", "station=B&date=now").getClient(),
                token("p", "k", "network=A&date=now").getClient()))
        .doesNotHaveDuplicates();
    assertThat(header("").hasToken()).isFalse();
    assertThatThrownBy(() -> token("p", "", "")).hasMessageStartingWith("Idempotency-Key");
  }

  @Test
  void theDescriptionHasEveryParameter() throws Exception {
    try (InputStream in = getClass().getResourceAsStream("/org/mesohub/http/openapi.json")) {
      var api = new JsonObject(Buffer.buffer(in.readAllBytes()));
      JsonObject shared = api.getJsonObject("components").getJsonObject("parameters");
      assertThat(
              api
                  .getJsonObject("paths")
                  .getJsonObject("/observations")
                  .getJsonObject("post")
                  .getJsonArray("parameters")
                  .stream()
                  .map(one -> ((JsonObject) one).getString("$ref").replaceFirst(".*/", ""))
                  .map(shared::getJsonObject)
                  .filter(one -> one.getString("in").equals("query"))
                  .map(one -> one.getString("name")))
          .isEqualTo(UploadOptions.PARAMETERS);
    }
  }

  @Test
  void aSheetIsReadWithOrWithoutTheMarkOfRelease050() {
    PutHeader header = header("sheet=North/South&format=xlsx");
    assertThat(header.getFormat()).isEqualTo("xlsx");
    PutHeader marked = header.toBuilder().setFormat("xlsx(--sheet needs a newer node)").build();
    assertThat(RequestCodec.options(marked, "").format()).isEqualTo("xlsx");
    assertThat(RequestCodec.options(header, "").hints().settings().sheets())
        .isEqualTo("North/South");
  }
}
