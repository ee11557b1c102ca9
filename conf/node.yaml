# Configuration of a Mesohub node, with every key at its default (reference: docs/reference/configuration.md). Start with
#   java -jar mesohub.jar serve --config conf/node.yaml
# and check with `serve --check`, which also prints the effective settings.
# Sizes need a unit (B, KiB, MiB, GiB, TiB), durations too (ms, s, m, h, d). An unknown key is an error.
# Values may use environment variables: ${NAME} or ${NAME:-default}. SIGHUP reloads tokens, certificates and the log settings.

node:
  # Name of this node within its cluster.
  id: node1
  # Number of this node, for interfaces that identify nodes by number.
  number: 1

cluster:
  # Name of the cluster. Empty: generated at the first start and stored in the data folder. Required with several nodes, the same on all.
  id:
  # The initial members, including this node: the same list on all of them. For a node that joins a running cluster (mesohub node
  # add): itself and some of the members. Empty: a standalone node. See conf/cluster. Each entry has
  #   id, number           as in node: above
  #   host                 where the other nodes reach it
  #   discoveryPort, busPort, internalPort    between nodes only: discovery; Raft messages; chunks and proxied calls
  #   public               host:port for clients
  #   contact              false: clients and other clusters cannot reach it, so it is the leader only while no other member can be
  members: []
  # Local address of the three ports between nodes; 0.0.0.0 is all interfaces. Empty: this member's host. If that is not an external
  # address of this machine, as behind NAT: all interfaces, and for discoveryPort the one that leads to the other members.
  bind:
  # Replication factor: the number of nodes that store each chunk, or all nodes if there are fewer.
  replication: 3
  # How long a node may be unreachable before its chunks are re-replicated: 1s to 7d.
  deadAfter: 5m
  # Whether followers also answer reads of rows and statistics, which stay linearizable. No effect while the cluster has peers.
  followerReads: false
  # Most bytes per second at which missing replicas are copied: 1MiB to 16GiB. At most 16MiB while clients are active.
  repairRate: 128MiB

# Mutual TLS between nodes: PEM files, relative to this file; mesohub cert creates them. Required whenever cluster.members is set,
# unless all members are on loopback addresses, plaintext is true and there are no security.tokens.
tls:
  certificate:
  key:
  authority:
  plaintext: false
  # TLS for the public port, which then rejects plaintext: the certificate chain for the name that clients use, and its key, in PEM.
  # It is also this cluster's client certificate for peers. Clients use --ca.
  public:
    certificate:
    key:

# Folder for everything this node stores, relative to where it is started. One node per folder.
data: ./data

# Folder of your own format profiles (*.map; see docs/formats/mappings.md), read at start. Empty: only the shipped ones.
profiles:

# Address for clients: gRPC and HTTP on one port. Anything but a loopback address needs security.tokens or a stored token.
listen: 127.0.0.1:8080

# If listen uses TLS: an additional plaintext address that serves only the 2018 contract. Empty: none.
plain:

# Stations that send directly: docs/guides/senders.md.
senders:
  # Plaintext address for weather consoles, such as 0.0.0.0:8090. Empty: none.
  listen:
  # Each key writes one station: {network: home, station: SHED, key: ...}, or with keyFile.
  stations: []
  influx:
    # The tags that name the station of an InfluxDB line.
    stationTag: station

# MongoDB to keep the data in (mongodb://host/database). Empty: an embedded engine in the data folder.
mongo:
# The MongoDB that this node used before; its data is copied at the next start. Embedded data is copied without this key.
mongoFrom:

security:
  # Bearer tokens and their rights. Empty: no authentication, which is allowed on loopback only. Each entry has a principal, exactly
  # one of token and tokenFile (a file, relative to this one, that contains only the token), and any of the rights read, put, delete,
  # peer, admin. The right peer is for another cluster, whose name must be the principal:
  #   - principal: feed
  #     tokenFile: feed.token
  #     rights: [put]
  #     networks: [mesonet]    # optional: the only networks that it may put, delete and read
  tokens: []
  # [read]: anyone may read without a token, except the networks that a sharing policy restricts.
  anonymous: []
  # Limit of anonymous requests from one address.
  rateLimit:
    requestsPerMinute: 600
    burst: 100
  # Reverse proxies whose X-Forwarded-For header names the client: addresses or CIDR ranges.
  trustedProxies: []
  # Whether a peer that was never given a token may query this cluster by its trusted certificate.
  certificateAccess: true
  # Without tokens, HTTP requests must address the node by a loopback name, an IP address, a name in cluster.members or in the certificate of
  # tls.public, or one of these: a web page could otherwise reach it through the browser (DNS rebinding). List the name that a reverse proxy
  # forwards, such as [wx.example.org, "*.example.org"]; "*" turns the check off. Not used when there are tokens.
  allowedHosts: []

# How long corrected and deleted values (old MVCC versions) stay readable: all, none, or a number of days such as 30d. Compaction
# permanently drops older versions.
history: all

# Disk quota of the node, at least 64 MiB; 5 % of it (16 to 512 MiB) is reserved. Empty: the whole disk except a similar reserve of
# at least 128 MiB. Data in MongoDB counts, and its server's disk is checked too. A full node accepts no rows and still serves
# reads.
capacity:

# How long rows are retained after the end of their UTC day, at least 1d. Older days are permanently dropped, with their history.
# Empty: forever.
retention:

networks:
  # Network for rows without one. Empty: the default of their format.
  default:
  # Alternative network names, each mapped to its id: {"KSL-MESO": "8"}
  aliases: {}
  # Licence of each network's rows: {"8": "CC-BY-4.0"}
  licences: {}
  # How networks are described in ERDDAP, netCDF files, the pages and exports to cite. Only network is required:
  #   - network: uni
  #     title: University campus weather stations
  #     institution: Example University
  #     contact: weather@example.org
  #     licence: CC-BY-4.0           # here or under licences
  #     citation: "Example University (2024): Campus weather stations."
  #     doi: 10.1234/example
  descriptions: []

# The cluster that is authoritative for a network: {"8": some-cluster}. Its rows win over later ones from elsewhere.
owner: {}

limits:
  # Maximum size of a put, both as sent and decompressed: 1 MiB to 1 TiB.
  putBytesMax: 100 GiB
  # Maximum concurrent puts of more than 256 KiB: 1 to 1000.
  putsMax: 16
  # Maximum concurrent queries: 1 to 10000. Up to 64 more per slot are queued, for at most 10 s.
  queriesMax: 64
  # Heap that one put may fill with rows before it spills to disk: 4 MiB to 16 GiB. All puts share a quarter of the heap.
  putMemory: 64 MiB
  # Heap for caching the stored data that queries read: 1 MiB to 1 TiB, capped at a quarter of the heap.
  cacheMemory: 192 MiB

objects:
  # Whether observation files put through mesohub.v1 are also archived unchanged, as objects under sources/. The object id then
  # becomes the source of the rows.
  keepSources: false
  # How long an interrupted upload can be resumed: 1m to 30d. Its data occupies disk space until then.
  uploadGrace: 1d

# The result cache. A cache key covers the query and the data it reads, so new rows appear in the very next response.
cache:
  # Whether responses are cached.
  enabled: true
  # memcached servers, host:port each; entries are sharded across them. Anyone who can write to them can forge responses: keep them in
  # a private network. Empty: cache on this node's heap only.
  memcached: []
  # Heap for cached responses (with memcached: the most recently used ones): at least 1 MiB, capped at an eighth of the heap.
  memory: 64 MiB
  # Largest cached response, at least 1 MiB. Responses above 900 KB are cached on their second request.
  answerMax: 64 MiB
  # Disk space for station-major tiles, which speed up queries over many days; at most a quarter of the space left. 0 B disables them.
  tiles: 16 GiB

compaction:
  # Whether the sorted runs of a day are merged in the background (LSM compaction).
  enabled: true
  # How long a day must be unchanged first: 1s to 7d.
  idle: 30s

tuning:
  # Whether the node exercises its code before clients do: an idle leader with many rows queries itself for about 15 s, and a member
  # of a cluster runs a temporary node at start-up. Without it, first requests take seconds.
  # Unset: true, except for reads with a heap of at most 256 MiB.
  warmUp:
  # Whether commits of concurrent writers are delayed, by at most 750 ms, while queries lack CPU.
  commitPacing: true

# Other clusters whose rows queries include; cluster.id must be set. Peers can also be added at runtime (mesohub peer add). Each has
#   cluster              its name (its cluster.id)
#   endpoints            host:port of the public ports of its nodes, tried in turn when one is unreachable
#   token or tokenFile   authenticates this cluster to the peer: a token with the right "peer", whose principal is this cluster's name
#   dial                 out: this cluster is behind NAT or a firewall and opens reverse tunnels to the peer
#                        in: the peer opens them; it has no endpoints here and authenticates with a token or certificate in its name
#                        contract: a legacy peer that supports only the 2018 contract
#   tls                  {authority: FILE} or {fingerprint: SHA-256}: use TLS and trust only that CA or certificate; a caller that
#                        presents it is authenticated as this peer, with the right "peer". {authority: system}: the system trust
#                        store. Without tls: plaintext.
#   push                 {networks: ["1", "65"], from: 2024-01-01, to: 2024-12-31}: replicate rows of these networks (default: all) and
#                        UTC days (inclusive) to the peer as they are put, catching up after an outage. {}: everything. This cluster's
#                        token also needs the right "put" there. Rows pushed to a legacy peer are read back to verify them.
#   pull                 {networks: [], every: 10m}: replicate rows from a peer that does not push them, every 1s to 30d, selected as
#                        for push. Not with dial: contract.
#   overflow             true: when this cluster is full, puts go to the first such peer that accepts them. This cluster's token needs
#                        the right "put" there. Not with dial: contract.
peers: []

federation:
  # Peer timeout, cumulative over one read: 100ms to 10m. It does not apply while peers send at least 100 rows per second, and is
  # shortened when the client's deadline is near.
  patience: 10s
  # Hop limit of a forwarded query: 1 to 16.
  hops: 4
  # Whether queries of other clusters are forwarded to peers: true makes this cluster a hub.
  transit: false
  # Rate limit for each other cluster; excess queries are rejected with a retry delay: 1 to 1000000.
  queriesPerSecond: 1000
  # Which clusters may read a restricted network: {"65": private, "8": "idaho nevada", "9": members}; members means all peers. The
  # policy applies to every cluster on a query's path as well as to its origin. The key objects stands for all objects.
  policies: {}
  # Clusters whose deletions, arriving by push or pull, remove the copies stored here: [idaho]. Rows put here are never removed.
  # Copies from other clusters stay readable with scope local; merged results hide them.
  acceptDeletionsFrom: []
  # A copy of at most this age serves the networks of a peer that is down. 0s: none does, unless the request accepts it.
  maxCopyAge: 0s

http:
  # When another cluster does not respond: false fails the request with 503; true returns the remaining rows with status 200, marked
  # only by a header or trailer that most clients ignore. A request overrides this with partial=allow or partial=deny.
  allowPartial: false
  # Disk space for Parquet, netCDF, Arrow and xlsx files, which are written out first so that they have a length and byte ranges.
  # ERDDAP functions that exceed their memory spill here too.
  spool: 1GiB
  # Raster tiles for the map, which browsers fetch themselves, and the credit that their provider requires.
  # mapTiles: "https://tiles.example.org/{z}/{x}/{y}.png"
  # mapAttribution: "Example Maps"

# Messages about stations, by webhook or mail: see docs/guides/alerts.md.
alerts: []
# alerts:
#   - {name: frost, when: "air_temperature < 0 Cel", webhook: "https://chat.example.org/hooks/abc123"}
#   - {name: outage, when: silent, for: 2h, networks: [uni], mail: [ops@example.org]}
# mail: {host: smtp.example.org, from: mesohub@example.org, user: mesohub, passwordFile: smtp.password}

# Subscriptions to MQTT brokers: see docs/guides/mqtt.md. For example:
#   - {url: "mqtt://localhost", topic: "rtl_433/+/events", network: home}
mqtt: []

metrics:
  # Whether /metrics is served.
  enabled: true
  # Whether it needs a token with the right read and without networks. The metrics name all networks, private ones included.
  requireToken: false

log:
  # error, warn, info, debug or trace.
  level: info
  # text, or json for one object per line.
  format: text
  # A file that also receives the audit records, as JSON lines. Empty: they are only in the node's log.
  audit:
