package org.mesohub.cluster.replication;

import static org.mesohub.storage.store.ChunkStoreContract.await;
import static org.mesohub.storage.store.ChunkStoreContract.patient;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.mongo.MongoClient;
import io.vertx.grpc.server.GrpcServer;
import io.vertx.grpc.server.GrpcServerOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.Eventually;
import org.mesohub.FreePorts;
import org.mesohub.VertxTimers;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.placement.Membership;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.ChunkStore.Blob;
import org.mesohub.storage.store.EmbeddedMongo;
import org.mesohub.storage.store.MongoOptions;
import org.mesohub.storage.store.MongoVerticle;
import org.mesohub.support.tls.PeerTls;
import org.pcollections.HashTreePSet;

/** Members in one JVM: an engine each, and gRPC on loopback between them. */
final class ChunkCluster implements AutoCloseable {
  static final String ANY = "127.0.0.1";

  /** Patience of tests for what is to happen in the background. */
  private static final long EVENTUALLY_MS = 30_000;

  final Vertx vertx = Vertx.vertx();

  /** The timers of the members' own chunks and of their calls to peers. */
  final VertxTimers timers = new VertxTimers(vertx);

  final List<Node> nodes = new ArrayList<>();
  private final ReplicationLimits limits;
  private final @Nullable PeerTls tls;

  /** A member. */
  final class Node {
    final Member member;
    final ChunkStore database;
    final LocalChunks local;
    final ReplicatedChunkStore store;
    final AtomicReference<CatalogueState> catalogue =
        new AtomicReference<>(CatalogueState.empty("utah"));
    private final EmbeddedMongo mongo;
    final Membership membership;

    /** Members that take no new chunks, as this one knows it. */
    final Set<Member> full = ConcurrentHashMap.newKeySet();

    private final ChunkPeers peers;
    private volatile @Nullable MemberStats stats;
    private @Nullable HttpServer server;

    private Node(Members members, Path folder) throws Exception {
      this.member = members.self();
      this.membership = new Membership(members);
      this.mongo = EmbeddedMongo.open(folder, 0);
      MongoOptions options = patient(mongo.connectionString());
      var verticle =
          new MongoVerticle(
              options,
              mongo,
              () ->
                  vertx.executeBlocking(
                      () -> {
                        mongo.compact(Duration.ofSeconds(30));
                        return null;
                      },
                      false));
      await(vertx.deployVerticle(verticle));
      this.database = verticle.chunks();
      this.local =
          new LocalChunks(
              timers,
              member,
              database,
              catalogue::get,
              () -> Future.succeededFuture(new ReplicaStat(1_000, -1, 10, true, "")),
              limits);
      this.peers = new ChunkPeers(timers, membership, tls, limits);
      this.store = new ReplicatedChunkStore(vertx, membership, local, peers, holders(), limits);
    }

    private Holders holders() {
      return new Holders() {
        @Override
        public Collection<Member> all() {
          return membership.now().staying();
        }

        @Override
        public Collection<Member> taking() {
          return all().stream().filter(member -> !full.contains(member)).toList();
        }

        @Override
        public boolean answers(Member member) {
          MemberStats seen = stats;
          return seen == null || seen.answers(member);
        }
      };
    }

    /** Sees from now on who answers; until then it takes that for granted. */
    void lookAround() {
      stats = new MemberStats(vertx, () -> membership.now().staying(), local, peers);
    }

    /** Begins to answer its peers. */
    void up() throws Exception {
      GrpcServer grpc =
          GrpcServer.server(
              vertx,
              new GrpcServerOptions().setMaxMessageSize(ReplicationLimits.MESSAGE_BYTES_MAX));
      grpc.addService(ChunkService.of(vertx, local, store::heal));
      var options =
          new HttpServerOptions()
              .setInitialSettings(new Http2Settings().setInitialWindowSize(4 << 20))
              .setHttp2ConnectionWindowSize(8 << 20);
      if (tls != null) {
        tls.secure(options);
      }
      server =
          await(
              vertx
                  .createHttpServer(options)
                  .requestHandler(grpc)
                  .listen(member.internalPort(), member.host()));
    }

    /** Is gone for its peers. */
    void down() throws Exception {
      HttpServer open = server;
      server = null;
      if (open != null) {
        await(open.close());
      }
    }

    /** Waits for the copies that a put leaves under way when it has its quorum. */
    void awaitCopies() throws Exception {
      for (Node node : nodes) {
        eventually(
            "the end of the puts to " + node.member.id(),
            () -> store.freePutBytes(node.member.id()) == limits.inFlightBytes());
      }
    }

    /** Sets fields of a chunk's document. */
    void damage(ChunkId id, JsonObject fields) throws Exception {
      MongoClient raw =
          MongoClient.create(
              vertx,
              new JsonObject()
                  .put("connection_string", mongo.connectionString())
                  .put("db_name", MongoOptions.of(mongo.connectionString()).database()));
      try {
        await(
            raw.updateCollection(
                "chunks",
                new JsonObject().put("_id", id.hex()),
                new JsonObject().put("$set", fields)));
      } finally {
        await(raw.close());
      }
    }

    void flipByte(Blob blob) throws Exception {
      byte[] damaged = blob.bytes().clone();
      damaged[damaged.length / 2] ^= 1;
      damage(blob.id(), new JsonObject().put("b", new JsonObject().put("$binary", damaged)));
    }

    /** Length of its data file. */
    long fileBytes() {
      return mongo.fileBytes();
    }

    boolean has(ChunkId id) throws Exception {
      return !await(database.present(Set.of(id))).isEmpty();
    }

    /** What a whole chunk there is, by the database alone. */
    boolean isWhole(Blob blob) throws Exception {
      try {
        return java.util.Arrays.equals(await(database.get(blob.id())), blob.bytes());
      } catch (java.util.concurrent.ExecutionException e) {
        return false;
      }
    }
  }

  ChunkCluster(int count, Path folder, ReplicationLimits limits) throws Exception {
    this(members(count), count, folder, limits, null);
  }

  /**
   * @param running the first so many members have a store and answer; the others are for the test
   */
  ChunkCluster(
      List<Member> members,
      int running,
      Path folder,
      ReplicationLimits limits,
      @Nullable PeerTls tls)
      throws Exception {
    this.limits = limits;
    this.tls = tls;
    for (Member member : members.subList(0, running)) {
      Node node = new Node(new Members(member.id(), members), folder.resolve(member.id()));
      nodes.add(node);
      node.up();
    }
  }

  static List<Member> members(int count) throws IOException {
    List<Member> members = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      members.add(member(i, FreePorts.one()));
    }
    return members;
  }

  static Member member(int number, int port) {
    String address = ANY + ":" + (200 + number);
    return new Member("n" + number, number, ANY, number, 100 + number, port, address, true);
  }

  /** Changes what every member has applied. */
  void apply(UnaryOperator<CatalogueState> change) {
    nodes.forEach(node -> node.catalogue.updateAndGet(change));
  }

  static UnaryOperator<CatalogueState> condemn(Collection<ChunkId> ids) {
    return state -> with(state, HashTreePSet.from(ids), state.condemnEpoch() + 1);
  }

  static UnaryOperator<CatalogueState> collected() {
    return state -> with(state, HashTreePSet.empty(), state.condemnEpoch());
  }

  private static CatalogueState with(
      CatalogueState state, org.pcollections.MapPSet<ChunkId> condemned, long epoch) {
    return new CatalogueState(
        state.clusterId(),
        state.commit(),
        state.timeMicros(),
        state.days(),
        state.tombstones(),
        state.tokens(),
        condemned,
        epoch,
        state.runsEpoch());
  }

  static Blob blob(Random random, int bytes) {
    byte[] content = new byte[bytes];
    random.nextBytes(content);
    return new Blob(ChunkId.of(content), content);
  }

  static List<Blob> blobs(long seed, int count, int bytes) {
    Random random = new Random(seed);
    List<Blob> blobs = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      blobs.add(blob(random, bytes));
    }
    return blobs;
  }

  static List<ChunkId> ids(List<Blob> blobs) {
    return blobs.stream().map(Blob::id).toList();
  }

  /** Waits for what happens in the background. */
  static void eventually(String what, java.util.concurrent.Callable<Boolean> condition)
      throws Exception {
    Eventually.until(what, Duration.ofMillis(EVENTUALLY_MS), condition);
  }

  @Override
  public void close() throws Exception {
    for (Node node : nodes) {
      node.peers.close();
    }
    await(vertx.close());
    for (Node node : nodes) {
      node.mongo.close();
    }
  }
}
