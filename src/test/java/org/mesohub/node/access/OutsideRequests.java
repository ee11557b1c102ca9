package org.mesohub.node.access;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.util.JsonFormat;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Route;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.mesohub.api.NodeApi;
import org.mesohub.api.Packed;
import org.mesohub.http.HttpRoutes;
import org.mesohub.http.Readiness;
import org.mesohub.http.Web;
import org.mesohub.node.HttpProbe;
import org.mesohub.proto.v1.OwnerResults;
import org.mesohub.proto.v1.PackedStatistics;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.proto.v1.ResultPiece;
import org.mesohub.proto.v1.StatsSeriesList;
import org.mesohub.surface.ProtoSurface;
import org.mesohub.weather.statistics.StatisticsRequest;

/** Lists the routes and RPCs of the public port, and sends the requests of outside-requests.txt. */
final class OutsideRequests {
  /** By Service/Method. */
  static final Map<String, MethodDescriptor> METHODS = methods();

  static final int HUNG = -1;

  private static final long HANG_SECONDS = 120;
  private static final Pattern END =
      Pattern.compile(PrivateParts.LAST_STATION + "|\\bannouncement \\{");
  private static final Pattern STATUS = Pattern.compile("(?i)grpc-status: ?(\\d+)");

  /**
   * @param line as written, with its placeholders
   * @param body empty for a GET
   */
  record Request(String line, String path, String body) {
    static Request of(String line) {
      String[] parts = line.replaceAll("^[!~] | # .*", "").split(" ", 2);
      return new Request(line, parts[0], parts.length > 1 ? parts[1] : "");
    }

    boolean isValid() {
      return !line.startsWith("!");
    }
  }

  /**
   * @param status that of gRPC for an RPC
   * @param text the headers and the decoded body
   */
  record Response(int status, String text) {
    boolean succeeded() {
      return status == 0 || status / 100 == 2 || status / 100 == 3;
    }

    /** Whether an RPC was refused for its caller, or is not served on this port. */
    boolean deniesCaller() {
      return Set.of(7, 12, 16, 404).contains(status);
    }
  }

  private final HttpProbe http;
  private final String token;
  private final Map<String, String> words;

  /**
   * @param token empty for none
   * @param words the values of placeholders
   */
  OutsideRequests(int port, String token, Map<String, String> words) {
    this.http = new HttpProbe(port);
    this.token = token;
    this.words = words;
  }

  static List<Request> listed() throws IOException {
    try (InputStream file = OutsideRequests.class.getResourceAsStream("outside-requests.txt")) {
      return new String(file.readAllBytes(), UTF_8)
          .lines()
          .filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .map(Request::of)
          .toList();
    }
  }

  private static Map<String, MethodDescriptor> methods() {
    var methods = new TreeMap<String, MethodDescriptor>();
    for (FileDescriptor file : assertDoesNotThrow(ProtoSurface::files)) {
      file.getServices().stream()
          .flatMap(service -> service.getMethods().stream())
          .forEach(one -> methods.put(one.getService().getName() + "/" + one.getName(), one));
    }
    return methods;
  }

  /**
   * The paths of the router as regular expressions, and those of the OpenAPI description, which
   * also has the paths below a wildcard and those that are served before the router.
   */
  static Set<String> routes() throws IOException {
    var node =
        (NodeApi)
            Proxy.newProxyInstance(
                NodeApi.class.getClassLoader(),
                new Class<?>[] {NodeApi.class},
                (self, method, args) -> method.getReturnType() == NodeApi.class ? self : null);
    Vertx vertx = Vertx.vertx();
    try (InputStream description = HttpRoutes.class.getResourceAsStream("openapi.json")) {
      var readiness = new Readiness(vertx, Future::succeededFuture);
      var web = new Web(node, (token, right) -> "", () -> 0);
      Stream<String> routed =
          HttpRoutes.router(vertx, readiness, null, web).getRoutes().stream()
              .filter(route -> route.getPath() != null)
              .map(OutsideRequests::path);
      Set<String> described =
          new JsonObject(new String(description.readAllBytes(), UTF_8))
              .getJsonObject("paths")
              .fieldNames();
      var patterns = new TreeSet<String>();
      Stream.concat(routed, described.stream())
          .map(path -> path.replace(".", "\\.").replace("*", ".*"))
          .forEach(path -> patterns.add(path.replaceAll(":\\w+|\\{\\w+}", "[^/]+")));
      return patterns;
    } finally {
      vertx.close().await();
    }
  }

  private static String path(Route route) {
    return route.isExactPath() ? route.getPath() : route.getPath().replace("*", "") + "*";
  }

  private String filled(String text) {
    // A cluster refuses a request id that it has seen.
    String id =
        Base64.getEncoder()
            .encodeToString(UUID.randomUUID().toString().substring(0, 16).getBytes(UTF_8));
    String all =
        text.replace(
                "{ticket}",
                "\"ticket\": {\"requestId\": \""
                    + id
                    + "\", \"origin\": \"{caller}\", \"path\": [\"{caller}\"]}")
            .replace(
                "{readable}",
                "\"readable\": [{\"network\": \"home\", \"shownAs\": \"home\"}], \"nowUs\": {now}, \"revision\": "
                    + StatisticsRequest.REVISION);
    for (var word : words.entrySet()) {
      all = all.replace("{" + word.getKey() + "}", word.getValue());
    }
    return all;
  }

  /** A response that does not end has the status {@link #HUNG}. */
  Response send(Request request) throws Exception {
    var response = new FutureTask<>(() -> exchange(request));
    var reader = new Thread(response);
    reader.setDaemon(true);
    reader.start();
    try {
      return response.get(HANG_SECONDS, TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      response.cancel(true);
      return new Response(HUNG, "");
    }
  }

  private Response exchange(Request request) throws Exception {
    MethodDescriptor method = METHODS.get(request.path);
    var call =
        method == null
            ? http.request(filled(request.path))
            : http.request("/" + method.getService().getFullName() + "/" + method.getName());
    if (method != null) {
      var message = DynamicMessage.newBuilder(method.getInputType());
      JsonFormat.parser().merge(filled(request.body), message);
      byte[] bytes = message.build().toByteArray();
      var frame =
          ByteBuffer.allocate(5 + bytes.length).put((byte) 0).putInt(bytes.length).put(bytes);
      call.header("content-type", "application/grpc-web+proto")
          .POST(BodyPublishers.ofByteArray(frame.array()));
    } else if (!request.body.isEmpty()) {
      call.POST(BodyPublishers.ofString(request.body));
    }
    if (!token.isEmpty()) {
      call.header("authorization", "Bearer " + token);
    }
    HttpResponse<InputStream> response =
        http.client().send(call.build(), HttpResponse.BodyHandlers.ofInputStream());
    var text = new StringBuilder();
    response
        .headers()
        .map()
        .forEach((name, values) -> text.append(name + ": " + String.join(",", values) + "\n"));
    boolean isEndless = request.line.startsWith("~");
    try (InputStream body = response.body()) {
      if (method == null || response.statusCode() != 200) {
        return new Response(response.statusCode(), text + read(body, isEndless));
      }
      var pieces = new ByteArrayOutputStream();
      while (!(isEndless && END.matcher(text).find()) && readFrame(body, method, text, pieces)) {}
      if (pieces.size() > 0) {
        text.append(ownerResults(pieces.toByteArray()));
      }
    }
    var status = STATUS.matcher(text);
    return new Response(status.find() ? Integer.parseInt(status.group(1)) : 0, text.toString());
  }

  /** The text of a compressed result, and of the messages that it holds as bytes. */
  private static String ownerResults(byte[] packed) throws IOException {
    var results = OwnerResults.parseFrom(Packed.unpack(packed, Integer.MAX_VALUE));
    var text = new StringBuilder(results.toString());
    for (PackedStatistics some : results.getStatisticsList()) {
      text.append(
          StatsSeriesList.parseFrom(
              Packed.unpack(some.getRows().toByteArray(), Integer.MAX_VALUE)));
    }
    for (ByteString rows : results.getRowsList()) {
      text.append(QueryResponse.parseFrom(rows));
    }
    return text.toString();
  }

  /**
   * @param pieces receives the data of a {@link ResultPiece}, which is compressed
   */
  private static boolean readFrame(
      InputStream body, MethodDescriptor method, StringBuilder text, ByteArrayOutputStream pieces)
      throws IOException {
    byte[] prefix = body.readNBytes(5);
    if (prefix.length < 5) {
      return false;
    }
    byte[] bytes = body.readNBytes(ByteBuffer.wrap(prefix).getInt(1));
    boolean isTrailer = prefix[0] < 0;
    if (!isTrailer && method.getOutputType().equals(ResultPiece.getDescriptor())) {
      ResultPiece.parseFrom(bytes).getData().writeTo(pieces);
      return true;
    }
    text.append(
        isTrailer
            ? new String(bytes, UTF_8)
            : DynamicMessage.parseFrom(method.getOutputType(), bytes).toString());
    return true;
  }

  private static String read(InputStream body, boolean isEndless) throws IOException {
    var bytes = new ByteArrayOutputStream();
    var piece = new byte[8_192];
    for (int length;
        !(isEndless && END.matcher(bytes.toString(UTF_8)).find())
            && (length = body.read(piece)) >= 0; ) {
      bytes.write(piece, 0, length);
    }
    String text = bytes.toString(ISO_8859_1);
    return text.startsWith("PK") ? unzipped(bytes.toByteArray()) : text;
  }

  private static String unzipped(byte[] workbook) throws IOException {
    Path file = Files.write(Files.createTempFile("response", ".xlsx"), workbook);
    try (var zip = new ZipFile(file.toFile())) {
      var text = new StringBuilder();
      for (ZipEntry part : zip.stream().toList()) {
        text.append(new String(zip.getInputStream(part).readAllBytes(), UTF_8));
      }
      return text.toString();
    } finally {
      Files.delete(file);
    }
  }
}
