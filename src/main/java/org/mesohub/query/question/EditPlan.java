package org.mesohub.query.question;

import static org.mesohub.api.ApiException.invalid;

import io.vertx.core.Future;
import java.math.BigDecimal;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.StationEdits;
import org.mesohub.observation.Column;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.rules.EditCheck;
import org.mesohub.observation.rules.Target;
import org.mesohub.observation.station.Approval;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Description.Field;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.GaugeKind;
import org.mesohub.observation.station.Shift;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.RuleNames;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.StationPositions;
import org.mesohub.weather.check.OwnLimit;

/**
 * Resolves the stations and variables of a client's edits against the stored data, so that a
 * misspelt or ambiguous name is refused instead of becoming a rule that covers nothing.
 */
public final class EditPlan {

  private static final Pattern DECIMAL =
      Pattern.compile("[-+]?(?=\\.?[0-9])[0-9]{0,18}(\\.[0-9]{0,18})?");

  private final ReadContext context;
  private final StationEdits store;
  private final StationEdits.Request request;
  private final Map<String, List<StationInfo>> byId = new HashMap<>();
  private final List<String> unlisted = new ArrayList<>();
  private final List<Edit> resolved = new ArrayList<>();
  private final Set<Notice> warnings = new LinkedHashSet<>();
  private final Set<StationKey> created = new HashSet<>();
  private final RenamePlan renames = new RenamePlan(warnings::add);

  /** By each rule that names a heading, the instrument that has its values. */
  private final Map<Edit, Target> byHeading = new HashMap<>();

  private final EstimateCells estimates;

  private boolean hasPeers;

  private EditPlan(ReadContext context, StationEdits store, StationEdits.Request request) {
    this.context = context;
    this.store = store;
    this.request = request;
    this.estimates = new EstimateCells(context);
  }

  /**
   * Resolves and commits edits.
   *
   * @param context acts for the caller, reaches the peers whose stations may be meant, and accepts
   *     their failures
   * @param store commits for the same caller
   * @param cells puts for the same caller
   * @param oneSite whether edits of coordinates leave the other sites of their stations alone
   */
  public static Future<StationEdits.Outcome> commit(
      ReadContext context,
      StationEdits store,
      EstimateCells.Writer cells,
      StationEdits.Request request,
      boolean oneSite) {
    var plan = new EditPlan(context, store, request);
    return plan.listStations()
        .compose(listed -> StoredNames.inSequence(request.edits(), plan::findHeading))
        .compose(found -> plan.resolve(oneSite))
        .compose(done -> plan.warnOfSpellings())
        .compose(done -> plan.putCells(cells))
        .compose(done -> plan.commit());
  }

  /** Warns of a new station whose network differs only by case from that of other stations. */
  private Future<?> warnOfSpellings() {
    if (created.isEmpty()) {
      return Future.succeededFuture();
    }
    return context
        .ownStations(Selection.ALL)
        .map(all -> all.stream().map(one -> one.key().network()).distinct().toList())
        .map(known -> {
          created.stream()
              .map(StationKey::network)
              .filter(network -> !known.contains(network))
              .forEach(network ->
                  known.stream()
                      .filter(network::equalsIgnoreCase)
                      .findFirst()
                      .ifPresent(other ->
                          warnings.add(ChangeCode.NEW_NETWORK_DIFFERS_BY_CASE.of(network, other))));
          return known;
        })
        .otherwiseEmpty(); // a list that cannot be read must not prevent the edit
  }

  /** A dry run comes first, so that a request that is refused leaves no cells. */
  private Future<?> putCells(EstimateCells.Writer cells) {
    return request.dryRun() || !estimates.needsPut()
        ? Future.succeededFuture()
        : store.edit(request.of(resolved, true)).compose(checked -> estimates.put(cells));
  }

  private Future<?> listStations() {
    List<StationSelector> named =
        request.edits().stream()
            .filter(edit -> !(edit.change() instanceof Change.Withdraw))
            .flatMap(edit ->
                (edit.change() instanceof Change.Rename rename
                        ? Stream.of(edit.station().station(), rename.id())
                        : Stream.of(edit.station().station()))
                    .map(id -> new StationSelector(edit.station().network(), id)))
            .distinct()
            .toList();
    if (named.isEmpty()) {
      return Future.succeededFuture();
    }
    return context
        .listStations(Selection.ALL.withStations(named))
        .map(listed -> {
          context
              .notices()
              .failures()
              .forEach(peer ->
                  unlisted.add(
                      "cluster "
                          + peer.cluster()
                          + " did not list its stations, so the names were not compared with those"));
          unlisted.forEach(text -> warnings.add(Notice.warning(text)));
          hasPeers = !listed.peers().isEmpty();
          for (StationInfo station : listed.items()) {
            station
                .keys()
                .map(StationKey::station)
                .distinct()
                .forEach(id -> byId.computeIfAbsent(id, absent -> new ArrayList<>()).add(station));
          }
          return listed;
        });
  }

  /** As in a query, a known name or a column of exactly that name goes before a heading. */
  private Future<List<Column>> findHeading(Edit sent) {
    if (!(sent.change() instanceof Change.Rule rule)
        || RuleNames.resolve(rule.variable()).stream().anyMatch(RuleComparison::isKnown)) {
      return Future.succeededFuture(List.of());
    }
    StationInfo station = first(storedForm(sent.station()));
    if (station == null || station.variables().contains(rule.variable())) {
      return Future.succeededFuture(List.of());
    }
    return store
        .columnsOf(station.key(), rule.variable(), sent.period().fromMicros())
        .map(columns -> {
          List<Target> targets = columns.stream().map(Target::ofInstrument).distinct().toList();
          if (targets.size() > 1) {
            throw invalid(
                "%s: the heading '%s' has several meanings; write one of %s"
                    .formatted(station.key(), rule.variable(), targets));
          }
          targets.forEach(target -> byHeading.put(sent, target));
          return columns;
        });
  }

  private Future<?> resolve(boolean oneSite) {
    var rules = new ArrayList<Edit>();
    // A rule is ended by withdrawing it and entering it again, which must keep its meaning.
    boolean entersAgain =
        request.edits().stream().anyMatch(edit -> edit.change() instanceof Change.Withdraw);
    for (Edit sent : request.edits()) {
      Edit asked = withStoredForms(sent);
      Edit edit = asked.change() instanceof Change.Withdraw ? asked : asked.of(station(asked));
      if (edit.change() instanceof Change.Rule rule) {
        Target heading = byHeading.get(sent);
        Change.Rule meant = heading == null ? rule : rule.of(heading.toString());
        if (rule instanceof Change.Estimate) {
          boolean isOfRow = EstimateCells.isOfRow(edit);
          resolved.add(edit.with(isOfRow ? meant : withDays(edit.with(meant), meant)));
          continue;
        }
        List<Edit> named = named(edit, entersAgain ? rule : withDays(edit.with(meant), meant));
        rules.addAll(named);
        resolved.addAll(named);
      } else if (edit.change() instanceof Change.Rename rename) {
        var id = new StationKey(edit.station().network(), rename.id());
        if (hasPeers && first(id) != null) {
          warnings.add(
              Notice.warning(
                  "if another cluster maintains %s, join the stations there instead: its later edits of that id would cover both here"
                      .formatted(id)));
        }
        // The id as it was given identifies a stored rename that is to become a join.
        Edit given = edit.of(new StationKey(id.network(), asked.station().station()));
        resolved.add(
            given.with(renames.resolve(edit.station(), rename, first(edit.station()), first(id))));
      } else if (edit.change() instanceof Change.Sensor sensor) {
        resolved.add(edit.with(named(sensor)));
      } else if (edit.change() instanceof Change.Describe fields) {
        checkGauges(edit.station(), fields);
        OwnLimit.problems(fields.attributes())
            .findFirst()
            .ifPresent(problem -> {
              throw invalid(problem);
            });
        resolved.add(oneSite ? atOneSite(edit, normalized(fields)) : edit.with(normalized(fields)));
      } else if (edit.change().equals(Approval.IN_OWN_ZONE)) {
        ZoneId zone =
            RuleDays.ownZone(edit.period(), Objects.requireNonNull(first(edit.station())));
        resolved.add(ownReview(edit.with(Approval.note(zone.getId()))));
      } else {
        resolved.add(edit.bindsPuts() ? ownReview(edit) : edit);
      }
    }
    Future<?> compared = renames.checkGauges(context);
    for (Edit edit : resolved) {
      if (edit.change() instanceof Change.Release) {
        compared = compared.compose(before -> requireLocalRows(edit.station()));
      }
    }
    for (int i = 0; i < resolved.size(); i++) {
      int index = i;
      if (resolved.get(index).change() instanceof Change.Estimate) {
        compared =
            compared
                .compose(before -> estimates.resolve(resolved.get(index)))
                .map(found -> resolved.set(index, found));
      }
    }
    int asked = rules.size();
    for (int i = 0; i < asked && !entersAgain; i++) {
      int index = i;
      compared =
          compared
              .compose(before -> BareDates.fit(context, rules.get(index)))
              .map(fit -> resolved.set(resolved.indexOf(rules.set(index, fit)), fit));
    }
    return compared
        .compose(before -> new RuleComparison(context, rules, hasPeers, warnings).run())
        .map(done -> resolved.addAll(rules.subList(asked, rules.size())));
  }

  /** Checks an approval or a shift. */
  private Edit ownReview(Edit edit) {
    if (QualifiedName.isQualified(edit.station().network())) {
      throw invalid(
          "%s is a partner's station; only its owner can approve or shift its rows"
              .formatted(edit.station()));
    }
    if (Shift.of(edit).isEmpty() && edit.period().toMicros() > context.nowMicros()) {
      throw invalid(
          edit.station()
              + ": the period has not ended, so its rows may still arrive; approve it later");
    }
    return edit;
  }

  private Change.Rule withDays(Edit edit, Change.Rule rule) {
    StationInfo station = first(edit.station());
    return station == null ? rule : RuleDays.decide(edit, rule, station);
  }

  /** A gauge is declared for a kind of report, so it has no effect at a station without that. */
  private void checkGauges(StationKey key, Change.Describe fields) {
    StationInfo station = first(key);
    fields
        .attributes()
        .forEach((name, text) -> {
          if (text.isEmpty() || !GaugeKind.isAttribute(name)) {
            return;
          }
          GaugeKind kind;
          try {
            kind = GaugeKind.parse(name, text);
          } catch (IllegalArgumentException e) {
            throw invalid(String.valueOf(e.getMessage()));
          }
          if (station != null
              && station.rows() > 0
              && !station.variables().contains(kind.type().variable)) {
            warnings.add(
                ChangeCode.GAUGE_WITHOUT_READINGS.of(
                    key, new Argument.Variable(kind.type().variable)));
          }
        });
  }

  private Edit atOneSite(Edit edit, Change.Describe fields) {
    StationInfo station = first(edit.station());
    if (station == null
        || !fields.setsCoordinate()
        || edit.period().toMicros() < TimeRange.TIME_END_MICROS) {
      return edit.with(fields);
    }
    TimeRange period =
        edit.period().equals(TimeRange.ALL)
            ? station.history().stayAt(System.currentTimeMillis() * 1_000)
            : station.history().untilNextMove(edit.period().fromMicros());
    Edit confined = edit.with(fields).repeated(period);
    var after = new StationPositions(station.history().with(confined), station.places());
    boolean isInRows =
        (fields.sets(Field.LATITUDE) && !station.places().isEmpty())
            || (fields.sets(Field.ELEVATION) && station.variables().contains("surface_altitude"));
    if (isInRows && !after.overridesRowsAt(period.fromMicros())) {
      warnings.add(
          Notice.warning(
              "station %s has rows with their own coordinates, which take precedence; this applies only to rows without them"
                  .formatted(edit.station())));
    }
    if (edit.period().equals(TimeRange.ALL)
        && !after.overridesRowsAt(period.fromMicros())
        && station.places().stream().skip(1).anyMatch(one -> period.contains(one.sinceMicros()))) {
      warnings.add(
          Notice.warning(
              "the rows of station %s show a move that is not recorded, so this also applies to the earlier site; record the move first"
                  .formatted(edit.station())));
    }
    return confined;
  }

  /** A peer that lacks a release would list both stations as one. */
  private Future<?> requireLocalRows(StationKey id) {
    StationInfo anywhere = first(id);
    var named = List.of(new StationSelector(id.network(), id.station()));
    return context
        .ownStations(Selection.ALL.withStations(named))
        .map(local -> {
          if (anywhere != null
              && anywhere.rows() > 0
              && local.stream().allMatch(one -> one.rows() == 0)) {
            throw invalid(
                "the rows of %s are at another cluster; rename the station and release its id there"
                    .formatted(id));
          }
          return local;
        });
  }

  /** As the readers of station lists write the same input. */
  private static Change.Describe normalized(Change.Describe fields) {
    var identifiers = new HashMap<String, String>();
    fields
        .identifiers()
        .forEach((scheme, id) -> identifiers.put(scheme.toLowerCase(Locale.ROOT), id));
    Description values = fields.values();
    return new Change.Describe(
        Description.from(field ->
                field.isCoordinate() ? plain(values.get(field)) : values.get(field).strip())
            .normalized(),
        fields.cleared(),
        identifiers,
        fields.attributes(),
        fields.keepsHistory());
  }

  /** {@code 7.50} for {@code +007.50}; any other text is left to {@link EditCheck}. */
  private static String plain(String number) {
    return DECIMAL.matcher(number).matches() ? new BigDecimal(number).toPlainString() : number;
  }

  private List<StationInfo> matches(StationKey asked) {
    var selector = new StationSelector(asked.network(), asked.station());
    String network =
        context
            .canonical(Selection.ALL.withStations(List.of(selector)))
            .stations()
            .get(0)
            .network();
    List<StationInfo> all = byId.getOrDefault(asked.station(), List.of());
    List<StationInfo> exact =
        all.stream().filter(one -> one.key().network().equals(network)).toList();
    return !exact.isEmpty()
        ? exact
        : all.stream()
            .filter(one -> network.isEmpty() || one.key().network().equalsIgnoreCase(network))
            .toList();
  }

  /** An edit with its ids in the Unicode forms that the stations have. */
  private Edit withStoredForms(Edit sent) {
    if (sent.change() instanceof Change.Withdraw) {
      return sent;
    }
    Edit edit = sent.of(storedForm(sent.station()));
    // A station may be renamed to another form of its own id.
    if (edit.change() instanceof Change.Rename rename && !edit.station().hasId(rename.id())) {
      StationKey id = storedForm(new StationKey(station(edit).network(), rename.id()));
      return edit.with(new Change.Rename(id.station(), rename.join()));
    }
    return edit;
  }

  private StationKey storedForm(StationKey asked) {
    return Stream.concat(Stream.of(asked), asked.forms().stream())
        .filter(form -> created.contains(form) || !matches(form).isEmpty())
        .findFirst()
        .orElse(asked);
  }

  private StationKey station(Edit edit) {
    StationKey asked = edit.station();
    List<StationInfo> found = matches(asked);
    if (found.size() > 1) {
      throw invalid(
          "station '%s' is in several networks; name one of %s"
              .formatted(
                  asked.station(),
                  found.stream()
                      .map(one -> one.key().toString())
                      .collect(Collectors.joining(", "))));
    }
    if (found.isEmpty()) {
      // A former id stays taken after the rows of its station are deleted.
      if (!created.contains(asked)
          && (asked.network().isEmpty() || !(edit.change() instanceof Change.Release))) {
        create(edit);
      }
      return asked;
    }
    StationKey key = found.get(0).key();
    return edit.change() instanceof Change.Release
        ? new StationKey(key.network(), asked.station())
        : key;
  }

  private @Nullable StationInfo first(StationKey id) {
    return matches(id).stream().findFirst().orElse(null);
  }

  /** Only a name or a position makes a new station, so that a misspelt one is not retired. */
  private void create(Edit edit) {
    StationKey asked = edit.station();
    if (asked.network().isEmpty()
        || !(edit.change() instanceof Change.Describe fields)
        || (fields.values().get(Field.NAME) + fields.values().get(Field.LATITUDE)).isEmpty()) {
      throw new ApiException(
          Reason.NOT_FOUND,
          ChangeCode.EDIT_OF_UNKNOWN_STATION.of(
              "%.140s".formatted(asked.network().isEmpty() ? asked.station() : asked),
              (edit.change() instanceof Change.Describe
                      ? ", or write a new one as NETWORK/ID and give its name or position"
                      : "")
                  + unlisted.stream().map(peer -> "; " + peer).collect(Collectors.joining())));
    }
    created.add(asked);
    warnings.add(ChangeCode.STATION_IS_NEW.of(asked));
  }

  private Change.Sensor named(Change.Sensor sensor) {
    List<Target> targets = RuleNames.resolve(sensor.variable());
    if (targets.size() == 1 && !RuleComparison.isKnown(targets.get(0))) {
      warnings.add(
          Notice.warning(
              "the sensor's variable '%.64s' is not in the dictionary; check its spelling"
                  .formatted(sensor.variable())));
    }
    return new Change.Sensor(
        targets.size() == 1 ? targets.get(0).toString() : sensor.variable(),
        plain(sensor.height()),
        sensor.model(),
        sensor.serial());
  }

  private static List<Edit> named(Edit edit, Change.Rule rule) {
    List<Target> targets = RuleNames.resolve(rule.variable());
    if (targets.isEmpty()) {
      return List.of(edit.with(rule));
    }
    if (rule instanceof Change.Flag) {
      return targets.stream().map(one -> edit.with(rule.of(one.toString()))).toList();
    }
    if (targets.size() > 1) {
      throw invalid(
          "'%s' is several variables; adjust one of %s".formatted(rule.variable(), targets));
    }
    var adjust = (Change.Adjust) rule;
    String unit = adjust.unit().isEmpty() ? "" : Units.code(adjust.unit()).orElse(adjust.unit());
    return List.of(edit.with(adjust.as(adjust.operation(), unit).of(targets.get(0).toString())));
  }

  private Future<StationEdits.Outcome> commit() {
    return store
        .edit(request.of(resolved, request.dryRun()))
        .map(done ->
            new StationEdits.Outcome(
                done.commit(),
                done.edits(),
                done.unchanged(),
                Stream.concat(warnings.stream(), done.notices().stream()).distinct().toList()));
  }
}
