package org.mesohub.api.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.Right;
import org.mesohub.observation.station.NetworkDescription;
import org.mesohub.storage.placement.Members;
import org.mesohub.support.heap.HeapPlan;
import org.mesohub.support.tls.ClusterTrust;
import org.mesohub.support.tls.PeerTls;
import org.mesohub.support.tls.PublicTls;

/**
 * The configuration of a node, valid as a whole. {@code conf/node.yaml} describes each key. To
 * create one in code, start from {@code ConfigFile.defaults().toBuilder()}: new components get no
 * public constructor.
 *
 * @param nodeId name of the node within its cluster
 * @param nodeNumber number of the node, for the numeric ids of the 2018 contract
 * @param cluster the nodes that form one store with this one
 * @param data folder that holds everything the node stores
 * @param listen public address
 * @param secure TLS of the public address; null: plain text
 * @param plain address at which the contract of 2018 is served in plain text beside it; null: none
 * @param mongoUri MongoDB to store chunks in; null: the embedded engine, in the data folder
 * @param tokens who may do what; empty: everybody everything, which is allowed on loopback only
 * @param history how long superseded values stay readable
 * @param capacityBytes what the node may take of its disk; {@link Long#MAX_VALUE}: all of it
 * @param retention how long rows stay after their day has ended; null: for ever
 * @param federation other clusters that are asked for what is not here
 * @param owner network → id of the cluster that is authoritative for it
 * @param allowedHosts names beside those of loopback by which a node without tokens is addressed
 * @param profiles folder of the user's own format profiles; null: none
 * @param alerts the alert rules and the mail server
 * @param senders stations that send over HTTP
 * @param mqtt subscriptions to brokers
 * @param tuning optimizations that can be turned off
 * @param mongoFrom the MongoDB that the node used before, to copy its data from; null: none
 */
public record NodeConfig(
    String nodeId,
    int nodeNumber,
    Cluster cluster,
    Path data,
    HostPort listen,
    @Nullable PublicTls secure,
    @Nullable HostPort plain,
    @Nullable String mongoUri,
    List<Token> tokens,
    History history,
    long capacityBytes,
    @Nullable Duration retention,
    Networks networks,
    Map<String, String> owner,
    Limits limits,
    Cache cache,
    Compaction compaction,
    Metrics metrics,
    Federation federation,
    Objects objects,
    List<String> allowedHosts,
    Http http,
    Access access,
    Log log,
    @Nullable Path profiles,
    AlertSettings alerts,
    SenderSettings senders,
    MqttSettings mqtt,
    Tuning tuning,
    @Nullable String mongoFrom) {

  /**
   * Optimizations that can be turned off.
   *
   * @param warmUp whether the node exercises its reads with requests of its own; with a small heap,
   *     only on request
   * @param commitPacing whether commits are delayed while queries lack CPU
   */
  public record Tuning(boolean warmUp, boolean commitPacing) {
    public static final Tuning DEFAULT = new Tuning(!HeapPlan.IS_SMALL, true);
  }

  /**
   * Access for callers without a token, and how callers' addresses are found.
   *
   * @param anonymousRead whether they may read the networks that no policy restricts
   * @param requestsPerMinute their sustained rate, per address
   * @param burst requests that one address may make at once
   * @param trustedProxies addresses or CIDR ranges whose {@code X-Forwarded-For} header is believed
   * @param certificateAccess whether a peer without a token has the right {@code peer} by its
   *     certificate
   */
  public record Access(
      boolean anonymousRead,
      int requestsPerMinute,
      int burst,
      List<String> trustedProxies,
      boolean certificateAccess) {
    public static final Access DEFAULT = new Access(false, 600, 100, List.of());

    @Internal
    public Access {}

    /** With access by certificate. */
    public Access(
        boolean anonymousRead, int requestsPerMinute, int burst, List<String> trustedProxies) {
      this(anonymousRead, requestsPerMinute, burst, trustedProxies, true);
    }
  }

  /**
   * Logging.
   *
   * @param level error, warn, info, debug or trace
   * @param audit a file that also receives the audit records; null for none
   */
  public record Log(String level, boolean json, @Nullable Path audit) {
    public static final Log DEFAULT = new Log("info", false, null);
  }

  /**
   * Settings of plain HTTP.
   *
   * @param allowPartial whether a response may lack rows of other clusters without the client's
   *     consent
   * @param spoolBytes disk space for binary files that are being downloaded
   * @param mapTiles URL template of the map's raster tiles; empty for none
   * @param mapAttribution the credit that the map shows for them
   */
  public record Http(
      boolean allowPartial, long spoolBytes, String mapTiles, String mapAttribution) {
    public static final Http DEFAULT = new Http(false, 1L << 30);

    /** Without map tiles. */
    public Http(boolean allowPartial, long spoolBytes) {
      this(allowPartial, spoolBytes, "", "");
    }
  }

  @Internal
  public NodeConfig {}

  /** Starts a copy of this configuration. */
  public Builder toBuilder() {
    return new Builder(this);
  }

  /** Whether every caller has all rights. */
  public boolean isOpen() {
    return tokens.isEmpty() && !access.anonymousRead();
  }

  /** Pairs of {@link #owner}: network, tab, cluster. */
  public Set<String> owned() {
    return owner.entrySet().stream()
        .map(pair -> pair.getKey() + "\t" + pair.getValue())
        .collect(Collectors.toSet());
  }

  /**
   * The nodes that form one store.
   *
   * @param id name of the cluster; null: made once by the node and kept in the data folder
   * @param members every node of the cluster, this one included; null: the node is alone
   * @param replication nodes that are to hold each chunk
   * @param deadAfter silence of a node after which its chunks are copied elsewhere
   * @param tls what the nodes prove themselves with; null: they do not, which is accepted on
   *     loopback only
   * @param bind local address of the ports for other members; null: derived from the member's host
   * @param followerReads whether followers answer linearizable reads
   * @param repairBytesPerSecond rate limit of copying missing replicas
   */
  public record Cluster(
      @Nullable String id,
      @Nullable Members members,
      int replication,
      Duration deadAfter,
      @Nullable PeerTls tls,
      @Nullable String bind,
      boolean followerReads,
      long repairBytesPerSecond) {
    public static final int REPLICATION = 3;
    public static final Duration DEAD_AFTER = Duration.ofMinutes(5);
    static final long REPAIR_BYTES_PER_SECOND = 128L << 20;

    public Cluster {}

    /** With the default bind address. */
    public Cluster(
        @Nullable String id,
        @Nullable Members members,
        int replication,
        Duration deadAfter,
        @Nullable PeerTls tls) {
      this(id, members, replication, deadAfter, tls, null, false, REPAIR_BYTES_PER_SECOND);
    }

    /** A node alone. */
    public static Cluster alone(@Nullable String id) {
      return new Cluster(id, null, REPLICATION, DEAD_AFTER, null);
    }
  }

  /**
   * A principal and the secret that proves it.
   *
   * @param secret what the client sends as bearer token
   * @param networks those that it is limited to; empty for all
   */
  public record Token(String principal, String secret, Set<Right> rights, Set<String> networks) {
    /** For all networks. */
    public Token(String principal, String secret, Set<Right> rights) {
      this(principal, secret, rights, Set.of());
    }

    /** Without the secret. */
    @Override
    public String toString() {
      return "Token[principal=" + principal + ", rights=" + rights + "]";
    }
  }

  /**
   * What is known about networks beforehand.
   *
   * @param defaultNetwork network of rows that name none; null: the default of their format
   * @param aliases other name → network id
   * @param licences network id → licence of its rows
   * @param descriptions by network id; each has the licence that {@code licences} gives its network
   */
  public record Networks(
      @Nullable String defaultNetwork,
      Map<String, String> aliases,
      Map<String, String> licences,
      Map<String, NetworkDescription> descriptions) {
    public Networks {
      var all = new TreeMap<>(descriptions);
      licences.keySet().forEach(network -> all.putIfAbsent(network, NetworkDescription.NONE));
      all.replaceAll((network, one) -> one.withLicence(licences.getOrDefault(network, "")));
      descriptions = Collections.unmodifiableMap(all);
    }
  }

  /**
   * Bounds on what clients can make the node do.
   *
   * @param putBytesMax longest put, unpacked bytes
   * @param putsMax puts in progress at once
   * @param queriesMax queries in progress at once
   * @param putMemoryBytes heap one put may fill with rows before it spills to disk
   * @param cacheMemoryBytes heap for chunks and answers kept for the next query
   */
  public record Limits(
      long putBytesMax, int putsMax, int queriesMax, long putMemoryBytes, long cacheMemoryBytes) {}

  /**
   * Where answers are kept for those who ask the same next.
   *
   * @param enabled whether they are
   * @param memcached servers that keep them; none: this node's heap
   * @param memoryBytes heap that they may take there
   * @param answerBytesMax longest answer that is kept
   * @param tileBytes disk space for station-major tiles; 0 disables them
   */
  public record Cache(
      boolean enabled,
      List<HostPort> memcached,
      long memoryBytes,
      long answerBytesMax,
      long tileBytes) {
    /** On this node's heap. */
    public static final Cache HEAP = new Cache(true, List.of(), 64L << 20, 64L << 20);

    public Cache {
      memcached = List.copyOf(memcached);
    }

    /** With the default space for tiles. */
    public Cache(boolean enabled, List<HostPort> memcached, long memoryBytes, long answerBytesMax) {
      this(enabled, memcached, memoryBytes, answerBytesMax, 16L << 30);
    }
  }

  /**
   * When runs are merged in the background.
   *
   * @param idle how long a day must be unchanged first
   */
  public record Compaction(boolean enabled, Duration idle) {}

  /**
   * Other clusters, and how they are asked.
   *
   * @param patience longest wait for others, all waits of one read together while few rows come
   * @param hops how many clusters a query may be passed on to, one after the other
   * @param transit whether queries of other clusters are passed on
   * @param queriesPerSecond that each of the others may ask
   * @param closed networks that not every cluster is told → those that are, {@link #MEMBERS} for
   *     all peers; none: nobody
   * @param acceptDeletionsFrom clusters whose pushed or pulled deletions remove copies stored here
   */
  public record Federation(
      List<Peer> peers,
      Duration patience,
      int hops,
      boolean transit,
      int queriesPerSecond,
      Map<String, Set<String>> closed,
      Set<String> acceptDeletionsFrom,
      Duration maxCopyAge) {
    public static final Duration PATIENCE = Duration.ofSeconds(10);
    public static final int HOPS = 4;
    public static final int QUERIES_PER_SECOND = 1_000;

    /** Stands for all peers, where clusters are named that are told something. */
    public static final String MEMBERS = "members";

    public Federation {}

    /** No copy stands in for a peer that is down. */
    public Federation(
        List<Peer> peers,
        Duration patience,
        int hops,
        boolean transit,
        int queriesPerSecond,
        Map<String, Set<String>> closed,
        Set<String> acceptDeletionsFrom) {
      this(
          peers,
          patience,
          hops,
          transit,
          queriesPerSecond,
          closed,
          acceptDeletionsFrom,
          Duration.ZERO);
    }

    /** Accepts no deletions. */
    public Federation(
        List<Peer> peers,
        Duration patience,
        int hops,
        boolean transit,
        int queriesPerSecond,
        Map<String, Set<String>> closed) {
      this(peers, patience, hops, transit, queriesPerSecond, closed, Set.of());
    }

    /** As often as others like within reason. */
    public Federation(
        List<Peer> peers,
        Duration patience,
        int hops,
        boolean transit,
        Map<String, Set<String>> closed) {
      this(peers, patience, hops, transit, QUERIES_PER_SECOND, closed);
    }

    /** Everything is told to everybody. */
    public Federation(List<Peer> peers, Duration patience, int hops, boolean transit) {
      this(peers, patience, hops, transit, Map.of());
    }

    /** No others. */
    public static final Federation NONE = new Federation(List.of(), PATIENCE, HOPS, false);
  }

  /**
   * Another cluster.
   *
   * @param endpoints public ports of its nodes, at least one unless it dials in
   * @param dial who makes connections
   * @param token what this cluster proves itself with there; null: nothing
   * @param tls how its certificates are known; null: plain text
   * @param push what is passed on to it; null: nothing
   * @param pull what is fetched from it; null: nothing
   * @param overflow whether it is to take puts that there is no room for here
   */
  public record Peer(
      String cluster,
      List<HostPort> endpoints,
      Dial dial,
      @Nullable String token,
      @Nullable ClusterTrust tls,
      @Nullable Chosen push,
      @Nullable Pull pull,
      boolean overflow) {
    /** How two clusters meet. */
    public enum Dial {
      /** Each calls the other. */
      BOTH,
      /** The other, which nobody can call, holds connections open. */
      IN,
      /** This one, which nobody can call, holds connections open. */
      OUT,
      /** The other speaks the contract of 2018 only, and is called. */
      CONTRACT
    }

    public Peer withCredentials(@Nullable String otherToken, @Nullable ClusterTrust otherTls) {
      return new Peer(cluster, endpoints, dial, otherToken, otherTls, push, pull, overflow);
    }

    /** Without the token. */
    @Override
    public String toString() {
      return "Peer[cluster=" + cluster + ", endpoints=" + endpoints + "]";
    }
  }

  /**
   * Any bytes under an id.
   *
   * @param keepSources whether observation files that are put are kept as objects, too
   * @param uploadGrace how long an upload waits for its client to go on
   */
  public record Objects(boolean keepSources, Duration uploadGrace) {
    public static final Objects USUAL = new Objects(false, Duration.ofDays(1));
  }

  /**
   * Rows that are chosen to be passed on.
   *
   * @param networks none: all
   * @param firstDay first epoch day
   * @param lastDay last epoch day, included
   */
  public record Chosen(Set<String> networks, int firstDay, int lastDay) {
    /** Everything. */
    public static final Chosen ALL = new Chosen(Set.of(), Integer.MIN_VALUE, Integer.MAX_VALUE);
  }

  /**
   * Rows that are fetched.
   *
   * @param every pause between two times
   */
  public record Pull(Chosen chosen, Duration every) {
    public static final Duration EVERY = Duration.ofMinutes(10);
  }

  /**
   * Whether {@code /metrics} is served.
   *
   * @param requireToken whether only to a token that may read all networks
   */
  public record Metrics(boolean enabled, boolean requireToken) {
    public Metrics {}

    /** Served without a token. */
    public Metrics(boolean enabled) {
      this(enabled, false);
    }
  }

  /** Sets the components of a {@link NodeConfig} by name, without validation. Not thread-safe. */
  public static final class Builder {
    private String nodeId;
    private int nodeNumber;
    private Cluster cluster;
    private Path data;
    private HostPort listen;
    private @Nullable PublicTls secure;
    private @Nullable HostPort plain;
    private @Nullable String mongoUri;
    private List<Token> tokens;
    private History history;
    private long capacityBytes;
    private @Nullable Duration retention;
    private Networks networks;
    private Map<String, String> owner;
    private Limits limits;
    private Cache cache;
    private Compaction compaction;
    private Metrics metrics;
    private Federation federation;
    private Objects objects;
    private List<String> allowedHosts;
    private Http http;
    private Access access;
    private Log log;
    private @Nullable Path profiles;
    private AlertSettings alerts;
    private SenderSettings senders;
    private MqttSettings mqtt;
    private Tuning tuning;
    private @Nullable String mongoFrom;

    private Builder(NodeConfig from) {
      nodeId = from.nodeId;
      nodeNumber = from.nodeNumber;
      cluster = from.cluster;
      data = from.data;
      listen = from.listen;
      secure = from.secure;
      plain = from.plain;
      mongoUri = from.mongoUri;
      tokens = from.tokens;
      history = from.history;
      capacityBytes = from.capacityBytes;
      retention = from.retention;
      networks = from.networks;
      owner = from.owner;
      limits = from.limits;
      cache = from.cache;
      compaction = from.compaction;
      metrics = from.metrics;
      federation = from.federation;
      objects = from.objects;
      allowedHosts = from.allowedHosts;
      http = from.http;
      access = from.access;
      log = from.log;
      profiles = from.profiles;
      alerts = from.alerts;
      senders = from.senders;
      mqtt = from.mqtt;
      tuning = from.tuning;
      mongoFrom = from.mongoFrom;
    }

    public Builder nodeId(String nodeId) {
      this.nodeId = nodeId;
      return this;
    }

    public Builder nodeNumber(int nodeNumber) {
      this.nodeNumber = nodeNumber;
      return this;
    }

    public Builder cluster(Cluster cluster) {
      this.cluster = cluster;
      return this;
    }

    public Builder data(Path data) {
      this.data = data;
      return this;
    }

    public Builder listen(HostPort listen) {
      this.listen = listen;
      return this;
    }

    public Builder secure(@Nullable PublicTls secure) {
      this.secure = secure;
      return this;
    }

    public Builder plain(@Nullable HostPort plain) {
      this.plain = plain;
      return this;
    }

    public Builder mongoUri(@Nullable String mongoUri) {
      this.mongoUri = mongoUri;
      return this;
    }

    public Builder tokens(List<Token> tokens) {
      this.tokens = tokens;
      return this;
    }

    public Builder history(History history) {
      this.history = history;
      return this;
    }

    public Builder capacityBytes(long capacityBytes) {
      this.capacityBytes = capacityBytes;
      return this;
    }

    public Builder retention(@Nullable Duration retention) {
      this.retention = retention;
      return this;
    }

    public Builder networks(Networks networks) {
      this.networks = networks;
      return this;
    }

    public Builder owner(Map<String, String> owner) {
      this.owner = owner;
      return this;
    }

    public Builder limits(Limits limits) {
      this.limits = limits;
      return this;
    }

    public Builder cache(Cache cache) {
      this.cache = cache;
      return this;
    }

    public Builder compaction(Compaction compaction) {
      this.compaction = compaction;
      return this;
    }

    public Builder metrics(Metrics metrics) {
      this.metrics = metrics;
      return this;
    }

    public Builder federation(Federation federation) {
      this.federation = federation;
      return this;
    }

    public Builder objects(Objects objects) {
      this.objects = objects;
      return this;
    }

    public Builder allowedHosts(List<String> allowedHosts) {
      this.allowedHosts = allowedHosts;
      return this;
    }

    public Builder http(Http http) {
      this.http = http;
      return this;
    }

    public Builder access(Access access) {
      this.access = access;
      return this;
    }

    public Builder log(Log log) {
      this.log = log;
      return this;
    }

    public Builder profiles(@Nullable Path profiles) {
      this.profiles = profiles;
      return this;
    }

    public Builder alerts(AlertSettings alerts) {
      this.alerts = alerts;
      return this;
    }

    public Builder senders(SenderSettings senders) {
      this.senders = senders;
      return this;
    }

    public Builder mqtt(MqttSettings mqtt) {
      this.mqtt = mqtt;
      return this;
    }

    public Builder tuning(Tuning tuning) {
      this.tuning = tuning;
      return this;
    }

    public Builder mongoFrom(@Nullable String value) {
      mongoFrom = value;
      return this;
    }

    public NodeConfig build() {
      return new NodeConfig(
          nodeId,
          nodeNumber,
          cluster,
          data,
          listen,
          secure,
          plain,
          mongoUri,
          tokens,
          history,
          capacityBytes,
          retention,
          networks,
          owner,
          limits,
          cache,
          compaction,
          metrics,
          federation,
          objects,
          allowedHosts,
          http,
          access,
          log,
          profiles,
          alerts,
          senders,
          mqtt,
          tuning,
          mongoFrom);
    }
  }
}
