package org.mesohub.cli.bench;

import static org.mesohub.cli.bench.BenchTargets.HOURS_PER_DAY;
import static org.mesohub.cli.bench.BenchTargets.MICROS_PER_HOUR;
import static org.mesohub.cli.bench.BenchTargets.any;

import com.google.protobuf.ByteString;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.contract.CommunicationServiceGrpcClient;
import org.mesohub.proto.contract.DatFragment;
import org.mesohub.proto.contract.DateResponse;
import org.mesohub.proto.contract.EmptyRequest;
import org.mesohub.proto.contract.GetRequest;
import org.mesohub.proto.contract.MetaData;
import org.mesohub.proto.contract.PingRequest;
import org.mesohub.proto.contract.PutRequest;
import org.mesohub.proto.contract.QueryParams;
import org.mesohub.proto.contract.Request;
import org.mesohub.proto.contract.Response;
import org.mesohub.proto.contract.StatusCode;

/**
 * Issues the requests of a load test by the legacy (2018) protocol, to any server that speaks it.
 * Days come from {@code getUniqueDateIds}, stations from the rows of one hour.
 */
public final class LegacyBenchCalls implements BenchCalls {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Marks an end user. */
  private static final String SENDER = "external-client";

  private static final int VALUES = 13;

  private final NodeClient client;
  private final BenchQuerySampler choice;
  private final Random random;
  private final int putRows;
  private final List<Long> days = new ArrayList<>();
  private final List<String> stations = new ArrayList<>();
  private long putMicros;

  /**
   * @param putMicros time of the first put's rows
   */
  LegacyBenchCalls(
      NodeClient client, BenchQuerySampler choice, Random random, int putRows, long putMicros) {
    this.client = client;
    this.choice = choice;
    this.random = random;
    this.putRows = putRows;
    this.putMicros = putMicros;
  }

  /** Finds out what there is to ask for; blocks. */
  void look() {
    DateResponse told =
        client.call(
            CommunicationServiceGrpcClient.getUniqueDateIds, EmptyRequest.getDefaultInstance());
    told.getDatesList()
        .forEach(date ->
            days.add(
                LocalDate.parse(
                            date.getDate().replaceAll("\\D", ""), DateTimeFormatter.BASIC_ISO_DATE)
                        .toEpochDay()
                    * Day.MICROS));
    var found = new TreeSet<String>();
    for (int hour = 0; hour < HOURS_PER_DAY && found.isEmpty() && !days.isEmpty(); hour++) {
      long from = days.get(0) + hour * MICROS_PER_HOUR;
      var times = new TimeRange(from, from + MICROS_PER_HOUR);
      var call = new BenchCall(client, System.nanoTime(), client.silenceMax());
      client.await(get(call, times, "", rows -> collect(rows, found)), client.silenceMax());
    }
    stations.addAll(found);
  }

  boolean isEmpty() {
    return days.isEmpty() || stations.isEmpty();
  }

  private static void collect(String rows, Set<String> to) {
    var json = java.util.regex.Pattern.compile("\"STN\":\\s*\"([^\"]+)\"").matcher(rows);
    while (json.find()) {
      to.add(json.group(1));
    }
    if (!rows.startsWith("{")) {
      rows.lines().map(line -> line.split(",", 2)[0].strip()).forEach(to::add);
    }
    to.remove("");
  }

  @Override
  public Future<Long> run(BenchMix.Op op, BenchCall call) {
    return switch (op) {
      case ping -> ping(call);
      case put -> put(call);
      case station, latest -> {
        Random chosen = choice.next();
        TimeRange day = BenchTargets.times(op, days, chosen);
        var condition =
            JsonObject.of("lhs", "STN", "op", "eq", "rhs", JsonArray.of(any(stations, chosen)));
        yield get(call, day, JsonArray.of(condition).encode(), null);
      }
      case hour, day, range -> get(call, BenchTargets.times(op, days, choice.next()), "", null);
      case upload, download ->
          throw new IllegalArgumentException("the 2018 contract does not support objects: " + op);
    };
  }

  /** An empty call, which every program that speaks the contract answers. */
  public static Future<Long> ping(BenchCall call) {
    return call.unary(
            CommunicationServiceGrpcClient.ping,
            Request.newBuilder().setFromSender(SENDER).setPing(PingRequest.newBuilder()).build())
        .map(answered -> 0L);
  }

  private static String time(long micros) {
    return TIME.format(Instant.ofEpochSecond(Math.floorDiv(micros, 1_000_000)));
  }

  private Future<Long> get(
      BenchCall call, TimeRange times, String params, @Nullable Consumer<String> rows) {
    var request =
        Request.newBuilder()
            .setFromSender(SENDER)
            .setGetRequest(
                GetRequest.newBuilder()
                    .setQueryParams(
                        QueryParams.newBuilder()
                            .setFromUtc(time(times.fromMicros()))
                            .setToUtc(time(times.toMicros()))
                            .setParamsJson(params)))
            .build();
    return call.stream(
        CommunicationServiceGrpcClient.getHandler, request, answer -> taken(answer, rows));
  }

  private static long taken(Response answer, @Nullable Consumer<String> rows) {
    if (answer.getCode() == StatusCode.Failed) {
      throw CallException.lost("refused: " + answer.getMsg());
    }
    ByteString data = answer.getDatFragment().getData();
    if (data.isEmpty()) {
      return 0;
    }
    if (rows != null) {
      rows.accept(data.toStringUtf8());
    }
    return count(data.toByteArray());
  }

  /** Rows end with a line, or are objects. */
  private static long count(byte[] text) {
    long lines = 0;
    long objects = 0;
    for (byte letter : text) {
      lines += letter == '\n' ? 1 : 0;
      objects += letter == '}' ? 1 : 0;
    }
    return Math.max(lines, objects);
  }

  private Future<Long> put(BenchCall call) {
    String time = time(putMicros);
    putMicros += 60_000_000L;
    var text = new StringBuilder();
    for (int row = 0; row < putRows; row++) {
      text.append('B').append(row).append(',').append(time).append(",9999.0");
      for (int value = 0; value < VALUES; value++) {
        text.append(',').append(random.nextInt(90)).append('.').append(10 + random.nextInt(90));
      }
      text.append('\n');
    }
    var request =
        Request.newBuilder()
            .setFromSender(SENDER)
            .setPutRequest(
                PutRequest.newBuilder()
                    .setMetaData(
                        MetaData.newBuilder()
                            .setUuid(java.util.UUID.randomUUID().toString())
                            .setNumOfFragment(1)
                            .setMediaType(1))
                    .setDatFragment(
                        DatFragment.newBuilder()
                            .setTimestampUtc(time)
                            .setData(ByteString.copyFrom(text.toString(), StandardCharsets.UTF_8))))
            .build();
    return call.unary(CommunicationServiceGrpcClient.putHandler, request).map(done -> rows(done));
  }

  private long rows(Response done) {
    if (done.getCode() == StatusCode.Failed) {
      throw CallException.lost("refused: " + done.getMsg());
    }
    return putRows;
  }
}
