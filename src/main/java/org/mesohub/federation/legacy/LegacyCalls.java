package org.mesohub.federation.legacy;

import com.google.protobuf.ByteString;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.GrpcClientResponse;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.federation.peer.LegacyFilterSupport;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerFailure;
import org.mesohub.format.ForeignText;
import org.mesohub.grpc.ContractDays;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.contract.CommunicationServiceGrpcClient;
import org.mesohub.proto.contract.DateResponse;
import org.mesohub.proto.contract.Dates;
import org.mesohub.proto.contract.EmptyRequest;
import org.mesohub.proto.contract.GetRequest;
import org.mesohub.proto.contract.QueryParams;
import org.mesohub.proto.contract.Request;
import org.mesohub.proto.contract.Response;
import org.mesohub.proto.contract.StatusCode;
import org.mesohub.storage.scan.Selection;

/**
 * The sequential calls of one query to a legacy (2018) peer. Confined to the calling context. Fails
 * with {@code PeerFailure}.
 */
final class LegacyCalls {

  private static final long DAY_BYTES_MAX = 32L << 20;

  /** Maximum length of a peer's message that is quoted in an error, or read as "no rows". */
  private static final int MESSAGE_CHARS_MAX = 200;

  /** Timeout of a call if the client has no deadline. */
  private static final long CALL_MS = 60_000;

  /** Maximum number of stations in a filter; beyond it, all stations are requested. */
  private static final int STATIONS_MAX = 100;

  private static final int DATE_DIGITS = 8;

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final PeerClient client;
  private final String self;
  private final List<StationSelector> stations;
  private final long deadlineNanos;
  private final long dayBytesMax;
  private @Nullable GrpcClientRequest<?, ?> request;
  private boolean closed;

  /**
   * @param self name of this cluster
   * @param stations the stations to request; empty for all
   * @param deadlineNanos the client's deadline; Long.MAX_VALUE for none
   */
  LegacyCalls(PeerClient client, String self, List<StationSelector> stations, long deadlineNanos) {
    this(client, self, stations, deadlineNanos, DAY_BYTES_MAX);
  }

  LegacyCalls(
      PeerClient client,
      String self,
      List<StationSelector> stations,
      long deadlineNanos,
      long dayBytesMax) {
    this.dayBytesMax = dayBytesMax;
    this.client = client;
    this.self = self;
    this.stations = stations;
    this.deadlineNanos = deadlineNanos;
  }

  /** The days that the cluster lists, as epoch days. */
  Future<List<Integer>> listedDays() {
    return client
        .<EmptyRequest, DateResponse>open(CommunicationServiceGrpcClient.getUniqueDateIds)
        .compose(opened -> {
          adopt(opened);
          opened.headers().set(ContractDays.SCOPE_HEADER, ContractDays.LOCAL);
          return opened.send(EmptyRequest.getDefaultInstance());
        })
        .compose(response -> response.last())
        .map(listed -> listed.getDatesList().stream().map(LegacyCalls::epochDay).toList());
  }

  /** The listed days and their neighbours, ascending: some clusters count days in local time. */
  Future<SortedSet<Integer>> days() {
    return listedDays()
        .map(listed -> {
          SortedSet<Integer> days = new TreeSet<>();
          listed.forEach(day -> days.addAll(List.of(day - 1, day, day + 1)));
          return days;
        })
        .recover(e -> {
          PeerFailure failure = PeerClient.failure(e);
          return Future.failedFuture(
              failure.state() == State.REFUSED
                  ? new PeerFailure(
                      State.REFUSED,
                      "it does not list its days: query at most %d days"
                          .formatted(LegacyRows.UNLISTED_DAYS_MAX))
                  : failure);
        });
  }

  private static int epochDay(Dates date) {
    String digits = date.getDate().replaceAll("\\D", "");
    try {
      return (int)
          LocalDate.parse(
                  digits.substring(0, Math.min(DATE_DIGITS, digits.length())),
                  DateTimeFormatter.BASIC_ISO_DATE)
              .toEpochDay();
    } catch (DateTimeException e) {
      throw new PeerFailure(
          State.PARTIAL,
          "its list of days has '%.40s', which is not yyyyMMdd: query at most %d days"
              .formatted(date.getDate(), LegacyRows.UNLISTED_DAYS_MAX));
    }
  }

  /** Fetches the rows of a range, rounded outwards to seconds, as the text of each message. */
  Future<List<byte[]>> rows(TimeRange range) {
    return client
        .legacyFilter()
        .fetch(
            stationFilter().toList(),
            (ids, sample) ->
                client
                    .<Request, Response>open(CommunicationServiceGrpcClient.getHandler)
                    .compose(opened -> send(opened, range, ids, sample)));
  }

  private Future<List<byte[]>> send(
      GrpcClientRequest<Request, Response> opened,
      TimeRange range,
      List<String> ids,
      boolean sample) {
    adopt(opened);
    Promise<List<byte[]>> promise = Promise.promise();
    Selection selection = sentSelection(range, ids);
    client.legacyQueries().begin(selection);
    promise.future().onComplete(done -> client.legacyQueries().end(selection, done.succeeded()));
    opened
        .response()
        .onSuccess(response -> listen(opened, response, promise, sample))
        .onFailure(e -> promise.tryFail(PeerClient.failure(e)));
    opened.end(
        Request.newBuilder()
            .setFromSender(self)
            .setOriginalSender(self)
            .setGetRequest(
                GetRequest.newBuilder()
                    .setQueryParams(
                        QueryParams.newBuilder()
                            .setFromUtc(time(range.fromMicros()))
                            .setToUtc(time(range.toMicros() + 999_999))
                            .setParamsJson(params(ids))))
            .build());
    return promise.future();
  }

  /** The selection as the receiver parses it from the request, for loop detection. */
  private static Selection sentSelection(TimeRange range, List<String> ids) {
    var seconds =
        new TimeRange(
            second(range.fromMicros()) * 1_000_000, second(range.toMicros() + 999_999) * 1_000_000);
    return Selection.ALL
        .withRange(seconds)
        .withStations(ids.stream().map(id -> new StationSelector("", id)).toList());
  }

  private long millisLeft() {
    return deadlineNanos == Long.MAX_VALUE
        ? CALL_MS
        : Math.max(1, (deadlineNanos - System.nanoTime()) / 1_000_000);
  }

  /** Makes a call the current one and sets its deadline; cancels it if this is already closed. */
  private void adopt(GrpcClientRequest<?, ?> opened) {
    request = opened;
    if (closed) {
      opened.cancel();
      throw new PeerFailure(State.PARTIAL, "the rest of the response was cancelled");
    }
    opened.timeout(millisLeft(), TimeUnit.MILLISECONDS);
  }

  private void listen(
      GrpcClientRequest<Request, Response> opened,
      GrpcClientResponse<Request, Response> response,
      Promise<List<byte[]>> promise,
      boolean sample) {
    var texts = new ArrayList<byte[]>();
    var bytes = new AtomicLong();
    response.handler(reply -> {
      if (promise.future().isComplete()) {
        return;
      }
      ByteString data = payload(reply);
      if (isRefusal(reply)) {
        String message = reply.getMsg().isBlank() ? "code " + reply.getCodeValue() : reply.getMsg();
        promise.tryFail(
            new PeerFailure(
                State.REFUSED,
                "it returned: "
                    + message.substring(0, Math.min(MESSAGE_CHARS_MAX, message.length()))));
      } else if (bytes.addAndGet(reply.getSerializedSize()) > dayBytesMax) {
        promise.tryFail(
            new PeerFailure(
                State.PARTIAL, "its response for one day is too large: narrow the query"));
        opened.cancel();
      } else if (!meansNoRows(data)) {
        texts.add(data.toByteArray());
        if (sample) {
          promise.tryComplete(texts);
          opened.cancel();
        }
      }
    });
    PeerClient.settle(response, promise, texts);
  }

  /** Whether a response has a failure code and does not explain it as "no rows". */
  private static boolean isRefusal(Response response) {
    if (response.getCode() != StatusCode.Failed && response.getCode() != StatusCode.UNRECOGNIZED) {
      return false;
    }
    ByteString reason =
        response.getMsg().isBlank() ? response.getDatFragment().getData() : response.getMsgBytes();
    return reason.isEmpty() || !meansNoRows(reason);
  }

  /**
   * The text to read rows from: the data, or else {@code msg}, unless that only accompanies an
   * explicit success code.
   */
  private static ByteString payload(Response response) {
    ByteString data = response.getDatFragment().getData();
    ByteString msg = response.getMsgBytes();
    if (!data.isEmpty() || msg.isEmpty()) {
      return data;
    }
    return response.getCode() == StatusCode.Unknown
            || LegacyFilterSupport.firstStation(List.of(msg.toByteArray())) != null
        ? msg
        : data;
  }

  private static boolean meansNoRows(ByteString text) {
    return text.size() <= MESSAGE_CHARS_MAX && ForeignText.isNothing(text.toStringUtf8());
  }

  private static String time(long micros) {
    return TIME.format(Instant.ofEpochSecond(second(micros)));
  }

  private static long second(long micros) {
    return Math.floorDiv(micros, 1_000_000L);
  }

  /** The station ids to send; empty if there are too many. Other filters are applied locally. */
  private Stream<String> stationFilter() {
    return stations.size() > STATIONS_MAX
        ? Stream.empty()
        : stations.stream().map(StationSelector::station).distinct();
  }

  private static String params(List<String> ids) {
    return ids.isEmpty()
        ? ""
        : JsonArray.of(JsonObject.of("lhs", "STN", "op", "eq", "rhs", ids)).encode();
  }

  void close() {
    closed = true;
    GrpcClientRequest<?, ?> opened = request;
    if (opened != null) {
      opened.cancel();
    }
  }
}
