package org.mesohub.cli.station;

import java.time.ZoneId;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.mesohub.api.NoticeCodec;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.StationCalls;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.format.ControlCodes;
import org.mesohub.grpc.TypedNotes;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Severity;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Endings;
import org.mesohub.proto.v1.EditRequest;
import org.mesohub.proto.v1.EditResponse;
import org.mesohub.proto.v1.ListEditsRequest;
import org.mesohub.storage.catalog.EditCodec;

/** Commits the edits of one command, and reports them with the way to undo them. */
record EditRun(
    Console console,
    NodeClient client,
    EditText text,
    String reason,
    boolean isPublic,
    boolean dryRun)
    implements AutoCloseable {
  /** A station list or a check may have thousands of edits. */
  private static final int WITHDRAWN_SHOWN_MAX = 20;

  /** The same run, which shows times in another zone. */
  EditRun in(ZoneId zone) {
    return new EditRun(
        console, client, new EditText(zone, text.labelled()), reason, isPublic, dryRun);
  }

  Edit edit(StationKey station, TimeRange period, Change change) {
    return new Edit(station, period, change, reason).marked(isPublic);
  }

  /**
   * Returns the edits that were stored or would be, as the node has resolved them.
   *
   * @param undo the command that withdraws them, without the id
   * @param details reports further lines on an edit
   */
  List<Edit> commit(List<Edit> edits, String undo, Consumer<Edit> details) {
    EditResponse done = send(edits);
    List<Edit> stored = read(done);
    for (Edit edit : stored) {
      report(text.of(edit) + (dryRun || stored.size() == 1 ? "" : "; id " + edit.id()));
      details.accept(edit);
    }
    NoticeCodec.read(done.getTypedNoticesList()).stream()
        .filter(notice -> notice.severity() == Severity.NOTE)
        .forEach(notice -> report("  " + notice.text()));
    if (stored.isEmpty()) {
      report("nothing changed: this is recorded already");
    } else if (dryRun) {
      report("dry run: nothing changed");
    } else {
      String batch = stored.get(0).stamp().batch();
      report("id %s, commit %d; undo with: %s %1$s".formatted(batch, done.getCommit(), undo));
    }
    if (!stored.isEmpty() && done.getUnchanged() > 0) {
      console.message(done.getUnchanged() + " of the edits were recorded already");
    }
    return stored;
  }

  void withdraw(List<String> ids) {
    EditResponse done =
        send(ids.stream().map(id -> Edit.withdrawal("", id, reason).marked(isPublic)).toList());
    List<Edit> undone = read(done);
    undone.stream()
        .limit(WITHDRAWN_SHOWN_MAX)
        .forEach(edit ->
            report(
                "%s %s: %s"
                    .formatted(dryRun ? "would withdraw" : "withdrew", edit.id(), text.of(edit))));
    if (undone.size() > WITHDRAWN_SHOWN_MAX) {
      report("and " + Numbers.grouped(undone.size() - WITHDRAWN_SHOWN_MAX) + " more");
    }
    if (undone.isEmpty()) {
      report("nothing changed: already withdrawn");
    } else {
      reportCommit(done);
    }
  }

  private void reportCommit(EditResponse done) {
    if (dryRun) {
      report("dry run: nothing changed");
    } else {
      report("commit %d; undo with: mesohub revert --commit %1$d".formatted(done.getCommit()));
    }
  }

  /** Commits and reports {@link Endings#plan}. */
  void end(List<Edit> listed, Predicate<Edit> chosen, long timeMicros) {
    var endings = new Endings(chosen, timeMicros, reason, isPublic);
    List<Edit> edits;
    try {
      edits = endings.plan(listed);
    } catch (IllegalArgumentException e) {
      throw CliException.refused(String.valueOf(e.getMessage()));
    }
    if (edits.isEmpty()) {
      report("nothing changed: none that matches lasts beyond " + text.time(timeMicros));
      return;
    }
    EditResponse done = send(edits);
    for (Edit old : listed.stream().filter(endings::ends).toList()) {
      boolean hasBegun = old.period().fromMicros() < timeMicros;
      report(text.of(old) + (hasBegun ? ": ends at " + text.time(timeMicros) : ": withdrawn"));
    }
    reportCommit(done);
  }

  void endRule(StationKey station, String id, long timeMicros) {
    var request = EditRequest.newBuilder().setDryRun(dryRun);
    request
        .getEndRuleBuilder()
        .setStation(StationArguments.selector(station))
        .setId(id)
        .setTimeUs(timeMicros);
    EditResponse done = StationCalls.edit(client, request.build());
    report(id + " ends at " + text.time(timeMicros));
    reportCommit(done);
  }

  /** The edits of some kinds that are in force at a station, oldest first. */
  List<Edit> list(StationKey station, String... kinds) {
    var request =
        ListEditsRequest.newBuilder()
            .addAllKinds(List.of(kinds))
            .addStations(StationArguments.selector(station));
    List<Edit> listed =
        StationCalls.list(client, request.build()).stream().map(EditCodec::read).toList();
    StationArguments.requireOneNetwork(station, listed);
    return listed;
  }

  void report(String line) {
    console.report(ControlCodes.inLine(line));
  }

  private EditResponse send(List<Edit> edits) {
    var request = EditRequest.newBuilder().setDryRun(dryRun);
    edits.forEach(edit -> request.addEdits(TypedNotes.request(edit)));
    EditResponse done = StationCalls.edit(client, request.build());
    done.getWarningsList().forEach(warning -> console.message("warning: " + warning));
    return done;
  }

  private static List<Edit> read(EditResponse done) {
    return done.getEditsList().stream().map(EditCodec::read).toList();
  }

  @Override
  public void close() {
    client.close();
  }
}
