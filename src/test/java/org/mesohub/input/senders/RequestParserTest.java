package org.mesohub.input.senders;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestParserTest {
  private static final String POST = "POST /data/report/k+secret/ HTTP/1.1\r\n";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET /weatherstation/updateweatherstation.php?ID=1&PASSWORD=k%2Bsecret&t=a+b&v=5.5 HTTP/1.1\r\nHost: \r\n\r\n",
        "GET /updateweatherstation.phpID=1&PASSWORD=k+secret&t=a%20b&v=5.5 HTTP/1.0 \r\n\r\n",
        "GET /updateweatherstation.aspPASSWORD=k+secret&t=a b&v=5.5 HTTP/1.0\n\n",
        "GET ID=1&PASSWORD=k+secret&t=a b&v=5.5 HTTP/1.1\nHost: x\n\n",
        "GET /automaticreading?siteid=1&siteAuthenticationKey=k+secret&t=a+b&v=5.5 HTTP/1.1\n\n",
        "GET /data/report/k+secretstationtype=A&t=a+b&v=5.5 HTTP/1.1\r\n\r\n",
        "GET /data/report/k+secret/t=a+b&v=5.5 HTTP/1.1\r\n\r\n",
        "GET /data/report/k+secret&PASSKEY=A&t=a+b&v=5.5 HTTP/1.1\r\n\r\n",
        "GET /data/report/k+secret?\r\n&t=a+b&bad=%z&v=5\n.5\r\n HTTP/1.1\r\n\r\n",
        POST + "content-length:11\r\n\r\nt=a+b&v=5.5",
        POST + "Transfer-Encoding: chunked\r\n\r\n9\r\nt=a+b&v=5\r\n2\r\n.5\r\n0\r\n"
      })
  void a_malformed_request_is_read_once_it_is_complete_and_not_before(String text) {
    ConsoleRequest request = Objects.requireNonNull(RequestParser.parse(text, false));
    assertThat(request.keys()).containsExactly("k+secret");
    assertThat(request.fields()).containsAllEntriesOf(Map.of("t", "a b", "v", "5.5"));
    assertThat(request.fields() + " " + request).doesNotContain("secret");
    for (int length = 0; length < text.length(); length++) {
      String start = text.substring(0, length);
      assertThat(RequestParser.isForeign(start)).isFalse();
      assertThat(RequestParser.parse(start, false)).as(start).isNull();
    }
  }

  @Test
  void a_pause_ends_only_a_request_that_states_no_length() {
    assertThat(RequestParser.parse("GET /?v=5 HTTP/1.1\r\n", true)).isNotNull();
    assertThat(RequestParser.parse(POST + "\r\nv=5", true)).isNotNull();
    assertThat(RequestParser.parse("GET /?v=5", true)).isNull();
    assertThat(RequestParser.parse(POST + "Content-Length: 5\r\n\r\nv=5", true)).isNull();
    assertThat(RequestParser.isForeign("\u0016\u0003\u0001 a TLS hello")).isTrue();
  }

  @Test
  void a_request_has_one_guess_at_a_password_and_keeps_no_copy_of_its_key() {
    var request =
        ConsoleRequest.of("/?PASSWORD=12345678&password=b&PASSKEY=c&x=12345678&y=1", "", List.of());
    assertThat(request.keys()).containsExactly("12345678");
    assertThat(request.fieldsWithout("12345678")).containsOnlyKeys("PASSKEY", "y");
  }

  @Test
  void any_mixture_of_fragments_is_a_request_or_incomplete() {
    String[] parts = {
      "/",
      "data/report/",
      "?",
      "&",
      "=",
      "ID=",
      "%",
      "%4",
      "%24",
      ".php",
      " ",
      "\n",
      "\r\n\r\n",
      "f\n",
      " HTTP/1.1\n",
      "Content-Length: 3\n",
      "Transfer-Encoding: chunked\n",
      "0\n",
      "PASSWORD=",
      "\u00ff"
    };
    int complete = 0;
    for (int seed = 0; seed < 3_000; seed++) {
      var random = new Random(seed);
      var text = new StringBuilder(seed % 2 == 0 ? "GET " : "POST ");
      random.ints(30, 0, parts.length).forEach(part -> text.append(parts[part]));
      complete += RequestParser.parse(text.toString(), true) == null ? 0 : 1;
    }
    assertThat(complete).isBetween(500, 2_900);
  }
}
