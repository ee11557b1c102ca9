package org.mesohub.cli.read;

import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.option.CacheOption;
import org.mesohub.cli.option.ConnectionOptions;
import org.mesohub.cli.option.FilterOptions;
import org.mesohub.cli.option.ScopeOption;
import org.mesohub.cli.option.StaleOption;
import org.mesohub.cli.option.WhereArgument;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.web.table.OutputFormat;
import picocli.CommandLine.Mixin;

/**
 * The options that {@code get}, {@code latest}, {@code export}, {@code check} and {@code stats}
 * share.
 */
public final class ReadOptions {
  @Mixin public FilterOptions filter = new FilterOptions();
  @Mixin public OutputOptions output = new OutputOptions();
  @Mixin ConnectionOptions connection = new ConnectionOptions();
  @Mixin StaleOption stale = new StaleOption();
  @Mixin ScopeOption scope = new ScopeOption();
  @Mixin CacheOption cache = new CacheOption();

  /** Connects, and checks the conditions of the rows that will be read. */
  public NodeClient connect(Console console, QueryRequest rows) {
    NodeClient client = cache.tell(connection.connect(console));
    try {
      WhereArgument.check(client, rows).stream()
          .filter(note -> !output.quiet)
          .forEach(console::message);
      return client;
    } catch (RuntimeException e) {
      client.close();
      throw e;
    }
  }

  /** Fails if a node has ignored {@code --as-of}, as older releases do in some calls. */
  public static void requireCommit(long requested, long read) {
    if (requested != 0 && requested != read) {
      throw CliException.refused(
          "--as-of: the node's release supports it only for get; upgrade it");
    }
  }

  /** The query of the selected rows. */
  public QueryRequest.Builder query() {
    return queryOfAllTimes().setSelection(filter.selection());
  }

  /** As {@link #query}, without {@code --from}, {@code --to} and {@code --zone}. */
  public QueryRequest.Builder queryOfAllTimes() {
    if (output.format == OutputFormat.wis2box && !filter.units("").isEmpty()) {
      throw CliException.usage("--format wis2box has fixed units; remove --units, or use csv");
    }
    return QueryRequest.newBuilder()
        .setSelection(filter.selectionOfAllTimes())
        .addAllVariables(filter.variables)
        .setUnits(filter.units("source"))
        .setQuality(filter.quality())
        .setDerive(filter.derive)
        .setRaw(filter.raw)
        .setAsOfCommit(filter.asOf())
        .setMaxStalenessMs(stale.millis())
        .setScope(scope.value());
  }
}
