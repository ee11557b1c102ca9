package org.mesohub.node.widest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.TextFormat;
import com.google.protobuf.WireFormat;
import io.vertx.grpc.reflection.v1.ServerReflectionRequest;
import io.vertx.grpc.reflection.v1.ServerReflectionResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.node.HttpProbe;

/**
 * Makes the widest and deepest requests of every method that a node lists by reflection. No text in
 * them is an address.
 */
final class MessageProbes {
  private static final String GRPC_WEB = "application/grpc-web+proto";
  private static final int MESSAGE_BYTES = 4_000_000;
  private static final int JSON_BYTES = 60_000;

  /** Few enough for most lists to be parsed, so that the method itself sees them. */
  private static final int ENTRIES = 100_000;

  /** What a type of request needs to be valid. The other reads select everything when empty. */
  private static final Map<String, String> ORDINARY =
      Map.of(
          "StatsRequest", "variables: 'air_temperature' every: 'hour'",
          "ReportRequest", "station: 'wide/W'",
          "WorkbookRequest", "networks: 'wide'",
          "FollowRequest", "after_commit: 1",
          "DeleteRequest", "dry_run: true",
          // A valid host would restart the node as a cluster.
          "InviteNodeRequest", "host: 'not a host'");

  private final HttpProbe http;
  private final Map<String, FileDescriptorProto> sources = new HashMap<>();
  private final Map<String, FileDescriptor> files = new HashMap<>();

  MessageProbes(HttpProbe http) {
    this.http = http;
  }

  /** The probes of each method, by its path. */
  Map<String, List<Probe>> all() throws Exception {
    var all = new TreeMap<String, List<Probe>>();
    var listed = reflect(ServerReflectionRequest.newBuilder().setListServices(""));
    for (var service : listed.getListServicesResponse().getServiceList()) {
      String name = service.getName();
      var found = reflect(ServerReflectionRequest.newBuilder().setFileContainingSymbol(name));
      var names = new ArrayList<String>();
      for (ByteString bytes : found.getFileDescriptorResponse().getFileDescriptorProtoList()) {
        FileDescriptorProto source = FileDescriptorProto.parseFrom(bytes);
        sources.put(source.getName(), source);
        names.add(source.getName());
      }
      String simple = name.substring(name.lastIndexOf('.') + 1);
      for (MethodDescriptor method : file(names.get(0)).findServiceByName(simple).getMethods()) {
        String head = "POST /" + name + "/" + method.getName();
        all.put(head, probes(head, method));
      }
    }
    return all;
  }

  private ServerReflectionResponse reflect(ServerReflectionRequest.Builder request)
      throws IOException {
    String path = "/grpc.reflection.v1.ServerReflection/ServerReflectionInfo";
    byte[] message = framed(request.build().toByteString()).toByteArray();
    byte[] reply =
        http.send(
                http.request(path, "content-type", GRPC_WEB)
                    .POST(BodyPublishers.ofByteArray(message)))
            .bytes();
    return ServerReflectionResponse.parseFrom(
        ByteBuffer.wrap(reply, 5, ByteBuffer.wrap(reply).getInt(1)));
  }

  private FileDescriptor file(String name) throws Exception {
    if (!files.containsKey(name)) {
      var imported = new ArrayList<FileDescriptor>();
      for (String dependency : sources.get(name).getDependencyList()) {
        imported.add(file(dependency));
      }
      files.put(
          name,
          FileDescriptor.buildFrom(sources.get(name), imported.toArray(FileDescriptor[]::new)));
    }
    return files.get(name);
  }

  private static List<Probe> probes(String head, MethodDescriptor method) throws IOException {
    Descriptor type = method.getInputType();
    var builder = DynamicMessage.newBuilder(type);
    TextFormat.merge(ORDINARY.getOrDefault(type.getName(), ""), builder);
    ByteString ordinary = builder.build().toByteString();
    var probes = new ArrayList<Probe>();
    probes.add(new Probe("ordinary", head, headers(head), framed(ordinary)::toByteArray, true));
    probes.add(binary("deep groups", head, () -> framed(repeat("{", JSON_BYTES))));
    probes.add(json("deep JSON", head, "{\"a\":[".repeat(JSON_BYTES / 6)));
    for (List<FieldDescriptor> path : paths(type, List.of())) {
      String name = path.stream().map(FieldDescriptor::getName).collect(Collectors.joining("."));
      // A stream begins with a message that has its first field.
      FieldDescriptor first = type.getFields().get(0);
      ByteString opening =
          method.isClientStreaming() && isMessage(first) && !path.get(0).equals(first)
              ? framed(field(first, ByteString.EMPTY))
              : ByteString.EMPTY;
      values(path.get(path.size() - 1))
          .forEach((kind, value) ->
              probes.add(
                  binary(
                      kind + " in " + name,
                      head,
                      () -> opening.concat(framed(ordinary.concat(nested(path, value.get())))))));
      if (path.size() == 1 && path.get(0).isRepeated() && isMessage(path.get(0))) {
        String entries = "{},".repeat(JSON_BYTES / 3);
        probes.add(json("wide JSON in " + name, head, "{\"" + name + "\":[" + entries + "{}]}"));
      }
    }
    return probes;
  }

  /** The paths to all fields of a type and of the types within it, each type once on a path. */
  private static List<List<FieldDescriptor>> paths(Descriptor type, List<FieldDescriptor> outer) {
    var paths = new ArrayList<List<FieldDescriptor>>();
    for (FieldDescriptor field : type.getFields()) {
      List<FieldDescriptor> path = Stream.concat(outer.stream(), Stream.of(field)).toList();
      paths.add(path);
      if (isMessage(field)
          && path.stream().noneMatch(one -> one.getContainingType() == field.getMessageType())) {
        paths.addAll(paths(field.getMessageType(), path));
      }
    }
    return paths;
  }

  /** The largest contents of a field, serialized with its tags. */
  private static Map<String, Supplier<ByteString>> values(FieldDescriptor field) {
    var values = new TreeMap<String, Supplier<ByteString>>();
    if (field.isRepeated()) {
      values.put("distinct entries", () -> entries(field));
      if (isMessage(field)) {
        ByteString empty = field(field, ByteString.EMPTY);
        values.put("empty entries", () -> repeat(empty, MESSAGE_BYTES / empty.size()));
      }
    } else if (isDelimited(field) && !isMessage(field)) {
      values.put("long text", () -> field(field, repeat("x", MESSAGE_BYTES)));
    } else if (!isMessage(field)) {
      values.put("large number", () -> entry(field, Integer.MAX_VALUE));
    }
    return values;
  }

  private static ByteString entries(FieldDescriptor field) {
    var out = ByteString.newOutput();
    try {
      for (int i = 0; i < ENTRIES && out.size() < MESSAGE_BYTES; i++) {
        entry(field, i).writeTo(out);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return out.toByteString();
  }

  /** A value of a field that differs for each number. A message has only its first two texts. */
  private static ByteString entry(FieldDescriptor field, int number) {
    if (isMessage(field)) {
      return field(
          field,
          field.getMessageType().getFields().stream()
              .filter(one -> one.getType() == FieldDescriptor.Type.STRING)
              .limit(2)
              .map(one -> entry(one, number))
              .reduce(ByteString.EMPTY, ByteString::concat));
    }
    if (isDelimited(field)) {
      return field(field, ByteString.copyFromUtf8("x" + number));
    }
    return written(out -> {
      switch (field.getLiteType().getWireType()) {
        case WireFormat.WIRETYPE_FIXED64 -> out.writeDouble(field.getNumber(), number);
        case WireFormat.WIRETYPE_FIXED32 -> out.writeFloat(field.getNumber(), (float) number);
        default -> out.writeInt32(field.getNumber(), number);
      }
    });
  }

  /** Puts the serialized last field of a path into the messages that lead to it. */
  private static ByteString nested(List<FieldDescriptor> path, ByteString last) {
    ByteString bytes = last;
    for (int i = path.size() - 2; i >= 0; i--) {
      bytes = field(path.get(i), bytes);
    }
    return bytes;
  }

  private static boolean isMessage(FieldDescriptor field) {
    return field.getType() == FieldDescriptor.Type.MESSAGE;
  }

  private static boolean isDelimited(FieldDescriptor field) {
    return field.getLiteType().getWireType() == WireFormat.WIRETYPE_LENGTH_DELIMITED;
  }

  private static ByteString field(FieldDescriptor field, ByteString content) {
    return written(
            out -> {
              out.writeTag(field.getNumber(), WireFormat.WIRETYPE_LENGTH_DELIMITED);
              out.writeUInt32NoTag(content.size());
            })
        .concat(content);
  }

  private interface Writing {
    void to(CodedOutputStream out) throws IOException;
  }

  /** At most a tag and a number. */
  private static ByteString written(Writing writing) {
    byte[] bytes = new byte[16];
    var out = CodedOutputStream.newInstance(bytes);
    try {
      writing.to(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return ByteString.copyFrom(bytes, 0, out.getTotalBytesWritten());
  }

  private static ByteString repeat(String text, int times) {
    return ByteString.copyFromUtf8(text.repeat(times));
  }

  private static ByteString repeat(ByteString bytes, int times) {
    return ByteString.copyFrom(bytes.toString(ISO_8859_1).repeat(times), ISO_8859_1);
  }

  private static ByteString framed(ByteString message) {
    return ByteString.copyFrom(ByteBuffer.allocate(5).putInt(1, message.size())).concat(message);
  }

  private static Probe binary(String label, String head, Supplier<ByteString> body) {
    return new Probe(label, head, headers(head), () -> body.get().toByteArray(), false);
  }

  private static String headers(String head) {
    // It sends nothing, not even headers, until it has rows.
    String deadline = head.endsWith("/Follow") ? "grpc-timeout: 1S\r\n" : "";
    return "content-type: " + GRPC_WEB + "\r\n" + deadline;
  }

  private static Probe json(String label, String head, String body) {
    return new Probe(
        label, head, "content-type: application/json\r\n", () -> body.getBytes(UTF_8), false);
  }
}
