package org.mesohub.input.ingest.sensor;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.api.Commits;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.Sensors;
import org.mesohub.api.settings.GuardedCopies;
import org.mesohub.api.settings.RecordedTable;
import org.mesohub.api.settings.RememberedAnswers;
import org.mesohub.api.settings.SensorStore;
import org.mesohub.format.SensorRecord;
import org.mesohub.input.ingest.NetworkRules;
import org.mesohub.input.ingest.station.EditReverts;
import org.mesohub.input.ingest.station.EditWriter;
import org.mesohub.observation.Column;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.v1.ForgetSensorsRequest;
import org.mesohub.proto.v1.ListSensorsRequest;
import org.mesohub.proto.v1.ListSensorsResponse;
import org.mesohub.proto.v1.SetSensorsRequest;
import org.mesohub.proto.v1.SetSensorsResponse;
import org.mesohub.query.local.Pins;
import org.mesohub.query.local.StoredColumns;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.Journal;
import org.mesohub.storage.catalog.Reversals;
import org.mesohub.storage.scan.StoredVersions;

/** Implements {@link Sensors}. */
public final class SensorService implements Sensors {
  private static final int CHANGES_MAX = 500;

  private final RememberedAnswers answers;
  private final SensorStore store;
  private final StoredColumns columns;
  private final ValueCorrector corrector;
  private final EditWriter writer;
  private final GuardedCopies copies;
  private final NetworkRules networks;
  private final Supplier<String> putIds;
  private final BooleanSupplier storesMeanings;

  /**
   * @param storesMeanings whether every member can store the meanings of values
   */
  public SensorService(
      RememberedAnswers answers,
      StoredColumns columns,
      ValueCorrector corrector,
      NetworkRules networks,
      Supplier<String> putIds,
      BooleanSupplier storesMeanings) {
    this.answers = answers;
    this.store = answers.records();
    this.columns = columns;
    this.corrector = corrector;
    this.writer = corrector.writer();
    this.copies = new GuardedCopies(() -> corrector.writer().catalogue().state().registers());
    this.networks = networks;
    this.putIds = putIds;
    this.storesMeanings = storesMeanings;
  }

  @Override
  public ListSensorsResponse list(NetworkScope scope, ListSensorsRequest request) {
    writer.catalogue().confirmed();
    Stream<SensorList> selected =
        request.getNetwork().isEmpty() && request.getStation().isEmpty()
            ? store.tables().stream()
                .map(store::network)
                .distinct()
                .sorted()
                .filter(network -> answers.permits(scope, network))
                .map(network -> sensors(scope, network, ""))
            : Stream.of(sensors(scope, request.getNetwork(), request.getStation()));
    var response = ListSensorsResponse.newBuilder();
    selected.forEach(list ->
        response
            .addAllSensors(list.infos().toList())
            .addAllRemembered(new RememberedSensors(answers, list).unlisted()));
    return response.build();
  }

  private SensorList sensors(NetworkScope scope, String given, String station) {
    if (given.isEmpty() && station.isEmpty()) {
      throw ApiException.invalid("name a station, or a network");
    }
    if (!given.isEmpty() && !answers.permits(scope, given)) {
      throw scope.forbidden("network '" + given + "'");
    }
    String network = given.isEmpty() ? "" : networks.network(given);
    if (station.isEmpty()) {
      return new SensorList(store, network, "", Map.of());
    }
    StationValues values;
    try (Pins.Pinned pinned = writer.pins().pin(writer.catalogue()::state)) {
      values =
          new StationValues(
              new StoredVersions(corrector.engine(), pinned.state()),
              new StationSelector(network, station));
    }
    List<String> homes =
        values.networks().stream().filter(one -> answers.permits(scope, one)).toList();
    if (homes.size() > 1) {
      throw ApiException.invalid(
          "several networks have a station '%.64s': %s; name one"
              .formatted(station, String.join(", ", homes)));
    }
    if (homes.isEmpty()) {
      throw new ApiException(
          ApiException.Reason.NOT_FOUND,
          ChangeCode.STATION_WITHOUT_VALUES.of("%.64s".formatted(station)));
    }
    String home = homes.get(0);
    var shown = new TreeMap<>(values.of(home));
    shown.keySet().removeIf(column -> !copies.get().shows(home, column.variable()));
    return new SensorList(store, home, store.current(home).apply(station), shown);
  }

  @Override
  public synchronized SetSensorsResponse set(
      NetworkScope scope, String principal, boolean curates, SetSensorsRequest request) {
    if (request.getChangesCount() == 0 || request.getChangesCount() > CHANGES_MAX) {
      throw ApiException.invalid(
          "changes: %d given; send 1 to %d".formatted(request.getChangesCount(), CHANGES_MAX));
    }
    TimeRange period =
        TimeRange.ALL.intersect(
            new TimeRange(
                request.hasFromUs() ? request.getFromUs() : Long.MIN_VALUE,
                request.hasToUs() ? request.getToUs() : Long.MAX_VALUE));
    if (period.isEmpty()) {
      throw ApiException.invalid("the period is empty; give a start before its end");
    }
    boolean isOfNetwork =
        request.getStation().isEmpty()
            && request.getSource().isEmpty()
            && period.equals(TimeRange.ALL)
            && !request.getApply();
    if (!curates && !isOfNetwork) {
      throw needsCurate("changing a record", "use a token that has it");
    }
    writer.catalogue().confirmed();
    SensorList list = sensors(scope, request.getNetwork(), request.getStation());
    if (!QualifiedName.owner(list.network()).isEmpty()) {
      throw ApiException.invalid(
          "network '%s' is a partner's; its owner corrects its sensors".formatted(list.network()));
    }
    var fields = new SenderFields(answers, list, column -> isStored(list, column));
    if (isOfNetwork && fields.areDescribedBy(request)) {
      return describe(fields, list, curates, request);
    }
    if (!curates) {
      throw needsCurate(
          "changing a record",
          request.getTable().isEmpty()
              ? "use a token that has it, or for a field of senders name its variable and add --table senders"
              : "use a token that has it");
    }
    return correct(list, principal, period, fields.asCorrection(request));
  }

  private static ApiException needsCurate(String action, String step) {
    return new ApiException(
        ApiException.Reason.FORBIDDEN,
        action + " needs the right 'curate'; nothing was changed: " + step);
  }

  private boolean isStored(SensorList list, Column column) {
    return list.station().isEmpty()
        ? columns.has(list.network(), "", column)
        : list.stored().containsKey(column);
  }

  private static ValueCorrector.Job job(
      ChangePlan plan, SensorList list, TimeRange period, SetSensorsRequest request) {
    return new ValueCorrector.Job(
        plan.corrections,
        list.network(),
        list.station(),
        period,
        request.getSource(),
        plan.shared,
        (column, origin) -> true,
        ValueCorrector.SOURCE);
  }

  /**
   * Says what fields of senders mean. A curator also learns which values a correction would move.
   */
  private SetSensorsResponse describe(
      SenderFields fields, SensorList list, boolean curates, SetSensorsRequest request) {
    List<SenderFields.Description> described = fields.read(request);
    var response = SetSensorsResponse.newBuilder();
    List<SensorRecord> former = new ArrayList<>();
    try {
      var plan =
          new ChangePlan(
              list, fields.asCorrection(request), TimeRange.ALL, column -> isStored(list, column));
      plan.corrections.removeIf(
          one -> described.stream().noneMatch(field -> field.sensor().hasHeadingOf(one.next())));
      for (Correction one : plan.corrections) {
        SensorRecord read = StationCorrection.ofField(one.table(), one.next());
        if (!read.agreesWith(one.next()) && isStored(list, Objects.requireNonNull(read.column()))) {
          former.add(read);
        }
      }
      if (curates && !former.isEmpty()) {
        response.addAllMoves(
            corrector.preview(job(plan, list, TimeRange.ALL, request)).response().getMovesList());
      }
    } catch (ApiException | ArithmeticException _) {
      // The same request with apply is refused, so no correction is offered.
    }
    if (!request.getDryRun()) {
      former.forEach(one -> store.keepFormer(store.field(list.network(), one.heading()), one));
      described.forEach(fields::remember);
    }
    described.forEach(one -> response.addSensors(fields.info(one)));
    return response.build();
  }

  private SetSensorsResponse correct(
      SensorList list, String principal, TimeRange period, SetSensorsRequest request) {
    if (request.getApply() && !request.getDryRun() && !storesMeanings.getAsBoolean()) {
      throw ApiException.unavailable(
          "cannot correct stored values: not every member is known to store their meanings; start and upgrade all members");
    }
    var plan = new ChangePlan(list, request, period, column -> isStored(list, column));
    ValueCorrector.Job job = job(plan, list, period, request);
    forEachTable(job, "", store::check);
    try {
      ValueCorrector.Result result = corrector.preview(job, request.getApply());
      Notice collision = result.collision();
      if (collision != null && request.getApply()) {
        throw ValueCorrector.refusal(collision);
      }
      SetSensorsResponse.Builder response =
          (request.getDryRun()
                  ? result.response()
                  : store(job, request.getApply(), result, principal))
              .toBuilder();
      if (collision != null) {
        ValueCorrector.warn(response, List.of(ChangeCode.VALUES_CANNOT_MOVE.of(collision)));
      }
      plan.corrections.forEach(one ->
          response.addSensors(
              list
                  .info(new SensorList.Row(one.table(), list.station(), one.next(), period))
                  .toBuilder()
                  .clearValues()
                  .clearLatest()));
      return ValueCorrector.warn(response, new LinkedHashSet<>(plan.warnings)).build();
    } catch (ArithmeticException e) {
      throw ApiException.invalid(e.getMessage() + "; nothing was changed: choose another factor");
    }
  }

  /** The records come first: from then on, no put is committed that was read by the former ones. */
  private SetSensorsResponse store(
      ValueCorrector.Job job, boolean applies, ValueCorrector.Result previewed, String principal) {
    SetSensorsResponse found = previewed.response();
    if (!applies || found.getMovesCount() == 0) {
      record(job, "");
      if (applies && writer.catalogue().state().commit() > previewed.basis()) {
        found = corrector.preview(job).response();
      }
      if (!applies || found.getMovesCount() == 0) {
        return found;
      }
    }
    String putId = putIds.get();
    try {
      record(job, putId);
      return corrector.apply(job, putId, principal).response().toBuilder().setPutId(putId).build();
    } catch (ApiException e) {
      if (e.reason() != ApiException.Reason.INDETERMINATE) {
        store.setUndone(putId, true);
      }
      throw e;
    }
  }

  private void record(ValueCorrector.Job job, String putId) {
    forEachTable(job, putId, store::set);
    awaitPuts();
  }

  /** Returns when the puts that were validated against former records are committed. */
  private void awaitPuts() {
    corrector.committer().exclusively(() -> "settled").join();
  }

  private void forEachTable(
      ValueCorrector.Job job, String putId, BiConsumer<RecordedTable, SensorStore.Said> action) {
    long made = writer.catalogue().confirmed().timeMicros();
    job.corrections().stream()
        .filter(one -> !putId.isEmpty() || !isRecorded(one, job))
        .collect(Collectors.groupingBy(one -> one.table().id()))
        .values()
        .forEach(own ->
            action.accept(
                own.get(0).table(),
                new SensorStore.Said(
                    job.station(),
                    own.stream().map(Correction::next).toList(),
                    job.period(),
                    made,
                    putId,
                    job.sources(),
                    storesMeanings.getAsBoolean())));
  }

  /** Whether the last change of a heading says the same. */
  private static boolean isRecorded(Correction correction, ValueCorrector.Job job) {
    return correction.table().made().stream()
        .map(RecordedTable.Made::change)
        .filter(one ->
            one.station().equals(job.station()) && one.sensor().hasHeadingOf(correction.next()))
        .reduce((earlier, later) -> later)
        .filter(last ->
            last.period().equals(job.period()) && last.sensor().agreesWith(correction.next()))
        .isPresent();
  }

  @Override
  public synchronized int forget(
      NetworkScope scope, boolean curates, ForgetSensorsRequest request) {
    if (!curates && !request.getStation().isEmpty()) {
      throw needsCurate("forgetting a record of a station", "use a token that has it");
    }
    writer.catalogue().confirmed();
    SensorList list = sensors(scope, request.getNetwork(), request.getStation());
    Predicate<String> named =
        heading ->
            request.getNamesList().stream()
                .anyMatch(name -> name.equals("*") || name.equalsIgnoreCase(heading));
    var remembered = new RememberedSensors(answers, list);
    int forgotten = 0;
    for (RecordedTable table : store.tables(list.network())) {
      if (List.of("", table.isField() ? SenderFields.TABLE : table.id())
          .contains(request.getTable())) {
        // The records first: an update of a removed register would bring back its answer.
        int records = curates ? store.forget(table, list.station(), named) : 0;
        forgotten += Math.max(records, remembered.forget(table, named));
      }
    }
    if (forgotten == 0 && !curates) {
      throw needsCurate(
          "the network remembers nothing of that name, and forgetting another record",
          "see 'mesohub sensors list', or use a token that has it");
    }
    if (forgotten == 0) {
      throw new ApiException(
          ApiException.Reason.NOT_FOUND,
          list.station().isEmpty()
              ? "the network has no such record; see 'mesohub sensors list'"
              : "the station has no such record of its own; forget the network's, or give the station another with 'mesohub sensors set'");
    }
    return forgotten;
  }

  /** What the correction with the id of a put has changed; empty if its records are gone. */
  public Optional<Commits.Subject> corrected(String putId) {
    return CorrectedSensors.of(store, putId);
  }

  /**
   * Refuses the revert of a correction by a caller who may not change its records.
   *
   * @return whether it ends a correction that later commits may have followed
   */
  public boolean checkRevert(Commits.Revert request) {
    CommitRecord record = writer.catalogue().state().retention().journal().get(request.commit());
    String putId =
        record == null || record.getPutsCount() != 1 ? request.putId() : record.getPuts(0).getId();
    if (!request.curates()
        && writer.catalogue().state().retention().journal().ofPut(putId).stream()
            .anyMatch(ValueCorrector::made)) {
      throw new ApiException(
          ApiException.Reason.FORBIDDEN,
          "cannot revert "
              + request.target()
              + ": it needs the right 'curate'; use a token that has it");
    }
    CatalogueState state = writer.catalogue().state();
    return store.corrections().containsKey(putId)
        && state.retention().journal().ofPut(putId).stream()
            .anyMatch(one -> one.getCommit() < state.commit());
  }

  /**
   * After a revert: ends or restores what its puts and corrections have recorded, and gives stored
   * values the meanings that are then in force.
   *
   * @param revert undoes a commit that had followed an undone revert, and returns its own
   */
  public synchronized void followRevert(
      Commits.Revert request, Commits.Reverted done, LongUnaryOperator revert) {
    if (!request.keepsAnswers()) {
      store.followReverts(putId -> commits(putId).anyMatch(record -> isUndone(record, putId)));
    }
    Set<String> undone = new TreeSet<>();
    Set<String> redone = new TreeSet<>();
    store
        .corrections()
        .forEach((putId, wasUndone) ->
            commits(putId)
                .filter(record -> isUndone(record, putId) != wasUndone)
                .forEach(record -> {
                  new EditReverts(writer)
                      .follow(record.getCommit(), !wasUndone, request.principal());
                  store.setUndone(putId, !wasUndone);
                  (wasUndone ? redone : undone).add(putId);
                }));
    if (done.commit() == 0) {
      return;
    }
    if (!undone.isEmpty() || !redone.isEmpty()) {
      awaitPuts();
    }
    List<Long> commits = new ArrayList<>(List.of(done.commit()));
    writer
        .catalogue()
        .state()
        .retention()
        .journal()
        .all()
        .filter(record ->
            record.getKind() == CommitRecord.Kind.REPLACE
                && record.getSource().equals(RestoredValues.source(request.commit())))
        .forEach(record -> commits.add(revert.applyAsLong(record.getCommit())));
    var values = new RestoredValues(store, corrector, putIds);
    undone.forEach(putId -> values.takeBack(putId, done.commit(), request.principal()));
    for (String network : done.rows().networks()) {
      values.correct(network, done.rows().range(), commits, redone, request.principal());
    }
  }

  private Stream<CommitRecord> commits(String putId) {
    CatalogueState state = writer.catalogue().state();
    return state.retention().journal().ofPut(putId).stream()
        .filter(record -> record.getCommit() > state.floor());
  }

  private boolean isUndone(CommitRecord record, String putId) {
    return record.getPutsList().stream()
        .filter(put -> put.getId().equals(putId))
        .anyMatch(put ->
            writer.catalogue().state().retention().reversals().active().stream()
                .anyMatch(one ->
                    Reversals.undoes(one, record.getCommit(), Journal.source(record, put), putId)));
  }
}
