package org.mesohub.node.deletion;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi.DeleteOutcome;
import org.mesohub.api.PutOptions;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.input.ingest.FinalPeriods;
import org.mesohub.input.ingest.NetworkRules;
import org.mesohub.node.upkeep.damage.DropPlan;
import org.mesohub.node.upkeep.damage.Repairer;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.StoredId;
import org.mesohub.proto.internal.v1.Applied;
import org.mesohub.proto.internal.v1.DayDelta;
import org.mesohub.proto.internal.v1.DeleteRows;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.Token;
import org.mesohub.query.local.Pins;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.TokenWindow;
import org.mesohub.storage.catalog.Tombstones;
import org.mesohub.storage.scan.Answer;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.StoredVersions;
import org.mesohub.storage.scan.VersionRead;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.Tombstone;
import org.mesohub.storage.store.StoreException;
import org.mesohub.support.concurrent.Optimistic;

/**
 * Deletes by tombstone: counts the affected rows, then commits a selector that hides them. Blocks;
 * runs on a worker, or on the committer's thread after repeated write conflicts.
 */
public final class Deletion {
  /** Tries beside the commits, before a turn of its own is taken. */
  private static final int ATTEMPTS_BESIDE = 3;

  private final CatalogueLog catalogue;
  private final QueryEngine engine;
  private final Pins pins;
  private final @Nullable Repairer repairer;
  private final String principal;

  /**
   * @param repairer lets deletions cover lost rows; null: they fail where a lost chunk is needed
   */
  public Deletion(
      CatalogueLog catalogue, QueryEngine engine, Pins pins, @Nullable Repairer repairer) {
    this(catalogue, engine, pins, repairer, "");
  }

  private Deletion(
      CatalogueLog catalogue,
      QueryEngine engine,
      Pins pins,
      @Nullable Repairer repairer,
      String principal) {
    this.principal = principal;
    this.repairer = repairer;
    this.catalogue = catalogue;
    this.engine = engine;
    this.pins = pins;
  }

  /** The same for deletions that are recorded as those of a principal. */
  public Deletion by(String name) {
    return new Deletion(catalogue, engine, pins, repairer, name);
  }

  /**
   * Refuses selections that a tombstone cannot express, and one that would delete everything by
   * oversight.
   */
  public static void check(Selection selection) {
    if (selection.bbox() != null || !selection.where().isEmpty()) {
      throw ApiException.invalid(
          "rows are deleted by station, network and time only; remove the conditions and the"
              + " bounding box");
    }
    if (selection.range().equals(TimeRange.ALL)
        && selection.stations().isEmpty()
        && selection.networks().isEmpty()) {
      throw ApiException.invalid(
          "a deletion needs a station, a network or a time range; to delete everything, give the"
              + " whole time range explicitly");
    }
  }

  /** What a deletion covers now: a renamed station under all its ids, each in its period. */
  public List<Selection> storedRows(Selection selection) {
    return new StoredRows(catalogue.state(), selection).parts();
  }

  /** Deletes beside the commits; null when they kept coming between. */
  public @Nullable DeleteOutcome beside(
      Selection selection, PutOptions.@Nullable Token token, boolean dryRun) {
    return attempt(selection, token, dryRun, ATTEMPTS_BESIDE);
  }

  /** Deletes between two commits. */
  public DeleteOutcome between(
      Selection selection, PutOptions.@Nullable Token token, boolean dryRun) {
    DeleteOutcome outcome = attempt(selection, token, dryRun, Optimistic.ATTEMPTS_MAX);
    if (outcome == null) {
      throw ApiException.overloaded(
          "repeated write conflicts with other commits to the same days; nothing was deleted, try"
              + " again");
    }
    return outcome;
  }

  /**
   * Gives up the lost chunks whose rows a committed deletion covers, so that the days can be read
   * and written again. Not for the committer's thread.
   */
  public void dropLost(Selection selection) {
    if (repairer != null) {
      storedRows(selection).forEach(repairer::dropDeleted);
    }
  }

  private @Nullable DeleteOutcome attempt(
      Selection selection, PutOptions.@Nullable Token token, boolean dryRun, int attemptsMax) {
    return Optimistic.retry(attemptsMax, attempt -> tryDelete(selection, token, dryRun))
        .orElse(null);
  }

  /** Null on a conflict. */
  private @Nullable DeleteOutcome tryDelete(
      Selection selection, PutOptions.@Nullable Token token, boolean dryRun) {
    try (Pins.Pinned pinned = pins.pin(catalogue::state)) {
      CatalogueState state = pinned.state();
      NetworkRules.requireCurrent(state, selection.namedNetworks());
      DeleteOutcome earlier = remembered(state, selection, token);
      if (earlier != null) {
        return earlier;
      }
      DeleteRows command = commandDespiteDamage(state, selection, token);
      List<StoredId> ids = new StoredRows(state, selection).ids();
      if (dryRun) {
        return new DeleteOutcome(command.getDeleted(), 0, List.of(), ids);
      }
      // A leader that was succeeded unawares may not know of rows that are there.
      Entry.Builder entry = Entry.newBuilder().setDeleteRows(command);
      entry.setHeededCommit(state.commit()).getRecordBuilder().setPrincipal(principal);
      Applied applied =
          command.getDeleted() == 0 && token == null
              ? catalogue.check(entry)
              : catalogue.propose(entry);
      if (applied.hasDone()) {
        return new DeleteOutcome(
            command.getDeleted(),
            command.getDeleted() == 0 ? 0 : applied.getDone().getCommit(),
            List.of(),
            ids);
      }
      if (applied.hasRefused()) {
        throw new ApiException(
            ApiException.Reason.valueOf(applied.getRefused().getReason()),
            applied.getRefused().getMessage());
      }
      return null;
    }
  }

  /**
   * Counting may be the first to find a lost chunk: it starts over for as long as it finds more.
   */
  private DeleteRows commandDespiteDamage(
      CatalogueState state, Selection selection, PutOptions.@Nullable Token token) {
    while (true) {
      long known = repairer == null ? 0 : repairer.monitor().generation();
      try {
        return command(state, selection, token);
      } catch (StoreException e) {
        if (repairer == null
            || !StoreException.isDamage(e)
            || repairer.monitor().generation() == known) {
          throw e;
        }
      }
    }
  }

  private DeleteRows command(
      CatalogueState state, Selection asked, PutOptions.@Nullable Token token) {
    var command = DeleteRows.newBuilder();
    var days = new TreeMap<Integer, DayDelta>();
    for (Selection part : new StoredRows(state, asked).parts()) {
      FinalPeriods.requireOpen(new StoredVersions(engine, state), part);
      List<DayDelta> own = days(state, part);

      if (days.values().stream().noneMatch(DayDelta::getChanged)) {
        command.setTombstone(Tombstones.toProto(tombstone(state, part, own)));
      } else if (own.stream().anyMatch(DayDelta::getChanged)) {
        command.addFurther(Tombstones.toProto(tombstone(state, part, own)));
      }
      own.forEach(day -> days.merge(day.getEpochDay(), day, Deletion::sum));
    }
    long deleted = -days.values().stream().mapToLong(DayDelta::getRows).sum();
    // Days count stored keys, but a time under two ids of a renamed station is one row to users.
    if (deleted > 1 && isIntact() && QueryEngine.coversRenamed(state, asked)) {
      deleted = engine.count(state, Query.of(asked));
    }
    if (token != null) {
      command.setToken(
          Token.newBuilder()
              .setClient(token.client())
              .setSequence(token.sequence())
              .setContent(ByteString.copyFrom(content(asked).hash())));
    }
    return command.addAllDays(days.values()).setDeleted(deleted).build();
  }

  private static DayDelta sum(DayDelta one, DayDelta other) {
    return one.toBuilder()
        .setRows(one.getRows() + other.getRows())
        .setChanged(one.getChanged() || other.getChanged())
        .build();
  }

  /** What each day of its range loses to a selection of stored ids. */
  private List<DayDelta> days(CatalogueState state, Selection selection) {
    DropPlan plan = repairer == null ? null : repairer.planDeletion(state, selection);
    Map<Day, Long> lostRows = new HashMap<>();
    if (plan != null) {
      plan.dropped().days().forEach(day -> lostRows.put(day.day(), day.rowsLost()));
    }
    List<DayDelta> days = new ArrayList<>();
    TimeRange range = selection.range();
    if (!range.isEmpty()) {
      for (Map.Entry<Day, DayEntry> e : state.daysBetween(range.firstDay(), range.lastDay())) {
        TimeRange inDay = range.intersect(e.getKey().range());
        var ofDay =
            new Selection(inDay, selection.stations(), selection.networks(), null, List.of());
        Long lost = lostRows.get(e.getKey());
        long rows =
            plan == null || lost == null
                ? engine.count(state, ofDay, 0)
                : lost + new QueryEngine(plan.chunks()).count(plan.state(), ofDay, 0);
        days.add(
            DayDelta.newBuilder()
                .setEpochDay(e.getKey().epochDay())
                .setRows(-rows)
                .setChanged(rows > 0)
                .setBasis(e.getValue().version())
                .build());
      }
    }
    return days;
  }

  /** Limited to the days and networks that lose rows, which bounds its effect on other clusters. */
  private Tombstone tombstone(CatalogueState state, Selection selection, List<DayDelta> days) {
    List<Day> changed =
        days.stream().filter(DayDelta::getChanged).map(day -> new Day(day.getEpochDay())).toList();
    if (changed.isEmpty()) {
      return new Tombstone(0, selection.range(), selection.networks(), selection.stations());
    }
    var span = new TimeRange(changed.get(0).startMicros(), changed.getLast().endMicros());
    return new Tombstone(
        0,
        selection.range().intersect(span),
        networks(state, selection, span),
        selection.stations(),
        new Tombstone.Author("", 0, state.timeMicros()));
  }

  private boolean isIntact() {
    return repairer == null || repairer.monitor().latest().isEmpty();
  }

  private Set<String> networks(CatalogueState state, Selection selection, TimeRange span) {
    var networks = new TreeSet<String>();
    if (isIntact() && !selection.stations().isEmpty()) {
      // A version read goes by the stored ids.
      Query keys =
          Query.builder(selection)
              .variables(Query.KEYS_ONLY)
              .build()
              .asVersions(VersionRead.UNFILTERED);
      try (Answer latest = engine.latest(state, keys)) {
        for (AnswerBatch batch = latest.next(); batch != null; batch = latest.next()) {
          batch.rows().stations().forEach(station -> networks.add(station.network()));
        }
      }
    } else {
      state
          .daysBetween(span.firstDay(), span.lastDay())
          .forEach(day -> networks.addAll(day.getValue().networks()));
    }
    if (!selection.networks().isEmpty()) {
      networks.retainAll(selection.networks());
    }
    return networks;
  }

  private static @Nullable DeleteOutcome remembered(
      CatalogueState state, Selection selection, PutOptions.@Nullable Token token) {
    if (token == null) {
      return null;
    }
    TokenWindow.Verdict verdict =
        state.tokens().check(token.client(), token.sequence(), content(selection));
    return verdict instanceof TokenWindow.Verdict.Replay replay
        ? new DeleteOutcome(replay.record().getDeleted(), replay.record().getOutcome().getCommit())
        : null;
  }

  /** The same for the same selection after a restart: the order of a set is not. */
  private static ChunkId content(Selection selection) {
    String text =
        selection.range() + " " + selection.stations() + " " + new TreeSet<>(selection.networks());
    return ChunkId.of(text.getBytes(StandardCharsets.UTF_8));
  }
}
