package org.mesohub.node.service;

import static org.mesohub.query.local.ApiErrors.translated;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.Backups;
import org.mesohub.api.Caller;
import org.mesohub.api.Commits;
import org.mesohub.api.Damage;
import org.mesohub.api.DayFingerprints;
import org.mesohub.api.NodeApi;
import org.mesohub.api.ObjectApi;
import org.mesohub.api.Overviews;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.api.PutSession;
import org.mesohub.api.StationEdits;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.cluster.raft.ReplicatedLog;
import org.mesohub.cluster.replication.Scrub;
import org.mesohub.input.ingest.EarlierRenames;
import org.mesohub.input.ingest.Ingest;
import org.mesohub.input.ingest.NetworkRules;
import org.mesohub.node.deletion.Deletion;
import org.mesohub.node.host.NodeIdentity;
import org.mesohub.node.upkeep.Inventory;
import org.mesohub.node.upkeep.Upkeep;
import org.mesohub.node.upkeep.damage.DamageMonitor;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Edit;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.Probe;
import org.mesohub.query.local.Retrieval;
import org.mesohub.query.local.StationDirectory;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.NameRegisters;
import org.mesohub.storage.scan.AsOf;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.StoredVersions;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.RejectStore;
import org.mesohub.storage.store.RejectStore.Rejected;
import org.mesohub.storage.store.StoreException;

/**
 * Implements {@code NodeApi} with the components of this node, and translates their failures to
 * {@code ApiException}.
 */
public final class LocalNode implements NodeApi {
  /**
   * The parts.
   *
   * @param place who leads, and the number of a node
   * @param networks names that clients may use for networks
   * @param diskBytes what the node takes of its disks, bytes; may block
   */
  public record Parts(
      Vertx vertx,
      CatalogueLog catalogue,
      ChunkSource chunks,
      ChunkStore store,
      RejectStore rejects,
      Ingest ingest,
      Retrieval retrieval,
      StationDirectory stations,
      Deletion deletion,
      Upkeep upkeep,
      Scrub scrub,
      DamageMonitor damage,
      Place place,
      Backups backups,
      ObjectModule objects,
      NetworkRules networks,
      Supplier<Long> diskBytes,
      Commits commits,
      Function<StoredVersions, EarlierRenames> earlierRenames) {

    private Parts reading(Retrieval other) {
      return reading(other, objects, networks);
    }

    /** Without the read barrier, for rows and for objects. */
    private Parts stale() {
      return reading(retrieval.asItIs(), objects.asItIs(), networks);
    }

    private Parts reading(Retrieval other, ObjectModule otherObjects, NetworkRules names) {
      return new Parts(
          vertx,
          catalogue,
          chunks,
          store,
          rejects,
          ingest,
          other,
          stations,
          deletion,
          upkeep,
          scrub,
          damage,
          place,
          backups,
          otherObjects,
          names,
          diskBytes,
          commits,
          earlierRenames);
    }
  }

  /** Where the node stands in its cluster. */
  public interface Place {
    /** Number of a node; 0 when it is not known. */
    int number(String nodeId);

    /** Whether this node commits; else it needs a leader that does. */
    boolean leads();

    /** Whether another node leads, and this one has everything from longer ago than an age. */
    boolean follows(Duration age);

    /** What keeps its log from following; empty when nothing does. */
    Optional<String> trouble();

    /** That of a node without others. */
    static Place alone(String nodeId, int number) {
      return new Place() {
        @Override
        public int number(String id) {
          return id.equals(nodeId) ? number : 0;
        }

        @Override
        public boolean leads() {
          return true;
        }

        @Override
        public boolean follows(Duration age) {
          return false;
        }

        @Override
        public Optional<String> trouble() {
          return Optional.empty();
        }
      };
    }
  }

  /** Who the node is. */
  public record Self(
      NodeIdentity identity,
      int number,
      String version,
      Supplier<List<String>> listening,
      Supplier<List<String>> setAside) {}

  private final Parts parts;
  private final Self self;
  private final Overviews overviews;
  private final UnnamedNetworks unnamed;
  private final boolean skipsDamage;
  private final long startedNanos;

  public LocalNode(Parts parts, Self self, Overviews overviews) {
    this(
        parts,
        self,
        overviews,
        new UnnamedNetworks(() -> parts.catalogue.state()),
        false,
        System.nanoTime());
  }

  private LocalNode(
      Parts parts,
      Self self,
      Overviews overviews,
      UnnamedNetworks unnamed,
      boolean skipsDamage,
      long startedNanos) {
    this.unnamed = unnamed;
    this.overviews = overviews;
    this.startedNanos = startedNanos;
    this.skipsDamage = skipsDamage;
    this.parts = parts;
    this.self = self;
  }

  @Override
  public PutSession put(PutOptions options) {
    PutSession session = parts.objects.put(options, parts.ingest::open);
    return new PutSession() {
      @Override
      public Future<Void> bytes(byte[] data, int from, int length) {
        return translated(session.bytes(data, from, length));
      }

      @Override
      public Future<Void> message(byte[] data) {
        return translated(session.message(data));
      }

      @Override
      public Future<Void> announce(int bytes) {
        return translated(session.announce(bytes));
      }

      @Override
      public Future<Void> batch(ObservationBatch rows) {
        return translated(session.batch(rows));
      }

      @Override
      public Future<PutOutcome> finish() {
        return translated(session.finish());
      }

      @Override
      public void cancel() {
        session.cancel();
      }
    };
  }

  @Override
  public Future<DeleteOutcome> delete(
      Selection selection, PutOptions.@Nullable Token token, boolean dryRun, String principal) {
    try {
      Deletion.check(selection);
    } catch (RuntimeException e) {
      return Future.failedFuture(e);
    }
    Selection meant = canonical(selection);
    Callable<DeleteOutcome> between =
        () -> parts.deletion.by(principal).between(meant, token, dryRun);
    return translated(
        parts
            .vertx
            .executeBlocking(() -> parts.deletion.by(principal).beside(meant, token, dryRun), false)
            .compose(outcome ->
                outcome != null
                    ? Future.succeededFuture(outcome)
                    : onContext(parts.ingest.committer().exclusively(between)))
            .compose(outcome ->
                dryRun || parts.damage.latest().isEmpty()
                    ? Future.succeededFuture(outcome)
                    : withoutLost(meant, outcome)));
  }

  @Override
  public Future<Erased> erase(Selection selection, boolean dryRun) {
    Future<Erased> erased = Future.succeededFuture(new Erased(0, List.of()));
    for (Selection rows : parts.deletion.storedRows(canonical(selection))) {
      erased =
          erased.compose(before -> onContext(parts.upkeep.erase(rows, dryRun)).map(before::plus));
    }
    return translated(erased);
  }

  private Future<DeleteOutcome> withoutLost(Selection deleted, DeleteOutcome outcome) {
    return parts.vertx.executeBlocking(
        () -> {
          parts.deletion.dropLost(deleted);
          parts.upkeep.afterRepair();
          return outcome;
        },
        false);
  }

  @Override
  public Future<AnswerStream> query(Query query) {
    return read(
        query.selection(),
        rows -> parts.retrieval.query(selecting(query, rows)),
        AnswerStream::close);
  }

  @Override
  public Future<Counted> count(Selection selection, long asOfCommit) {
    return count(selection, asOfCommit, Quality.KEEP);
  }

  @Override
  public Future<Counted> count(Selection selection, long asOfCommit, Quality quality) {
    return read(selection, rows -> parts.retrieval.count(rows, asOfCommit, quality), counted -> {});
  }

  @Override
  public Future<AnswerStream> latest(Query query) {
    return read(
        query.selection(),
        rows -> parts.retrieval.latest(selecting(query, rows)),
        AnswerStream::close);
  }

  @Override
  public Future<PreparedRead> prepare(Query query, boolean latest) {
    return read(
        query.selection(),
        rows -> parts.retrieval.prepare(selecting(query, rows), latest),
        PreparedRead::close);
  }

  @Override
  public Future<AsOf.Found> findCommit(AsOf asked) {
    return translated(parts.retrieval.pinned(asked::find));
  }

  @Override
  public Future<Version> version() {
    return translated(
        parts.retrieval.glance(state -> {
          long settings = parts.stations.settingsVersion();
          return new Version(
              state.runsEpoch() + parts.damage.generation() + settings,
              settings == 0 ? lists(state) : List.of(lists(state), settings),
              state.commit());
        }));
  }

  /** An empty list without any. */
  private static List<?> lists(CatalogueState state) {
    return state.edits().isEmpty() && state.edits().guests().isEmpty()
        ? state.stationPages()
        : List.of(
            state.stationPages(),
            state.edits().commit(),
            NameRegisters.lastRename(state.registers()),
            state.edits().guests());
  }

  @Override
  public Future<List<StationInfo>> stations(Selection selection) {
    if (skipsDamage) {
      return readableStations(selection).map(ReadableStations::stations);
    }
    return listed(
        state -> unnamed.filter(selection, parts.stations.list(state, canonical(selection))));
  }

  @Override
  public Future<List<StationInfo>> recentStations(Selection selection) {
    return listed(
        state -> unnamed.filter(selection, parts.stations.recent(state, canonical(selection))));
  }

  @Override
  public Future<List<StationInfo>> knownStations(Selection selection) {
    return translated(
        parts.retrieval.glance(
            state -> unnamed.filter(selection, parts.stations.known(state, canonical(selection)))));
  }

  @Override
  public Future<List<StationInfo>> stationsAsOf(Selection selection, long commit) {
    return listed(state ->
        unnamed.filter(selection, parts.stations.listAsOf(state, canonical(selection), commit)));
  }

  @Override
  public Future<ReadableStations> readableStations(Selection selection) {
    return listed(state -> parts.stations.readable(state, canonical(selection)))
        .map(all -> new ReadableStations(unnamed.filter(selection, all.stations()), all.gaps()));
  }

  @Override
  public Future<List<Map.Entry<Day, DayEntry>>> days(TimeRange range) {
    return translated(parts.retrieval.days(range));
  }

  @Override
  public Future<Set<String>> networks() {
    return translated(parts.retrieval.pinned(LocalNode::networksOf));
  }

  @Override
  public Future<Set<String>> networksListedAs(Set<String> names) {
    return translated(
        parts.retrieval.pinned(state -> parts.stations.networksListedAs(state, names)));
  }

  /** Null if a manifest cannot be read because the store is unavailable. */
  private @Nullable Inventory inventory(CatalogueState state, boolean failsOnLoss) {
    try {
      return failsOnLoss
          ? Inventory.ofRows(state, parts.chunks)
          : Inventory.readableRows(state, parts.chunks);
    } catch (StoreException e) {
      if (!String.valueOf(e.getMessage()).contains(StoreException.OUTAGE)) {
        throw e;
      }
      return null;
    }
  }

  private static Set<String> networksOf(CatalogueState state) {
    var networks = new HashSet<String>();
    state.days().values().forEach(day -> networks.addAll(day.networks()));
    return new TreeSet<>(networks);
  }

  @Override
  public Future<Boolean> hasPut(PutOptions.Token token, List<String> principals) {
    return translated(
        parts
            .catalogue
            .linearizable()
            .compose(state ->
                parts.vertx.executeBlocking(() -> hasPut(state, token, principals), false)));
  }

  /**
   * The catalogue has only hashes of namespaces, so each principal is tried. A client that can be
   * guessed, such as a file's name, needs the exact sequence, lest others find out that it exists.
   */
  private static boolean hasPut(
      CatalogueState state, PutOptions.Token token, List<String> holders) {
    boolean random = token.client().matches(".*\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    Stream<String> principals =
        Stream.concat(
            holders.stream(), state.retention().journal().all().map(CommitRecord::getPrincipal));
    return Stream.concat(Stream.of(token), principals.distinct().map(token::ofPrincipal))
        .anyMatch(one -> state.tokens().isUsed(one.client(), one.sequence(), random));
  }

  @Override
  public Future<DayFingerprints> fingerprints(TimeRange range) {
    return translated(parts.retrieval.fingerprints(range));
  }

  @Override
  public Future<List<Rejected>> rejects(@Nullable String putId, int limit) {
    return translated(parts.rejects.find(putId, limit));
  }

  @Override
  public Future<CompactOutcome> compact() {
    return translated(onContext(parts.upkeep.compactNow()));
  }

  @Override
  public Future<ScrubStatus> scrub(boolean start) {
    Scrub.Rounds rounds = start ? parts.scrub.begin() : parts.scrub.rounds();
    Scrub.Outcome read = parts.scrub.outcome();
    return translated(
        parts
            .store
            .count()
            .map(stored ->
                new ScrubStatus(
                    rounds.begun(),
                    rounds.running(),
                    stored,
                    read.chunks(),
                    read.bytes(),
                    read.corrupt(),
                    read.healed(),
                    rounds.failure(),
                    parts.damage.latest())));
  }

  /** A leader asks the others all the same: it may have been one. */
  @Override
  public NodeApi allowing(Duration staleness) {
    return parts.place.follows(staleness) ? with(parts.stale()) : this;
  }

  @Override
  public Future<NodeApi> snapshot(CompletionStage<?> done) {
    // The snapshot knows its networks by the names that they have now.
    return resolved(
        () -> {
          NetworkRules names = parts.networks.fixed();
          return parts
              .retrieval
              .snapshot(done)
              .<NodeApi>map(fixed -> with(parts.reading(fixed, parts.objects, names)));
        },
        outdated -> {});
  }

  @Override
  public NodeApi withRules(List<Edit> rules) {
    return with(parts.reading(parts.retrieval.withRules(rules)));
  }

  @Override
  public NodeApi skippingDamage() {
    return new LocalNode(parts, self, overviews, unnamed, true, startedNanos);
  }

  @Override
  public NodeApi relayed(int clusters) {
    return with(
        parts.reading(parts.retrieval.relayed(clusters), parts.objects, parts.networks.forPeer()));
  }

  @Override
  public NodeApi calledBy(Caller caller) {
    return with(parts.reading(parts.retrieval.calledBy(caller)));
  }

  private LocalNode with(Parts other) {
    return new LocalNode(other, self, overviews, unnamed, skipsDamage, startedNanos);
  }

  /** Whether readers wait for others to end. */
  public boolean isCrowded() {
    return parts.retrieval.isCrowded();
  }

  /** How long the next query of a client will wait for its turn. */
  public long expectedNanos(String caller) {
    return parts.retrieval.expectedNanos(caller);
  }

  @Override
  public Backups backups() {
    return parts.backups;
  }

  @Override
  public Commits commits() {
    return parts.commits;
  }

  @Override
  public StationEdits edits() {
    return parts.ingest.edits(parts.retrieval, parts.earlierRenames);
  }

  @Override
  public Overviews overviews() {
    return overviews;
  }

  @Override
  public ObjectApi objects() {
    return parts.objects.told();
  }

  @Override
  public Selection canonical(Selection selection) {
    return parts.networks.canonical(selection);
  }

  @Override
  public Map<String, String> profiles() {
    return parts.ingest.profiles();
  }

  @Override
  public Future<NodeStatus> status() {
    boolean current = parts.place.leads() || parts.place.follows(Duration.ofSeconds(5));
    return parts
        .retrieval
        .here(state -> {
          ReplicatedLog.LogStatus log = parts.catalogue.status();
          LagErrors.checkReplayed(log);
          boolean led = !log.leaderId().isEmpty();
          Damage damage = current ? parts.damage.recent() : parts.damage.latest();
          // A member that is catching up names chunks that were collected: it says so.
          Inventory inventory = inventory(state, led && !current && damage.isEmpty());
          Set<String> networks = networksOf(state);
          return new NodeStatus(
              NameRegisters.cluster(state.registers(), self.identity.clusterId()),
              self.identity.nodeId(),
              self.number,
              log.role(),
              log.term(),
              log.leaderId(),
              parts.place.number(log.leaderId()),
              log.commitIndex(),
              log.appliedIndex(),
              state.commit(),
              state.floor(),
              state.days().size(),
              state.rows(),
              inventory == null ? -1 : inventory.chunkBytes().size(),
              inventory == null ? -1 : inventory.bytes(),
              parts.diskBytes.get(),
              self.version,
              (System.nanoTime() - startedNanos) / 1_000_000_000,
              self.listening.get(),
              networks,
              parts.damage.latest(),
              self.setAside.get());
        })
        .recover(failure -> Future.failedFuture(LagErrors.ofOwnState(failure, current)));
  }

  @Override
  public Future<Void> ready() {
    return translated(
        parts.store.probe().compose(ignored -> parts.place.leads() ? leadsIndeed() : ledByOther()));
  }

  /** Where nothing can be stored the logs have little room left, too, which probes would use up. */
  private Future<Void> leadsIndeed() {
    Entry.Builder probe = Entry.newBuilder().setProbe(Probe.getDefaultInstance());
    return parts
        .vertx
        .executeBlocking(parts.upkeep::isFull, false)
        .compose(full ->
            full
                ? parts.catalogue.linearizable().mapEmpty()
                : parts.catalogue.submit(probe).mapEmpty());
  }

  /** A node that passes calls on can serve while there is somebody to pass them to. */
  private Future<Void> ledByOther() {
    Optional<String> trouble = parts.place.trouble();
    if (trouble.isPresent()) {
      return Future.failedFuture(ApiException.unavailable(trouble.get()));
    }
    return parts.catalogue.status().leaderId().isEmpty()
        ? Future.failedFuture(
            ApiException.unavailable(
                "no leader is known: check that a majority of the members runs"))
        : Future.succeededFuture();
  }

  /**
   * Repeats a read if a network was renamed between resolving its names and taking its snapshot.
   */
  private <T> Future<T> resolved(Supplier<Future<T>> read, Consumer<T> discard) {
    long before = NameRegisters.lastRename(parts.catalogue.state().registers());
    return translated(read.get())
        .compose(result -> {
          if (before == NameRegisters.lastRename(parts.catalogue.state().registers())) {
            return Future.succeededFuture(result);
          }
          discard.accept(result);
          return resolved(read, discard);
        });
  }

  private <T> Future<T> listed(Function<CatalogueState, T> list) {
    return resolved(() -> parts.retrieval.pinned(list), outdated -> {});
  }

  /** Repeats a read that was narrowed to some networks if its snapshot may have others. */
  private <T> Future<T> read(
      Selection asked, Function<Selection, Future<T>> open, Consumer<T> discard) {
    Selection rows = unnamed.narrow(asked);
    return resolved(() -> open.apply(canonical(rows)), discard)
        .compose(result -> {
          if (rows.equals(unnamed.narrow(asked))) {
            return Future.succeededFuture(result);
          }
          discard.accept(result);
          return read(asked, open, discard);
        });
  }

  private static Query selecting(Query query, Selection rows) {
    return query.of(rows, query.limit()).hinting(query.hint());
  }

  private <T> Future<T> onContext(CompletableFuture<T> stage) {
    return Future.fromCompletionStage(stage, parts.vertx.getOrCreateContext());
  }
}
