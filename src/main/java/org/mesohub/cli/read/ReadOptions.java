package org.mesohub.cli.read;

import java.time.ZoneId;
import java.util.Optional;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.StationCalls;
import org.mesohub.cli.option.CacheOption;
import org.mesohub.cli.option.ConnectionOptions;
import org.mesohub.cli.option.FilterOptions;
import org.mesohub.cli.option.ReadDefaults;
import org.mesohub.cli.option.ScopeOption;
import org.mesohub.cli.option.SelectionOptions;
import org.mesohub.cli.option.StaleOption;
import org.mesohub.cli.option.WhereArgument;
import org.mesohub.cli.option.ZoneOption;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Scope;
import org.mesohub.proto.v1.Selection;
import picocli.CommandLine.Mixin;

/**
 * The options that {@code get}, {@code latest}, {@code export}, {@code check} and {@code stats}
 * share.
 */
public final class ReadOptions {
  @Mixin public FilterOptions filter;
  @Mixin public OutputOptions output;
  @Mixin ConnectionOptions connection = new ConnectionOptions();
  @Mixin StaleOption stale = new StaleOption();
  @Mixin ScopeOption scope = new ScopeOption();
  @Mixin CacheOption cache = new CacheOption();

  public ReadOptions(ReadDefaults defaults) {
    filter = new FilterOptions(defaults);
    output = new OutputOptions(defaults.formats());
  }

  /** The one zone of the range and of the times shown. Connects if it depends on the station. */
  public ZoneId zone(Console console) {
    return zone(console, scope.value());
  }

  /** The same for a read that has another scope than that of the options. */
  public ZoneId zone(Console console, Scope within) {
    resolveAsOf(console);
    ZoneOption zone = filter.keys.zone;
    if (!zone.needsStations()) {
      return zone.fixed();
    }
    TimeRange range = filter.keys.widest(SelectionOptions.nowMicros());
    Selection rows = filter.selectionOfAllTimes();
    var stations = StationCalls.stations(rows).setMaxStalenessMs(stale.millis()).setScope(within);
    if (rows.hasBbox()) {
      stations.setBbox(rows.getBbox());
    }
    try (NodeClient client = connection.connect(console)) {
      return zone.common(client, stations.build(), range, filter.asOf());
    }
  }

  /** Connects if {@code --as-of} is a time. It precedes a {@link #query}; {@link #zone} does it. */
  public void resolveAsOf(Console console) {
    filter.past.resolve(console, connection, filter.keys.zone.text(), output.quiet);
  }

  /** Connects, and checks the conditions of the rows that will be read. */
  public NodeClient connect(Console console, QueryRequest rows) {
    NodeClient client = cache.tell(connection.connect(console));
    try {
      WhereArgument.check(console, client, rows).stream()
          .filter(note -> !output.quiet)
          .forEach(console::message);
      return client;
    } catch (RuntimeException e) {
      client.close();
      throw e;
    }
  }

  /** The query of the selected rows, with its range in a {@link #zone}. */
  public QueryRequest.Builder query(ZoneId zone) {
    return queryOfAllTimes().setSelection(filter.selection(zone));
  }

  /** As {@link #query}, without {@code --from}, {@code --to} and {@code --zone}. */
  public QueryRequest.Builder queryOfAllTimes() {
    OutputFormat format = output.target.given();
    if ((format == OutputFormat.wis2box || format == OutputFormat.shef)
        && !filter.units.text().isEmpty()) {
      throw CliException.usage(
          "--format " + format + " has fixed units; remove --units, or use csv");
    }
    return QueryRequest.newBuilder()
        .setSelection(filter.selectionOfAllTimes())
        .addAllVariables(filter.variables())
        .setUnits(filter.units.orDefault())
        .setQuality(
            filter.quality(output.target.requested().equals(Optional.of(OutputFormat.mesowest))))
        .setDerive(filter.derive)
        .setRaw(filter.raw)
        .setAsOfCommit(filter.asOf())
        .setMaxStalenessMs(stale.millis())
        .setScope(scope.value());
  }
}
