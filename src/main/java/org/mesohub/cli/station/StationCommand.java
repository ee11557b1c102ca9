package org.mesohub.cli.station;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Description.Field;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Join;
import org.mesohub.observation.station.Maintenance;
import org.mesohub.proto.v1.Scope;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code station} command: shows and edits the records of a station. */
@Command(
    name = "station",
    description = "Show and edit the dated records of a station. Every edit can be undone.",
    synopsisSubcommandLabel = "COMMAND")
public record StationCommand(Console console) implements Runnable {
  private static final String UNDO = "mesohub station withdraw";

  @Override
  public void run() {
    throw CliException.usage(
        "missing subcommand; see: mesohub station --help ('mesohub stations' lists stations)");
  }

  @Command(
      name = "show",
      mixinStandardHelpOptions = true,
      description =
          "Show a station's fields, sensors and notes with their periods, its former ids, and the"
              + " flags and adjustments in force.")
  int show(@Mixin ShowOptions options) {
    return options.run(console);
  }

  @Command(
      name = "set",
      mixinStandardHelpOptions = true,
      description =
          "Set or clear fields, identifiers, attributes and sensors. Without --from and --to it"
              + " corrects all times.")
  void set(
      @Mixin StationArguments station,
      @Mixin FieldOptions fields,
      @Mixin PeriodOptions.Span times,
      @Mixin EditOptions options) {
    StationKey key = station.one();
    times.resolve(console, options.connection, key);
    TimeRange period = times.period();
    if (!times.isDated() && !times.zone.isEmpty()) {
      throw CliException.usage(
          "--zone is the zone of --from and --to; set the station's own with --time-zone");
    }
    try (EditRun run = options.connect(console, times.zone())) {
      KnownStation known = known(run, key);
      List<Fact> replaced = commit(run, key, known, period, fields.changes(known.history()));
      if (options.isPublic && !fields.attributes.isEmpty()) {
        console.message(
            "--public covers only the reason; an attribute is made public by its name, for all stations: mesohub access show %s %s"
                .formatted(
                    known.key().network().isEmpty() ? "NETWORK" : known.key().network(),
                    fields.attributes.keySet().stream()
                        .map(name -> "attribute:" + name.strip())
                        .collect(Collectors.joining(" "))));
      }
      if (fields.hasPartialSensor()
          && replaced.stream().anyMatch(fact -> fact.kind().equals(Fact.SENSOR))) {
        console.message(
            "a sensor is replaced as a whole; repeat the command with the --height, --model and --serial that still hold");
      }
      replaced.stream()
          .collect(Collectors.groupingBy(Fact::subject))
          .forEach((subject, facts) -> {
            long periods = facts.stream().map(Fact::period).distinct().count();
            if (periods > 1 && !EditText.hasEnd(period)) {
              console.message(
                  "warning: this replaces %d periods of %s; --from and --to limit it to one"
                      .formatted(periods, subject));
            }
          });
    }
  }

  @Command(
      name = "move",
      mixinStandardHelpOptions = true,
      description =
          "Record a move. Rows before --from keep the old position and elevation, and later ones"
              + " take the new. A date without --zone is the station's local day.")
  void move(
      @Mixin StationArguments station,
      @Mixin PositionOptions position,
      @Mixin PeriodOptions.Event times,
      @Mixin EditOptions options) {
    StationKey key = station.one();
    times.resolve(console, options.connection, key);
    Map<Field, String> fields = position.fields();
    boolean hasSite = fields.containsKey(Field.LATITUDE);
    boolean hasElevation = fields.containsKey(Field.ELEVATION);
    if (hasSite != fields.containsKey(Field.LONGITUDE) || !(hasSite || hasElevation)) {
      throw CliException.usage("a move needs --lat and --lon, or only --elevation; give them");
    }
    if (times.from == null) {
      throw CliException.usage(
          "a move needs its time; add --from TIME, or correct a wrong position with 'mesohub station set'");
    }
    long given = times.period().fromMicros();
    fields.putIfAbsent(Field.ELEVATION, "");
    try (EditRun connected = options.connect(console, times.zone())) {
      KnownStation known = existing(connected, key);
      ZoneId local = known.zoneAt(given - Day.MICROS);
      if (known.positions(List.of()).isMobile()
          && KnownStation.find(connected.client(), List.of(key), Scope.SCOPE_LOCAL)
              .stations()
              .stream()
              .noneMatch(KnownStation::hasRows)) {
        throw CliException.refused(
            known.key() + " is mobile, and its rows are at another cluster; record the move there");
      }
      // A date that the records already have in UTC corrects or continues that record.
      boolean isRecorded = known.history().at(given).range().fromMicros() == given;
      if (times.isBareDate() && !isRecorded && !local.normalized().equals(ZoneOffset.UTC)) {
        times.zone = local.getId();
      }
      EditRun run = connected.in(times.zone());
      TimeRange asked = times.period();
      TimeRange period =
          times.to == null ? known.history().untilNextMove(asked.fromMicros()) : asked;
      commit(run, key, known, period, List.of(FieldOptions.describe(fields, Map.of(), Map.of())));
      if (!period.equals(asked)) {
        console.message(
            "the position holds until the next recorded move, at "
                + run.text().time(period.toMicros()));
      }
      if (!hasElevation) {
        console.message(
            "warning: the elevation of the new site is recorded as unknown, so no pressure is derived from it; repeat the command with --elevation");
      }
      if (known.hasRows()
          && !known.hasOwnCoordinates()
          && known.listed().getFirstUs() < period.fromMicros()
          && !known.history().at(period.fromMicros() - 1).hasPosition()) {
        console.message(
            "warning: the rows before the move have no position; give it with 'mesohub station set --to TIME'");
      }
    }
  }

  @Command(
      name = "rename",
      mixinStandardHelpOptions = true,
      description =
          "Give a station a new id. Both ids find all its rows and records, and rows that are put"
              + " with the old one continue them. If a station has the new id, the two are joined, and each one's edits stay with its own rows.")
  void rename(
      @Mixin StationArguments station,
      @Parameters(index = "1", arity = "0..1", paramLabel = "NEW", description = "The new id.")
          @Nullable String second,
      @Option(names = "--to", paramLabel = "NEW", description = "In place of the argument NEW.")
          @Nullable String option,
      @Option(
              names = "--join",
              description =
                  "Join the two stations also if NEW is a former id of the other or has no rows yet. Makes a stored rename of these ids a join.")
          boolean join,
      @Mixin EditOptions options) {
    String id = either(station, second, option, "the new id");
    StationKey key = station.one();
    StationSelector renamed = StationSelector.parse(id);
    try (EditRun run = options.connect(console, ZoneOffset.UTC)) {
      if (!renamed.network().isEmpty()
          && !renamed.network().equals(key.network())
          && !renamed.network().equals(known(run, key).key().network())) {
        throw CliException.usage(
            "new id '%s': a station stays in its network; give the id alone, or rename the whole network with 'mesohub network rename'"
                .formatted(id));
      }
      run.commit(
          List.of(
              run.edit(
                  key,
                  TimeRange.ALL,
                  new Change.Rename(renamed.station(), join ? Join.REQUESTED : null))),
          UNDO,
          edit -> reportRename(run, edit));
    }
  }

  private static void reportRename(EditRun run, Edit edit) {
    var rename = (Change.Rename) edit.change();
    String old = edit.station().station();
    run.report(
        "  both ids find all its rows, and rows that are put as %s continue them".formatted(old));
    Join join = rename.join();
    if (join != null && !join.predecessorPeriod().isEmpty()) {
      run.report(
          "  the records of %s apply %s, otherwise those of %s; flags and adjustments stay with their own rows"
              .formatted(
                  join.targetSucceeds() ? old : rename.id(),
                  run.text().period(join.predecessorPeriod()),
                  join.targetSucceeds() ? rename.id() : old));
    }
  }

  @Command(
      name = "release",
      mixinStandardHelpOptions = true,
      description =
          "Free a former id for another station. Rows under it before --from stay with the renamed"
              + " station, and later ones are a new station's.")
  void release(
      @Mixin StationArguments station,
      @Mixin PeriodOptions.Event times,
      @Mixin EditOptions options) {
    StationKey key = station.one();
    times.resolve(console, options.connection, key);
    if (times.from == null || times.to != null) {
      throw CliException.usage(
          "a release needs its time, and has no end; give --from TIME or --from now");
    }
    var release = new Change.Release(times.period().fromMicros());
    try (EditRun run = options.connect(console, times.zone())) {
      KnownStation known = known(run, key);
      run.commit(
          List.of(run.edit(key, TimeRange.ALL, release)),
          UNDO,
          edit ->
              run.report(
                  "  earlier rows that were put as %1$s stay with %2$s; later ones, stored or new, are those of a new station %1$s"
                      .formatted(key.station(), known.key().station())));
    }
  }

  @Command(
      name = "note",
      mixinStandardHelpOptions = true,
      description =
          "Add a note, dated now unless --from or --to is given. It is private without --public; repeat it to change that.")
  void note(
      @Mixin StationArguments station,
      @Parameters(index = "1", arity = "0..1", paramLabel = "TEXT", description = "The note.")
          @Nullable String second,
      @Option(names = "--text", paramLabel = "TEXT", description = "In place of the argument TEXT.")
          @Nullable String option,
      @Mixin PeriodOptions.Event times,
      @Mixin EditOptions options) {
    var note = new Change.Note(either(station, second, option, "the note's text"));
    StationKey key = station.one();
    times.resolve(console, options.connection, key);
    boolean isDated = times.isDated();
    TimeRange period = times.orFromNow();
    try (EditRun run = options.connect(console, times.zone())) {
      List<Edit> remarked =
          isDated
              ? List.of()
              : known(run, key).history().notes().stream()
                  .filter(old -> old.change().equals(note) && old.isPublic() != options.isPublic)
                  .map(old -> run.edit(key, old.period(), note))
                  .toList();
      run.commit(
          remarked.isEmpty() ? List.of(run.edit(key, period, note)) : remarked,
          UNDO,
          edit -> {
            if (!remarked.isEmpty()) {
              run.report(
                  "  was %s; --from adds another note with this text"
                      .formatted(options.isPublic ? "private" : "public"));
            }
          });
    }
  }

  @Command(
      name = "maintain",
      mixinStandardHelpOptions = true,
      description =
          "Put a station in maintenance until --to, from now unless --from is given. It raises no alerts meanwhile.")
  void maintain(
      @Mixin StationArguments station,
      @Mixin PeriodOptions.Span times,
      @Option(
              names = "--end",
              description = "End its present and planned maintenance now, or at --to.")
          boolean end,
      @Mixin EditOptions options) {
    StationKey key = station.one();
    times.resolve(console, options.connection, key);
    if (end ? times.from != null : times.to == null) {
      throw CliException.usage(
          "give the end of the maintenance, as in --to now+2d, or --end without --from");
    }
    try (EditRun run = options.connect(console, times.zone())) {
      existing(run, key);
      if (end) {
        long time = times.endOrNow();
        run.end(
            run.list(key, "note").stream()
                .filter(note -> note.period().toMicros() > time)
                .filter(Maintenance::is)
                .toList(),
            any -> true,
            time);
      } else {
        times.from = times.from == null ? "now" : times.from;
        run.commit(List.of(run.edit(key, times.period(), Maintenance.NOTE)), UNDO, edit -> {});
      }
    }
  }

  @Command(
      name = "dismiss",
      mixinStandardHelpOptions = true,
      description =
          "Dismiss a station's open findings, or with --from those of any period. No value changes, and a new fault shows again.")
  void dismiss(@Mixin DismissOptions options) {
    options.run(console, UNDO);
  }

  private static String either(
      StationArguments station, @Nullable String second, @Nullable String option, String what) {
    String given = option == null ? station.operand(second) : second == null ? option : null;
    if (given == null || given.isBlank()) {
      throw CliException.usage("expected the station and then " + what + ", each once");
    }
    return given.strip();
  }

  @Command(
      name = "retire",
      mixinStandardHelpOptions = true,
      description = "Mark a station as inactive, from now unless --from is given. Its rows stay.")
  void retire(
      @Mixin StationArguments station,
      @Mixin PeriodOptions.Event times,
      @Mixin EditOptions options) {
    StationKey key = station.one();
    times.resolve(console, options.connection, key);
    TimeRange period = times.orFromNow();
    if (!EditText.hasStart(period)) {
      throw CliException.usage("--to ends a retirement; give its start with --from");
    }
    try (EditRun run = options.connect(console, times.zone())) {
      KnownStation known = existing(run, key);
      var inactive = FieldOptions.describe(Map.of(Field.STATUS, "INACTIVE"), Map.of(), Map.of());
      commit(run, key, known, period, List.of(inactive));
      if (known.hasRows() && period.contains(known.listed().getLastUs())) {
        console.message(
            "warning: %s has rows until %s; they stay, and are still returned"
                .formatted(known.key(), run.text().time(known.listed().getLastUs())));
      }
    }
  }

  @Command(
      name = "remove",
      mixinStandardHelpOptions = true,
      description =
          "Remove a station's fields, sensors and notes. Its rows, flags, adjustments and former"
              + " ids stay.")
  void remove(@Mixin StationArguments station, @Mixin EditOptions options) {
    StationKey key = station.one();
    try (EditRun run = options.connect(console, ZoneOffset.UTC)) {
      KnownStation known = known(run, key);
      run.commit(List.of(run.edit(key, TimeRange.ALL, new Change.Remove())), UNDO, edit -> {});
      if (known.hasRows()) {
        console.message(
            "%s has rows, which remain and keep it listed; delete them with: mesohub delete --station %1$s"
                .formatted(known.key()));
      }
    }
  }

  @Command(
      name = "withdraw",
      mixinStandardHelpOptions = true,
      description = "Undo edits by the ids that their commands printed.")
  void withdraw(
      @Parameters(arity = "1..*", paramLabel = "ID", description = "Of a command, or of one edit.")
          List<String> ids,
      @Mixin EditOptions options) {
    try (EditRun run = options.connect(console, ZoneOffset.UTC)) {
      run.withdraw(ids);
    }
  }

  /** Commits changes of one period, and reports and returns the facts that they replace. */
  private List<Fact> commit(
      EditRun run, StationKey key, KnownStation known, TimeRange period, List<Change> changes) {
    List<Edit> edits = changes.stream().map(change -> run.edit(key, period, change)).toList();
    var replaced = new ArrayList<Fact>();
    List<Edit> stored =
        run.commit(
            edits,
            UNDO,
            edit -> {
              for (Fact fact : Fact.lost(known.history(), known.history().with(edit))) {
                replaced.add(fact);
                run.report(
                    "  %s was %s%s"
                        .formatted(
                            fact.subject(),
                            fact.value(),
                            fact.period().equals(TimeRange.ALL)
                                ? ""
                                : " " + run.text().period(fact.period())));
              }
            });
    if (known.hasOwnCoordinates() && stored.stream().anyMatch(StationCommand::setsCoordinate)) {
      console.message(
          (known.positions(stored).overridesRowsAt(period.fromMicros())
                  ? "this replaces the coordinates that the rows of %s repeat; --raw returns the stored ones"
                  : "warning: %s has rows with their own coordinates, which take precedence; this applies only to rows without them")
              .formatted(known.key()));
    }
    return replaced;
  }

  private static boolean setsCoordinate(Edit edit) {
    return edit.change() instanceof Change.Describe describe && describe.setsCoordinate();
  }

  /** The node refuses the edit of an unknown or ambiguous station, or creates a new one. */
  private KnownStation known(EditRun run, StationKey key) {
    List<KnownStation> found = find(run, key);
    return found.size() == 1 ? found.get(0) : KnownStation.unknown(key);
  }

  /** For an edit that would create the station if its id were misspelt. */
  private KnownStation existing(EditRun run, StationKey key) {
    List<KnownStation> found = find(run, key);
    if (found.isEmpty()) {
      throw CliException.refused(
          "station '%s' is not known; see 'mesohub stations'"
              .formatted(StationArguments.selector(key)));
    }
    return found.size() == 1 ? found.get(0) : KnownStation.unknown(key);
  }

  private List<KnownStation> find(EditRun run, StationKey key) {
    try {
      return KnownStation.find(run.client(), List.of(key), Scope.SCOPE_AUTO).stations();
    } catch (CallException e) {
      if (!e.status().equals("PERMISSION_DENIED")) {
        throw e;
      }
      console.message("the station's records and rows are not compared: " + e.getMessage());
      return List.of(KnownStation.unknown(key));
    }
  }
}
