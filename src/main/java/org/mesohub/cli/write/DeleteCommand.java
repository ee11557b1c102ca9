package org.mesohub.cli.write;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.RangeCodec;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.Retries;
import org.mesohub.cli.client.StationCalls;
import org.mesohub.cli.object.ObjectPuts;
import org.mesohub.cli.option.ClientCommand;
import org.mesohub.cli.option.IdempotencyOptions;
import org.mesohub.cli.option.RefusesOptions;
import org.mesohub.cli.option.SelectionOptions;
import org.mesohub.cli.option.TimeArgument;
import org.mesohub.cli.option.ZoneOption;
import org.mesohub.cli.station.DeletedDays;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ConfirmationPrompt;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.CopyHolder;
import org.mesohub.proto.v1.DeleteObjectRequest;
import org.mesohub.proto.v1.DeleteRequest;
import org.mesohub.proto.v1.DeleteResponse;
import org.mesohub.proto.v1.ListEditsRequest;
import org.mesohub.proto.v1.ObjectInfo;
import org.mesohub.proto.v1.ObjectServiceGrpcClient;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.Selection;
import org.mesohub.proto.v1.StationEdit;
import org.mesohub.proto.v1.StoredId;
import org.mesohub.weather.statistics.StationZones;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code delete} command: reports how many rows match, then deletes them. */
@Command(
    name = "delete",
    description =
        "Delete rows by station, network and time. A date needs --zone where a station's day is not the UTC day. Earlier commits stay readable with get --as-of, unless --purge erases them.")
public final class DeleteCommand extends ClientCommand implements RefusesOptions {
  /** A purge responds when it has rewritten its days, which can take hours. */
  private static final Duration PURGE_PATIENCE = Duration.ofHours(24);

  @Mixin SelectionOptions keys = new SelectionOptions(new ZoneOption(ZoneOption.Use.DAYS));
  @Mixin IdempotencyOptions tokens = new IdempotencyOptions();

  @Option(
      names = {"--yes", "-y"},
      description = "Do not prompt for confirmation.")
  boolean yes;

  @Option(names = "--dry-run", description = "Only count the matching rows.")
  boolean dryRun;

  @Option(
      names = "--purge",
      description =
          "Also erase the history of these rows, including rows deleted earlier, and free its"
              + " space. Cannot be reverted; needs the rights delete and admin.")
  boolean purge;

  @Option(
      names = "--retries",
      paramLabel = "N",
      description = "Number of retries when the node is unreachable or overloaded (default: 6).")
  int retries = 6;

  @Option(
      names = "--object",
      paramLabel = "ID",
      description = "Permanently delete an object instead of rows.")
  @Nullable String object;

  public DeleteCommand(Console console) {
    super(console);
  }

  @Override
  public Map<String, String> refusedOptions() {
    return Map.of("--group", "name the stations whose rows are to be deleted");
  }

  @Override
  public Integer call() {
    String id = object;
    if (id != null) {
      return deleteObject(id);
    }
    if (keys.isEmpty()) {
      throw CliException.usage(
          "specify what to delete with --station, --network, --from or --to; to delete all rows,"
              + " use --from 1800-01-01");
    }
    boolean canAsk = console.inTerminal() && console.errTerminal();
    if (!yes && !dryRun && !canAsk) {
      throw CliException.usage(
          "no terminal for confirmation: pass --yes, or --dry-run to count the rows");
    }
    long now = SelectionOptions.nowMicros();
    boolean byDays = keys.zone.needsStations();
    var selection = keys.selection(byDays ? ZoneOffset.UTC : keys.zone.fixed(), now);
    if (byDays && selection.getStationsCount() != 1) {
      throw CliException.usage(
          "--zone %s deletes the days of one station; name one with --station"
              .formatted(keys.zone.text()));
    }
    DeleteRequest.Builder request = DeleteRequest.newBuilder();
    try (NodeClient client = connection.connect(console)) {
      if (byDays) {
        selectDays(client, selection, now);
      } else if (keys.zone.text().isEmpty()) {
        checkDates(client, selection, now);
      }
      if (purge) {
        return purge(client, request.setPurge(selection));
      }
      request.setSelection(selection);
      DeleteResponse preview = send(client, request.setDryRun(true).build());
      long rows = preview.getDeleted();
      if (rows > 0) {
        reportIds(preview);
        preview.getCopiesList().forEach(copy -> console.message(describe(copy)));
      }
      if (dryRun || rows == 0) {
        console.line(Numbers.grouped(rows) + " rows match");
        return ExitCode.OK;
      }
      if (!yes && !ConfirmationPrompt.ask(console, "delete " + Numbers.grouped(rows) + " rows?")) {
        console.message("nothing deleted");
        return ExitCode.OK;
      }
      DeleteResponse done = delete(client, request);
      console.report(
          Numbers.grouped(done.getDeleted()) + " rows deleted, commit " + done.getCommit());
      console.message(
          "no space was freed: history keeps these rows; the same command with --purge erases them");
      reportRules(client, request.getSelection());
      return ExitCode.OK;
    }
  }

  private DeletedDays days(NodeClient client, String station, String zone, long now) {
    StationSelector named = StationSelector.parse(station);
    return DeletedDays.read(
        client,
        new StationKey(named.network(), named.station()),
        zone,
        in -> TimeArgument.range(keys.from, keys.to, in, now));
  }

  /** Replaces the range with the rows of the station's own days. */
  private void selectDays(NodeClient client, Selection.Builder selection, long now) {
    DeletedDays days = days(client, selection.getStations(0), keys.zone.text(), now);
    TimeRange rows = days.rows();
    if (rows.isEmpty()) {
      throw CliException.refused("these days have no rows; nothing was deleted");
    }
    RangeCodec.write(rows, selection);
    warn(
        days.differences(rows),
        "rows are deleted whole; 'mesohub flag --var all --as bad' with the same dates leaves out exactly these days");
  }

  /** Refuses ambiguous dates, and names the values that one station has in another day's row. */
  private void checkDates(NodeClient client, Selection.Builder selection, long now) {
    List<String> dates = Stream.of(keys.from, keys.to).filter(DeletedDays::isDate).toList();
    if (dates.isEmpty()) {
      return;
    }
    DeletedDays.requireUtcDays(client, selection, dates, now);
    TimeRange rows = TimeArgument.range(keys.from, keys.to, ZoneOffset.UTC, now);
    if (selection.getStationsCount() == 1 && Assignment.isWholeDays(rows, ZoneOffset.UTC)) {
      try {
        warn(
            days(client, selection.getStations(0), StationZones.OWN, now).differences(rows),
            "rows go by their times; --zone station deletes each row with the day of most of its values");
      } catch (CallException | CliException e) {
        console.message("the rows were not compared with the station's days: " + e.getMessage());
      }
    }
  }

  private void warn(List<String> differences, String advice) {
    differences.forEach(line -> console.message("warning: " + line));
    if (!differences.isEmpty()) {
      console.message(advice);
    }
  }

  /** Runs even if nothing matches, since an interrupted purge may have left chunks to delete. */
  private int purge(NodeClient client, DeleteRequest.Builder request) {
    if (dryRun || !yes) {
      DeleteResponse preview = send(client, request.setDryRun(true).build());
      reportIds(preview);
      String rows = Numbers.grouped(preview.getDeleted());
      String versions = Numbers.grouped(preview.getErasedVersions());
      if (dryRun) {
        console.line(rows + " rows match, " + versions + " stored versions would be erased");
        reportRemainders(preview);
        return ExitCode.OK;
      }
      String question = "delete %s rows and erase %s stored versions permanently?";
      if (!ConfirmationPrompt.ask(console, question.formatted(rows, versions))) {
        console.message("nothing deleted");
        return ExitCode.OK;
      }
    }
    DeleteResponse done = delete(client, request);
    console.report(
        "%s rows deleted, %s stored versions erased%s"
            .formatted(
                Numbers.grouped(done.getDeleted()),
                Numbers.grouped(done.getErasedVersions()),
                done.getCommit() == 0 ? "" : ", commit " + done.getCommit()));
    if (yes) {
      reportIds(done);
    }
    reportRemainders(done);
    reportRules(client, request.getPurge());
    return ExitCode.OK;
  }

  /** Rules outlast their rows, so one without an end would cover the next station with the id. */
  private void reportRules(NodeClient client, Selection deleted) {
    if ((deleted.getFromUs() != 0 || deleted.getToUs() != 0)
        && (deleted.getToUs() < SelectionOptions.nowMicros()
            || deleted.getFromUs() > TimeRange.TIME_MIN_MICROS)) {
      return;
    }
    var request =
        ListEditsRequest.newBuilder()
            .addAllStations(deleted.getStationsList())
            .addAllNetworks(deleted.getNetworksList())
            .addKinds("flag")
            .addKinds("adjust")
            .setFromUs(TimeRange.TIME_END_MICROS - 1);
    try {
      List<String> ids =
          StationCalls.list(client, request.build()).stream()
              .map(StationEdit::getId)
              .distinct()
              .toList();
      if (!ids.isEmpty()) {
        console.message(
            "warning: flags or adjustments without an end remain, and cover any rows that are put with these station ids; before another station uses one, run: mesohub station withdraw "
                + String.join(" ", ids));
      }
    } catch (CallException | CliException e) {
      console.message("flags and adjustments remain, and could not be listed: " + e.getMessage());
    }
  }

  private void reportIds(DeleteResponse response) {
    if (response.getIdsCount() > 0) {
      console.message(
          "because of renames, this covers the rows that were put as "
              + response.getIdsList().stream()
                  .map(DeleteCommand::describe)
                  .collect(Collectors.joining(", ")));
    }
  }

  private static String describe(StoredId id) {
    return id.getStation().getNetwork()
        + "/"
        + id.getStation().getId()
        + (id.hasFromUs() ? " from " + Instant.EPOCH.plus(id.getFromUs(), ChronoUnit.MICROS) : "")
        + (id.hasToUs() ? " before " + Instant.EPOCH.plus(id.getToUs(), ChronoUnit.MICROS) : "");
  }

  private void reportRemainders(DeleteResponse purged) {
    for (CopyHolder copy : purged.getCopiesList()) {
      console.message(
          "cluster "
              + copy.getCluster()
              + " may store these rows or their history; purge there too");
    }
    for (String id : purged.getArchivedSourcesList()) {
      console.message("the archived source file " + id + " is kept; delete --object removes it");
    }
    console.message(
        "backups keep these rows, and traces may stay in the data folder; see \"Purge rows\" in"
            + " docs/operations/storage.md");
  }

  static String describe(CopyHolder copy) {
    String effect =
        switch (copy.getEffect()) {
          case DELETES -> "deletes its copies with the next push or pull";
          case KEEPS ->
              "keeps its copies, which merged results hide; to remove them, delete there too, or"
                  + " add this cluster to its federation.acceptDeletionsFrom";
          case HAS_ORIGINALS ->
              "keeps the rows that were copied from it, and queries still return them; delete there too";
          case UNKNOWN, UNRECOGNIZED ->
              "did not respond; it keeps its copies unless its federation.acceptDeletionsFrom"
                  + " names this cluster";
        };
    return "cluster " + copy.getCluster() + " " + effect;
  }

  private int deleteObject(String id) {
    try (NodeClient client = connection.connect(console)) {
      ObjectInfo there = ObjectPuts.stat(client, id);
      if (dryRun) {
        console.line(Numbers.bytes(there.getSize()) + "  " + id);
        return ExitCode.OK;
      }
      var request = DeleteObjectRequest.newBuilder().setId(id).build();
      client.change(ObjectServiceGrpcClient.Delete, request);
      console.report(Numbers.bytes(there.getSize()) + " deleted  " + id);
      return ExitCode.OK;
    }
  }

  private DeleteResponse delete(NodeClient client, DeleteRequest.Builder selected) {
    DeleteRequest request = selected.setDryRun(false).setToken(tokens.token()).build();
    try {
      return new Retries(retries, client::moveOn, console::message, Retries::sleep)
          .run(() -> send(client, request));
    } catch (CallException e) {
      throw new CliException(
          e.kind().exitCode(), e.getMessage() + IdempotencyOptions.hint(e, request.getToken()));
    }
  }

  private static DeleteResponse send(NodeClient client, DeleteRequest request) {
    if (!request.hasPurge()) {
      return client.call(ObservationServiceGrpcClient.Delete, request);
    }
    return client.await(client.unary(ObservationServiceGrpcClient.Delete, request), PURGE_PATIENCE);
  }
}
