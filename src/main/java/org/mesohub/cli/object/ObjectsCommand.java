package org.mesohub.cli.object;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.mesohub.api.RangeCodec;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.ResponseReader;
import org.mesohub.cli.option.ClientCommand;
import org.mesohub.cli.option.FormulaGuardOption;
import org.mesohub.cli.option.OutputOption;
import org.mesohub.cli.option.PeerOutcomeText;
import org.mesohub.cli.option.RangeOptions;
import org.mesohub.cli.option.RefusesOptions;
import org.mesohub.cli.option.ScopeOption;
import org.mesohub.cli.option.StaleOption;
import org.mesohub.cli.terminal.ListOutput;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.grpc.MessageJson;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.observation.Timestamps;
import org.mesohub.proto.v1.ListObjectsRequest;
import org.mesohub.proto.v1.ListObjectsResponse;
import org.mesohub.proto.v1.ObjectInfo;
import org.mesohub.proto.v1.ObjectServiceGrpcClient;
import org.mesohub.proto.v1.PeerOutcome;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists objects. */
@Command(
    name = "objects",
    description =
        "List objects (files stored unparsed). Ordered by day when a time range is given.")
public final class ObjectsCommand extends ClientCommand implements RefusesOptions {
  @Mixin FormulaGuardOption guard = new FormulaGuardOption();
  @Mixin OutputOption output = new OutputOption();
  @Mixin StaleOption stale = new StaleOption();
  @Mixin ScopeOption scope = new ScopeOption();
  @Mixin RangeOptions range = new RangeOptions();

  @Parameters(
      arity = "0..1",
      paramLabel = "PREFIX",
      description = "Id prefix (default: all objects).")
  String prefix = "";

  @Option(
      names = "--media-type",
      paramLabel = "TYPE",
      description = "Media type, such as image/jpeg, or image/ for all images.")
  String mediaType = "";

  public ObjectsCommand(Console console) {
    super(console);
  }

  @Override
  public Map<String, String> refusedOptions() {
    return Map.of("--max-copy-age", "objects are not copied between clusters");
  }

  @Override
  public Integer call() {

    var request =
        ListObjectsRequest.newBuilder()
            .setPrefix(prefix)
            .setMediaType(mediaType)
            .setMaxStalenessMs(stale.millis())
            .setScope(scope.value());
    range.bounds().ifPresent(bounds -> RangeCodec.write(bounds, request));
    OutputFormat format = output.format(console);
    List<PeerOutcome> peers = output.write(console, out -> write(request.build(), format, out));
    return PeerOutcomeText.tell(console, peers, true);
  }

  /** Returns the outcomes of peers. Only ndjson is written as it arrives. */
  private List<PeerOutcome> write(ListObjectsRequest request, OutputFormat format, OutputStream out)
      throws IOException {
    var listing =
        new ListOutput(
            format, "time:time,bytes:number,type,id,tree_hash,cluster", range.zone.fixed());
    List<ObjectInfo> objects = new ArrayList<>();
    List<PeerOutcome> peers = new ArrayList<>();
    try (NodeClient client = connection.connect(console);
        var answer = ResponseReader.open(client, ObjectServiceGrpcClient.List, request)) {
      for (ListObjectsResponse some = answer.next(); some != null; some = answer.next()) {
        if (format == OutputFormat.ndjson) {
          out.write(json(some.getObjectsList(), listing));
        } else {
          objects.addAll(some.getObjectsList());
        }
        peers.addAll(some.getPeersList());
      }
    }
    if (listing.isJson()) {
      out.write(json(objects, listing));
    } else {
      listing.prefer("id");
      objects.forEach(object -> row(listing, object));
      out.write(listing.render(guard.value(), output.width(console)));
    }
    return peers;
  }

  private static byte[] json(List<ObjectInfo> objects, ListOutput listing) {
    return listing
        .json(objects.stream().map(ObjectsCommand::json))
        .getBytes(StandardCharsets.UTF_8);
  }

  private static void row(ListOutput listing, ObjectInfo object) {
    String hash = ObjectPuts.hex(object);
    listing.row(
        Timestamps.format(object.getTimeUs()),
        listing.isTable() ? Numbers.bytes(object.getSize()) : Long.toString(object.getSize()),
        object.getMediaType(),
        object.getId(),
        listing.isTable() ? hash.substring(0, 12) : hash,
        object.getCluster());
  }

  /** An object for scripts. */
  static JsonObject json(ObjectInfo object) {
    JsonObject json = MessageJson.object(object);
    json.put("treeHash", ObjectPuts.hex(object));
    return json;
  }
}
