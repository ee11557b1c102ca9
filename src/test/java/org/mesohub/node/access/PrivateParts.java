package org.mesohub.node.access;

import static java.util.Map.entry;

import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Stores the network {@code home}, with a distinct marker in every kind of private thing. */
final class PrivateParts {
  /** Of the last commit, so that an endless response has been read in full when it appears. */
  static final String LAST_STATION = "FINAL";

  /** The one value that everybody may read. */
  static final Pattern PUBLIC_VALUE = number("10.4729");

  static final String AUTHOR = "zqauthor";

  private static final Map<String, Pattern> MARKERS =
      Map.ofEntries(
          entry("a private network", word("zqvault")),
          entry("its station", word("zqsafe")),
          entry("its value", number("13.7193")),
          entry("a note", word("zqnote")),
          entry("an attribute", word("zqgate")),
          entry("an attribute's value", word("zqcode")),
          entry("the reason of a record", word("zqmoved")),
          entry("the reason of a flag", word("zqfrost")),
          entry("the reason of an adjustment", word("zqdrift")),
          entry("the reason of a maintenance", word("zqmast")),
          entry("an author", word(AUTHOR)),
          entry("an indoor column", word("zqden")),
          entry("its number", number("21.3791")),
          entry("its sensor record", word("zqmodel")),
          entry("an unknown column", word("zqpump")),
          entry("an unknown number", number("47.1583")),
          entry("an unknown text", word("zqtext")),
          entry("a private column", word("zqpool")),
          entry("a private number", number("26.5417")),
          entry("a withheld variable", word("soil_temperature")),
          entry("a withheld number", number("17.6239")),
          entry("the heading of a column that became indoor", word("zqattic")),
          entry("its earlier versions", number("19.8347")),
          entry("a flagged column", word("zqvalve")),
          entry("an alert rule", word("zqalert")),
          entry("a source file", word("zqfile")));

  private PrivateParts() {}

  private static Pattern word(String word) {
    return Pattern.compile(word, Pattern.CASE_INSENSITIVE);
  }

  /** As a decimal or unscaled, and not as a part of a time or a hash. */
  private static Pattern number(String decimal) {
    return Pattern.compile("(?<![0-9a-f.])" + decimal.replace(".", "\\.?") + "0*(?![0-9a-f])");
  }

  static Set<String> all() {
    return MARKERS.keySet();
  }

  /** The private things whose markers are in a response, and not in its request. */
  static Set<String> in(String response, String request) {
    var found = new TreeSet<>(all());
    found.removeIf(name ->
        !MARKERS.get(name).matcher(response).find() || MARKERS.get(name).matcher(request).find());
    return found;
  }

  /**
   * @param author a client of {@link #AUTHOR} with all rights
   * @return the values of the placeholders in requests
   */
  static Map<String, String> plant(Client author) throws Exception {
    Instant now = Instant.now().truncatedTo(ChronoUnit.MINUTES);
    LocalDate today = LocalDate.ofInstant(now.minusSeconds(600), ZoneOffset.UTC);
    String days = " --from=" + today.minusDays(3) + " --to=" + today.plusDays(2);
    putRow(author, "zqvault", "ZQSAFE", "13.7193");
    String rows =
        "# zqfile\nstation,time,latitude,longitude,air_temperature[Cel],relative_humidity[%],soil_temperature[Cel],"
            + "indoor_zqden[Cel],private_zqpool[Cel],zqpump,zqvalve,door,Zqattic\n";
    for (int minutes : List.of(2 * 24 * 60, 20, 10)) {
      rows +=
          "ROOF,%s,40,-111,10.4729,50,17.6239,21.3791,26.5417,47.1583,3,zqtext,19.8347\n"
              .formatted(now.minusSeconds(60L * minutes));
    }
    author.ok("put - --network=home --column=Zqattic=air_temperature[Cel]#1", rows);
    String early = first(author, "ObservationService/Commits", "commits", "commit");
    author.ok("sensors set home/ROOF Zqattic=indoor --apply");
    author.ok("station set home/ROOF --attribute=zqgate=zqcode --name=Roof --reason=zqmoved");
    author.ok("flag -s home/ROOF -v relative_humidity --as=suspect --reason=zqfrost" + days);
    author.ok("adjust -s home/ROOF -v relative_humidity --offset=1% --reason=zqdrift" + days);
    for (String variable : List.of("zqvalve", "indoor_zqden", "soil_temperature")) {
      author.ok("flag -s home/ROOF --as=suspect --reason=odd -v " + variable + days);
    }
    author.ok("alerts zqalert --set=silent --network=home --webhook=http://127.0.0.1:1/");
    author
        .post(
            "/mesohub.v1.StationService/Edit",
            """
            {"edits": [
              {"network": "home", "station": "ROOF", "note": "zqnote"},
              {"network": "home", "station": "ROOF", "maintenance": true, "reason": "zqmast", "fromUs": 1000000, "toUs": 2000000},
              {"network": "home", "station": "ROOF", "dismissal": {"alert": "zqalert"}},
              {"network": "home", "station": "ROOF", "sensor": {"variable": "indoor_zqden", "model": "zqmodel"}}]}\
            """)
        .expect(200);
    author.ok("access withhold home soil_temperature");
    var words = new HashMap<String, String>();
    words.put("early", early);
    words.put("source", sourceOfRoof(author));
    words.put("now", now.toEpochMilli() + "000");
    words.put("month", today.toString().substring(0, 7));
    words.put("from", today.minusDays(3).toString());
    words.put("to", today.plusDays(2).toString());
    words.put("start", words.get("from").replace("-", "") + "0000");
    words.put("end", words.get("to").replace("-", "") + "0000");
    putRow(author, "home", LAST_STATION, "1");
    return words;
  }

  static void putRow(Client client, String network, String station, String value) {
    client.ok(
        "put - --network=" + network,
        "station,time,latitude,longitude,air_temperature[Cel]\n%s,%s,40.1,-111,%s\n"
            .formatted(
                station, Instant.now().minusSeconds(600).truncatedTo(ChronoUnit.MINUTES), value));
  }

  private static String first(Client client, String method, String list, String field) {
    return new JsonObject(client.post("/mesohub.v1." + method, "{}").expect(200).text())
        .getJsonArray(list)
        .getJsonObject(0)
        .getString(field);
  }

  private static String sourceOfRoof(Client client) throws Exception {
    var calls = new OutsideRequests(client.port(), client.token(), Map.of());
    for (MatchResult id :
        Pattern.compile("sources/[^,\"\\s]+").matcher(client.ok("objects")).results().toList()) {
      var get = OutsideRequests.Request.of("ObjectService/Get {\"id\": \"" + id.group() + "\"}");
      if (calls.send(get).text().contains("zqfile")) {
        return id.group();
      }
    }
    throw new AssertionError("the source file of ROOF was not kept");
  }
}
