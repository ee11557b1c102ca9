package org.mesohub.cli.station;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.mesohub.cli.Console;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Approval;
import org.mesohub.observation.station.Edit;
import picocli.CommandLine.Command;

/** The {@code approve} command. */
@Command(
    name = "approve",
    description =
        "Make a period final. Its values can then be changed only after the approval is withdrawn,"
            + " and puts set aside the rows that would change them.")
public final class ApproveCommand extends ReviewCommand {
  public ApproveCommand(Console console) {
    super(console, "note", "--to");
  }

  @Override
  void add() {
    List<StationKey> keys = station.some();
    if (times.to == null) {
      throw CliException.usage("no end given; add --to, as in --from 2025-06 --to 2025-07");
    }
    var edits = new ArrayList<Edit>();
    var zones = new HashSet<ZoneId>();
    for (StationKey key : keys) {
      times.resolveAsLocal(console, options.connection, key);
      zones.add(times.zone());
      edits.add(
          new Edit(key, times.period(), Approval.note(zoneId(times.zone())), options.reason)
              .marked(options.isPublic));
    }
    try (EditRun run =
        options.connect(console, zones.size() == 1 ? times.zone() : ZoneOffset.UTC)) {
      run.commit(edits, "mesohub approve --withdraw", edit -> {});
    }
  }

  @Override
  boolean isListed(Edit edit) {
    return Approval.of(edit).isPresent();
  }
}
