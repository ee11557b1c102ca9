package org.mesohub.node.federation;

import static java.time.temporal.ChronoUnit.HOURS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.federation.OneAnswerOracle.Variable.RAIN;
import static org.mesohub.node.federation.OneAnswerOracle.Variable.TEMPERATURE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.mesohub.node.federation.OneAnswerOracle.Effect;
import org.mesohub.node.federation.OneAnswerOracle.Kind;
import org.mesohub.node.federation.OneAnswerOracle.Question;
import org.mesohub.node.federation.OneAnswerOracle.Rule;
import org.mesohub.node.federation.OneAnswerOracle.Sent;
import org.mesohub.node.federation.OneAnswerOracle.Station;
import org.mesohub.node.federation.OneAnswerOracle.Variable;

/** Draws values, rules and questions. It gives the values and rules to the owner and the oracle. */
final class OneAnswerDraw {
  static final String OWNER = "owner";

  /** These days are whole in every zone. On the third, clocks in the United States go forward. */
  private static final LocalDate FIRST_DAY = LocalDate.parse("2024-03-08");

  private static final int DAYS = 5;
  private static final Instant START = Instant.parse("2024-03-07T00:00:00Z");
  private static final int HOURS_SENT = 24 * (DAYS + 2);

  private final Random random;
  private final Organisations all;
  private final Path folder;
  private final List<Station> stations = new ArrayList<>();
  private final List<String> commands = new ArrayList<>();
  private final Map<Kind, Deque<Station>> unasked = new EnumMap<>(Kind.class);

  OneAnswerDraw(long seed, Organisations all, Path folder) {
    this.random = new Random(seed);
    this.all = all;
    this.folder = folder;
  }

  List<Station> stations() {
    return stations;
  }

  /** The commands that have made a station's rules. */
  List<String> commands(Station station) {
    return commands.stream().filter(command -> command.contains(" " + station + " ")).toList();
  }

  /** A station has each source of a zone that ranks below its own, so that the order matters. */
  void putStations() throws IOException {
    Station recorded = add("hill", "RECORDED");
    recorded.recordedZone = ZoneId.of("Asia/Tokyo");
    recorded.fileZone = ZoneId.of("America/Chicago");
    recorded.longitude = 31;
    Station files = add("hill", "FILES");
    files.fileZone = ZoneId.of("America/Denver");
    files.longitude = 149;
    files.isFahrenheit = true;
    add("hill", "SOLAR").longitude = -122;
    add("hill", "NOWHERE").isFahrenheit = true;
    Station house = add("home", "HOUSE");
    house.recordedZone = ZoneId.of("America/New_York");
    house.holds = true;

    for (Station station : stations) {
      if (station.holds) {
        putChanges(station);
      } else {
        putHours(station);
      }
      if (station.longitude != null) {
        all.run(OWNER, "station set %s --lat 40 --lon=%d".formatted(station, station.longitude));
      }
      if (station.recordedZone != null) {
        all.run(OWNER, "station set %s --time-zone %s".formatted(station, station.recordedZone));
      }
    }
  }

  private Station add(String network, String id) {
    var station = new Station(network, id);
    stations.add(station);
    return station;
  }

  /** Hourly rows with a few gaps. The last values often fail, so that they are not the latest. */
  private void putHours(Station station) throws IOException {
    ZoneId zone = Objects.requireNonNullElse(station.fileZone, ZoneId.of("UTC"));
    var csv =
        new StringBuilder(
            "time,air_temperature[%s],air_temperature_qc,%2$s[mm]/3600s,%2$s_qc\n"
                .formatted(station.isFahrenheit ? "degF" : "Cel", OneAnswerInterfaces.AMOUNT));
    for (int hour = 0; hour < HOURS_SENT; hour += random.nextInt(40) == 0 ? 2 : 1) {
      Instant time = START.plus(hour, HOURS);
      int odds = hour < HOURS_SENT - 2 ? 25 : 3;
      double stored = (station.isFahrenheit ? 30 : 0) + random.nextInt(300) / 10.0;
      stored += random.nextInt(odds) == 0 ? 150 : 0;
      var temperature =
          new Sent(station.isFahrenheit ? (stored - 32) / 1.8 : stored, random.nextInt(odds) == 0);
      double amount = random.nextBoolean() ? 0 : random.nextInt(40) / 10.0;
      var rain = new Sent(random.nextInt(2 * odds) == 0 ? 460 : amount, random.nextInt(odds) == 0);

      station.reports.add(time);
      station.sent(TEMPERATURE).put(time, temperature);
      station.sent(RAIN).put(time, rain);
      csv.append(
          String.format(
              Locale.ROOT,
              "%s,%.1f,%s,%.1f,%s\n",
              LocalDateTime.ofInstant(time, zone),
              stored,
              temperature.isRejected() ? "bad" : "ok",
              rain.value(),
              rain.isRejected() ? "bad" : "ok"));
    }
    Path file = Files.writeString(folder.resolve(station.id + ".csv"), csv);
    all.run(
        OWNER,
        "put %s --network %s --station %s --zone %s"
            .formatted(file, station.network, station.id, zone));
  }

  /**
   * Home Assistant's lines: the humidity changes in most hours, and the temperature now and then.
   */
  private void putChanges(Station station) throws IOException {
    for (String answer : List.of("air=air_temperature[Cel]", "damp=relative_humidity[%]")) {
      assertThat(all.attempt(OWNER, "sensors", "set", "--network", station.network, answer).code())
          .isZero();
    }
    var lines = new StringBuilder();
    for (int hour = 0; hour < HOURS_SENT; hour += random.nextInt(20) == 0 ? 3 : 1) {
      Instant time = START.plus(hour, HOURS).plusSeconds(60L * pick(List.of(0, 2)));
      station.reports.add(time);
      lines.append(line(station, "%,entity_id=damp", 60 + hour % 2, time));
      if (random.nextInt(3) == 0) {
        Instant changed = time.plusSeconds(60L * pick(List.of(0, 25, 45)));
        double value = random.nextInt(15) == 0 ? 85 : random.nextInt(300) / 10.0;
        station.reports.add(changed);
        station.sent(TEMPERATURE).put(changed, new Sent(value, false));
        // Within the second of the humidity, but in a row of its own.
        Instant stamped = changed.equals(time) ? time.plusMillis(200) : changed;
        lines.append(line(station, "°C,entity_id=air", value, stamped));
      }
    }
    Path file = Files.writeString(folder.resolve(station.id + ".lp"), lines);
    all.run(OWNER, "put %s --network %s".formatted(file, station.network));
  }

  private static String line(Station station, String entity, double value, Instant time) {
    return "%s,station=%s value=%s %d000000\n"
        .formatted(entity, station.id, value, time.toEpochMilli());
  }

  /** Gives each variable of each station a bad flag, a good one and an adjustment, in any order. */
  void addRules() {
    for (Station station : stations) {
      for (Variable variable : station.holds ? List.of(TEMPERATURE) : List.of(TEMPERATURE, RAIN)) {
        for (Effect effect :
            shuffled(
                List.of(Effect.BAD, Effect.GOOD, variable == RAIN ? Effect.GAIN : Effect.OFFSET))) {
          addRule(station, variable, effect);
        }
      }
    }
  }

  /** The bounds are dates, or clock times that are no midnights. Neither names a zone. */
  private void addRule(Station station, Variable variable, Effect effect) {
    ZonedDateTime day = FIRST_DAY.plusDays(random.nextInt(DAYS)).atStartOfDay(station.zone());
    boolean isOfDays = random.nextInt(effect == Effect.BAD ? 4 : 2) == 0;
    ZonedDateTime from = isOfDays ? day : day.withHour(3 + random.nextInt(20));
    ZonedDateTime to = isOfDays ? day.plusDays(1) : from.plusHours(1 + random.nextInt(12));
    if (!isOfDays && to.getHour() == 0) {
      to = to.plusHours(1);
    }
    double amount =
        switch (effect) {
          case BAD, GOOD -> 0;
          case OFFSET -> pick(List.of(-2.5, -0.5, 1.5));
          case GAIN -> pick(List.of(1.25, 1.5));
        };
    var rule = new Rule(variable, effect, amount, from.toInstant(), to.toInstant(), isOfDays);
    if (station.rules.contains(rule)) {
      return; // Repeating a command changes nothing.
    }

    station.rules.add(rule);
    String command =
        "%s -s %s -v %s --from %s --to %s --reason test"
            .formatted(
                switch (effect) {
                  case BAD -> "flag --as bad";
                  case GOOD -> "flag --as good";
                  case OFFSET -> "adjust --offset=" + amount + "Cel";
                  case GAIN -> "adjust --gain " + amount;
                },
                station,
                variable == RAIN ? "precipitation" : "temp",
                isOfDays ? from.toLocalDate() : from.toLocalDateTime(),
                isOfDays ? to.toLocalDate() : to.toLocalDateTime());
    commands.add(command);
    all.run(OWNER, command);
  }

  /** So many questions of every kind. A kind has a station again only after all the others. */
  List<Question> questions(int count) {
    var questions = new ArrayList<Question>();
    for (Kind kind : Kind.values()) {
      Deque<Station> left = unasked.computeIfAbsent(kind, absent -> new ArrayDeque<>());
      for (int i = 0; i < count; i++) {
        if (left.isEmpty()) {
          left.addAll(shuffled(stations));
          left.removeIf(station -> kind == Kind.TOTAL && station.holds);
        }
        questions.add(question(kind, left.remove()));
      }
    }

    return questions;
  }

  /** No value equals a threshold, and no two reports are equally near to a moment. */
  private Question question(Kind kind, Station station) {
    boolean isOfRows = kind.compareTo(Kind.MIN) < 0;
    boolean isRain = kind == Kind.TOTAL || (isOfRows && !station.holds && random.nextInt(3) == 0);
    int days = 2 + random.nextInt(DAYS - 1);
    LocalDate from = FIRST_DAY.plusDays(random.nextInt(DAYS - days + 1));
    Instant moment = from.atTime(random.nextInt(24), 10).toInstant(ZoneOffset.UTC);
    double threshold = (kind == Kind.DAY_ABOVE ? 12 : 2) + random.nextInt(14) + 0.025;
    return new Question(
        kind, station, isRain ? RAIN : TEMPERATURE, from, from.plusDays(days), moment, threshold);
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private <T> List<T> shuffled(List<T> items) {
    var copy = new ArrayList<>(items);
    Collections.shuffle(copy, random);
    return copy;
  }
}
