package org.mesohub.storage.store;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A real replica set or sharded cluster on loopback. Closing it kills every process. */
public final class MongoTopology implements AutoCloseable {
  private final Path folder;
  private final List<Mongod> processes = new ArrayList<>();

  /** The members of a replica set. */
  public record ReplicaSet(String name, List<Mongod> members) {
    public String uri(String database) {
      return "mongodb://" + hosts() + "/" + database + "?replicaSet=" + name;
    }

    /** Waits for an election if necessary. */
    public Mongod primary() throws Exception {
      String address = Mongod.runAt(uri("admin"), "{'hello': 1}").getString("me");
      return members.stream().filter(m -> m.address().equals(address)).findFirst().orElseThrow();
    }

    private String hosts() {
      return members.stream().map(Mongod::address).collect(Collectors.joining(","));
    }

    private String seeds() {
      return name + "/" + hosts();
    }
  }

  public MongoTopology(Path folder) {
    this.folder = folder;
  }

  /** Starts a replica set and waits until all its members replicate. */
  public ReplicaSet replicaSet(String name, int size, String... options) throws Exception {
    List<String> all = new ArrayList<>(List.of(options));
    all.addAll(
        List.of("--replSet=" + name, "--oplogSize=200", "--setParameter=enableTestCommands=1"));
    List<Mongod> members = new ArrayList<>();
    var config = new JsonArray();
    for (int i = 0; i < size; i++) {
      Mongod member = start(Mongod.stopped(folder.resolve(name + i), all.toArray(String[]::new)));
      members.add(member);
      config.add(new JsonObject().put("_id", i).put("host", member.address()));
    }
    members
        .get(0)
        .run("admin", "{'replSetInitiate': {'_id': '%s', 'members': %s}}".formatted(name, config));
    var set = new ReplicaSet(name, members);
    Mongod.runAt(
        set.uri("admin"),
        "{'appendOplogNote': 1, 'data': {'ready': 1}, 'writeConcern': {'w': %d}}".formatted(size));
    return set;
  }

  /** Starts a config server and a mongos, without shards. */
  public Mongod router() throws Exception {
    ReplicaSet config = replicaSet("settings", 1, "--configsvr");
    return start(Mongod.router(folder.resolve("mongos"), config.seeds()));
  }

  /** Starts a shard of one server and adds it to the cluster. */
  public Mongod addShard(Mongod router, String name) throws Exception {
    ReplicaSet shard = replicaSet(name, 1, "--shardsvr");
    router.run("admin", "{'addShard': '%s'}".formatted(shard.seeds()));
    return shard.members().get(0);
  }

  private Mongod start(Mongod process) throws Exception {
    processes.add(process);
    process.start();
    return process;
  }

  @Override
  public void close() throws Exception {
    for (Mongod process : processes) {
      process.close();
    }
  }
}
