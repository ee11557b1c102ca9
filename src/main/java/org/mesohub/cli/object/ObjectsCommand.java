package org.mesohub.cli.object;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.ResponseReader;
import org.mesohub.cli.option.ClientCommand;
import org.mesohub.cli.option.FormulaGuardOption;
import org.mesohub.cli.option.PeerOutcomeText;
import org.mesohub.cli.option.RangeOptions;
import org.mesohub.cli.option.RefusesOptions;
import org.mesohub.cli.option.ScopeOption;
import org.mesohub.cli.option.StaleOption;
import org.mesohub.cli.terminal.ListFormat;
import org.mesohub.cli.terminal.ListOutput;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.grpc.MessageJson;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;
import org.mesohub.proto.v1.ListObjectsRequest;
import org.mesohub.proto.v1.ListObjectsResponse;
import org.mesohub.proto.v1.ObjectInfo;
import org.mesohub.proto.v1.ObjectServiceGrpcClient;
import org.mesohub.proto.v1.PeerOutcome;
import org.mesohub.web.table.OutputFormat;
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
  @Mixin ListFormat format = new ListFormat();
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
    TimeRange bounds = range.bounds();
    var request =
        ListObjectsRequest.newBuilder()
            .setPrefix(prefix)
            .setMediaType(mediaType)
            .setMaxStalenessMs(stale.millis())
            .setScope(scope.value());
    request.setFromUs(bounds.fromMicros()).setToUs(bounds.toMicros());
    var listing =
        new ListOutput(format.value(console), "time:time,bytes:number,type,id,tree_hash,cluster");
    List<ObjectInfo> objects = new ArrayList<>();
    List<PeerOutcome> peers = new ArrayList<>();
    try (NodeClient client = connection.connect(console);
        var answer = ResponseReader.open(client, ObjectServiceGrpcClient.List, request.build())) {
      for (ListObjectsResponse some = answer.next(); some != null; some = answer.next()) {
        if (format.given == OutputFormat.ndjson) {
          console.print(listing.json(some.getObjectsList().stream().map(ObjectsCommand::json)));
        } else {
          objects.addAll(some.getObjectsList());
        }
        peers.addAll(some.getPeersList());
      }
    }
    if (listing.isJson()) {
      console.print(listing.json(objects.stream().map(ObjectsCommand::json)));
    } else {
      objects.forEach(object -> row(listing, object));
      listing.print(console, guard.value());
    }
    return PeerOutcomeText.tell(console, peers, true);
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
    json.addProperty("treeHash", ObjectPuts.hex(object));
    return json;
  }
}
