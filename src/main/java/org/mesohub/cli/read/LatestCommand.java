package org.mesohub.cli.read;

import java.io.IOException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.QueryResultReader;
import org.mesohub.cli.option.CacheOption;
import org.mesohub.cli.option.ConnectionOptions;
import org.mesohub.cli.option.DeriveOption;
import org.mesohub.cli.option.FilterOptions;
import org.mesohub.cli.option.FormulaGuardOption;
import org.mesohub.cli.option.PeerOutcomeText;
import org.mesohub.cli.option.ScopeOption;
import org.mesohub.cli.option.StaleOption;
import org.mesohub.proto.v1.LatestRequest;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Reads the latest row of each station. */
@Command(
    name = "latest",
    description =
        "Show the latest row of each station. Conditions apply before the latest row is selected.")
public final class LatestCommand implements Callable<Integer> {
  private final Console console;

  @Mixin ConnectionOptions connection = new ConnectionOptions();
  @Mixin FormulaGuardOption guard = new FormulaGuardOption();
  @Mixin StaleOption stale = new StaleOption();
  @Mixin ScopeOption scope = new ScopeOption();
  @Mixin CacheOption cache = new CacheOption();
  @Mixin FilterOptions filter = new FilterOptions();
  @Mixin DeriveOption derive = new DeriveOption();

  @Option(
      names = {"--format", "-f"},
      paramLabel = "FORMAT",
      description =
          "table (the default on a terminal), csv (the default elsewhere), json, ndjson or"
              + " mesowest.")
  @Nullable ResultFormat format;

  public LatestCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    var request =
        LatestRequest.newBuilder()
            .setSelection(filter.selection())
            .addAllVariables(filter.variables)
            .setUnits(filter.units)
            .setQuality(filter.quality())
            .setDerive(derive.value)
            .setMaxStalenessMs(stale.millis())
            .setScope(scope.value())
            .build();
    try (NodeClient client = cache.tell(connection.connect(console));
        QueryResultReader answer =
            QueryResultReader.open(client, ObservationServiceGrpcClient.Latest, request)) {
      new ResultWriter(
              ResultFormat.chosen(format, console.outTerminal()),
              guard.value(),
              false,
              console.out())
          .write(answer);
      return PeerOutcomeText.tell(console, answer.peers(), true);
    } catch (IOException e) {
      throw Console.notWritten(e);
    }
  }
}
