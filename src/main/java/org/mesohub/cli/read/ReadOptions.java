package org.mesohub.cli.read;

import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.option.CacheOption;
import org.mesohub.cli.option.ConnectionOptions;
import org.mesohub.cli.option.FilterOptions;
import org.mesohub.cli.option.ScopeOption;
import org.mesohub.cli.option.StaleOption;
import org.mesohub.proto.v1.QueryRequest;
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

  public NodeClient connect(Console console) {
    return cache.tell(connection.connect(console));
  }

  /** The query of the selected rows. */
  public QueryRequest.Builder query() {
    return queryOfAllTimes().setSelection(filter.selection());
  }

  /** As {@link #query}, without {@code --from}, {@code --to} and {@code --zone}. */
  public QueryRequest.Builder queryOfAllTimes() {
    return QueryRequest.newBuilder()
        .setSelection(filter.selectionOfAllTimes())
        .addAllVariables(filter.variables)
        .setUnits(filter.units("source"))
        .setQuality(filter.quality())
        .setDerive(filter.derive)
        .setAsOfCommit(filter.asOf())
        .setMaxStalenessMs(stale.millis())
        .setScope(scope.value());
  }
}
