# Configuration of a Mesohub node, with every key at its default. Start with
#   java -jar mesohub.jar serve --config conf/node.yaml
# and check with `serve --check`, which also prints the effective settings.
# Sizes need a unit (B, KiB, MiB, GiB, TiB), durations too (ms, s, m, h, d). An unknown key is an error.
# Values may use environment variables: ${NAME} or ${NAME:-default}.
# The keys of a list's items follow the list as comments, in the form "key (default): meaning".
# docs/reference/configuration.md is generated from this file, and also says which keys a reload applies.

## Node

node:
  # Name of the node within its cluster.
  id: node1
  # Number of the node in the gRPC contract of 2018: 0 to 1,000,000.
  number: 1

# The public port, for gRPC and HTTP. An address other than loopback requires a stored token, `security.tokens` or `security.anonymous`.
listen: 127.0.0.1:8080

# `host:port` of a plaintext listener that serves only the contract of 2018. It requires `tls.public`, and off loopback also
# tokens, as `listen` does.
plain:

metrics:
  # Whether `/metrics` is served.
  enabled: true
  # Whether `/metrics` needs a token that may read all networks. Otherwise only the series of a network need a token.
  requireToken: false

log:
  # `error`, `warn`, `info`, `debug` or `trace`.
  level: info
  # `text`, or `json` for one object per line. The log goes to standard error.
  format: text
  # File that also receives the audit records, as JSON lines.
  audit:

## Storage
# See docs/operations/storage.md.

# Folder for everything that the node stores. Each node needs its own.
data: ./data

# Folder of your own format profiles (`*.map`). An invalid profile prevents the start. See docs/formats/mappings.md.
profiles:

# `mongodb://` or `mongodb+srv://` URI of this node's database. Unset: an embedded engine in the data folder.
mongo:

# URI of the database that the node used before. Its data is copied at the next start. Embedded data is copied without this key.
mongoFrom:

# Disk quota, including data in MongoDB: 64 MiB to 1024 TiB, of which 5 % (16 to 512 MiB) is reserved. A full node accepts no rows
# and still serves reads. Unset: the whole disk, less a reserve of at least 128 MiB.
capacity:

# How long corrected and deleted values stay readable: `all`, `none`, or days such as `30d`. Compaction permanently drops older versions.
history: all

# How long rows are kept after their UTC day ends: 1d to 100000d. Older days are permanently dropped. Unset: forever.
retention:

compaction:
  # Whether the sorted runs of a day are merged in the background.
  enabled: true
  # How long a day must be unchanged before it is compacted: 1s to 7d.
  idle: 30s

objects:
  # Whether files that are put through `mesohub.v1` are also archived, as objects under `sources/`. Rows then name that object as
  # their source.
  keepSources: false
  # How long an interrupted upload can be resumed: 1m to 30d. Its data occupies disk space until then.
  uploadGrace: 1d

## Networks

networks:
  # Network of rows that name none. Unset: the default of their format.
  default:
  # Alternative names of networks, each with its id: `{"KSL-MESO": "8"}`.
  aliases: {}
  # Licence of each network's rows: `{"8": "CC-BY-4.0"}`. It is stored with the rows of each put that names none.
  licences: {}
  # Descriptions of networks, for ERDDAP, netCDF files, the web pages and exports to cite. A caller sees only those of the networks
  # that it may read. Peers show them too, unless they describe the network themselves.
  descriptions: []
  #   network (required): Id of the network.
  #   title (unset): Title of its data.
  #   institution (unset): Who operates it. This is the author in a citation.
  #   contact (unset): A mail address, a URL or a name.
  #   licence (unset): Sets the network's entry in `networks.licences`. Repositories expect an SPDX id such as `CC-BY-4.0`.
  #   citation (unset): How to cite it, in up to 2,000 characters.
  #   doi (unset): Its DOI, such as `10.1234/example`, also with `doi:` or `https://doi.org/` in front.

# The authoritative cluster of each network: `{"8": utah}`. Its values win over later ones from elsewhere.
owner: {}

## Limits and caches
# See docs/operations/sizing.md.

limits:
  # Largest put, both as sent and decompressed: 1 MiB to 1 TiB.
  putBytesMax: 100 GiB
  # Concurrent puts of more than 256 KiB from one caller: 1 to 1,000. A quarter more are left for other callers.
  putsMax: 16
  # Concurrent queries: 1 to 10,000. Up to 64 times as many wait in a queue, for up to 10 s.
  queriesMax: 64
  # Heap that one put fills before it spills to disk: 4 MiB to 16 GiB. See docs/reference/heap.md for the ceiling of all puts.
  putMemory: 64 MiB
  # Heap for the chunk cache, and as much for the tile cache: 1 MiB to 1 TiB. See docs/reference/heap.md for their ceilings.
  cacheMemory: 192 MiB

cache:
  # Whether responses are cached. A cached response is never stale: new rows appear in the next response.
  enabled: true
  # Heap for cached responses: 1 MiB to 1 TiB. See docs/reference/heap.md for its ceiling.
  memory: 64 MiB
  # `host:port` of memcached servers, over which responses are sharded. Anyone who can write to them can forge responses, so keep
  # them in a private network.
  memcached: []
  # Largest cached response: 1 MiB to 1 TiB. Responses above 900 KB are cached from their second request.
  answerMax: 64 MiB
  # Disk space for tiles, which speed up queries over many days: up to 1 TiB, and at most a quarter of the space that is left before
  # the node is full. `0 B` disables them; `cache.enabled` does not.
  tiles: 16 GiB

tuning:
  # Whether the node exercises its code before clients do, so that first requests are fast. An idle leader with many rows queries
  # itself. Unset: `true`, except with a heap of at most 256 MiB.
  warmUp:
  # Whether commits of concurrent writers are delayed, by at most 750 ms, while queries lack CPU.
  commitPacing: true

## HTTP

http:
  # Whether a request returns the remaining rows with status 200 when a peer fails, instead of 503. Only a header or a trailer marks
  # such a response. A request overrides this with `partial=allow` or `partial=deny`.
  allowPartial: false
  # Disk space for Parquet, netCDF, Arrow and xlsx downloads, and for ERDDAP functions that exceed their memory: 1 MiB to 1 TiB.
  spool: 1 GiB
  # Raster tiles for the map: `"https://tiles.example.org/{z}/{x}/{y}.png"`. Browsers fetch them, so the URL is public, with any key in it.
  mapTiles:
  # The credit that is shown with those tiles: plain text of up to 200 characters.
  mapAttribution:

## Alerts
# See docs/guides/alerts.md.

# The alert rules: `[{name: frost, when: "air_temperature < 0 Cel", mail: [ops@example.org]}]`.
alerts: []
#   name (required): Id of the alert rule and of its state.
#   when (required): A condition as for `--where`, perhaps with a window such as `in 1h`; or `silent`, `suspect` or `undelivered`.
#   for (unset): How long the condition must last before the alert fires: up to 30d.
#   margin (unset): Distance from the threshold that resolves an alert at once, in the condition's unit. Unset: 1 K, 2 hPa, 10 % or
#     0.5 V, and for other quantities a quarter of the threshold.
#   resolveAfter (1h): How long the condition must be false, within the margin, to resolve an alert.
#   scope (auto): `all` includes the stations of peers, and `local` does not. `auto` includes them if the alert rule names a network
#     or station that only a peer has.
#   networks (unset): Only these networks.
#   stations (unset): Only these stations, each as `ID` or `NETWORK/ID`. Aliases and former ids apply.
#   groups (unset): Only the stations with these attributes, such as `county=Story`.
#   webhook (unset): `https://` or `http://` URL that receives a POST. `USER:PASSWORD@` in it becomes basic authentication. Only its
#     host is ever shown.
#   body (json): The service behind the webhook: `json`, `slack`, `discord`, `teams`, `googlechat`, `ntfy` or `alertmanager`.
#   mail (unset): Addresses that receive a mail. Without the section `mail`, it stays undelivered, with a warning.

# Where people open the web pages, for links in messages: `https://wx.example.org`. Unset: the leader's `cluster.members[].public`,
# or `listen`.
publicUrl:

# The mail server that sends alerts.
mail:
#   host (required): Name of the SMTP server.
#   from (required): Address of the sender.
#   tls (unset): `starttls`, `implicit` or `none`. Unset: `implicit` on port 465, `none` on loopback, and otherwise `starttls`, which
#     fails if the server does not offer it.
#   port (unset): Its port. Unset: 587 for `starttls`, 465 for `implicit` and 25 for `none`.
#   authority (unset): PEM file with the server's certificate authority. Unset: the machine's trust store.
#   user (unset): Login name. It requires TLS, except on loopback.
#   password (unset): The password of that user.
#   passwordFile (unset): File with the password, instead of `password`.

## Security
# See docs/operations/security.md.

security:
  # Bearer tokens, besides those that `mesohub token create` stores: `[{principal: feed, tokenFile: feed.token, rights: [put]}]`.
  # A node without tokens of either kind, and without `security.anonymous`, gives every caller all rights.
  tokens: []
  #   principal (required): Name of the holder; for a peer, its `cluster.id`. Entries of one name need the same rights and networks.
  #   token (unset): The secret: 8 to 1,024 visible ASCII characters. Give either this or `tokenFile`.
  #   tokenFile (unset): File that contains only the secret.
  #   rights (required): A list of `read`, `put`, `delete`, `curate`, `peer` and `admin`.
  #   networks (unset): Limits the token to these networks. It cannot be combined with the right `admin`.
  # `[read]` lets anyone read without a token, except the networks that a sharing policy restricts.
  anonymous: []
  rateLimit:
    # Sustained rate of anonymous requests from one address.
    requestsPerMinute: 600
    # Anonymous requests that one address may make at once.
    burst: 100
  # Addresses or CIDR ranges of reverse proxies whose `X-Forwarded-For` header names the client.
  # A node without tokens refuses other proxies, and gives all rights to the clients of these.
  trustedProxies: []
  # Whether a configured peer that never had a token may query this cluster by its trusted certificate.
  certificateAccess: true
  # Further host names under which a node without tokens answers HTTP: `[wx.example.org, "*.example.org"]`. It always accepts loopback
  # names, IP addresses, and the names in `cluster.members` and in its public certificate. The check prevents DNS rebinding, and
  # `"*"` disables it.
  allowedHosts: []

tls:
  # PEM certificate for mutual TLS between members, which `mesohub cert` creates. Required with `cluster.members`, even for one member.
  certificate:
  # Private key of that certificate.
  key:
  # Certificate of the cluster's certificate authority.
  authority:
  # Whether members run without those three files. Allowed only if all members are on loopback and there are no tokens.
  plaintext: false
  public:
    # PEM certificate chain of the public port, which then accepts only TLS. It is also the client certificate that peers see.
    certificate:
    # Private key of that certificate.
    key:

## Senders
# See docs/guides/senders.md.

senders:
  # `host:port` of the plaintext listener for weather consoles, such as `0.0.0.0:8090`.
  listen:
  # Keys of consoles, besides those of `mesohub console`. They require `senders.listen`.
  stations: []
  #   network (required): Network of the station that the key writes.
  #   station (required): Id of that station.
  #   key (unset): The console's secret: 8 to 128 visible ASCII characters other than `& ? / = % #`, different for each entry.
  #   keyFile (unset): File with the key, instead of `key`.
  influx:
    # The tags that name the station of an InfluxDB line.
    stationTag: station

## MQTT
# See docs/guides/mqtt.md.

# The brokers to subscribe to: `[{url: "mqtt://localhost", topic: "rtl_433/+/events", network: home}]`.
mqtt: []
#   url (required): `mqtt://HOST[:1883]`, or `mqtts://HOST[:8883]` for TLS.
#   user (unset): User name at the broker.
#   password (unset): The password of that user.
#   passwordFile (unset): File with the password, instead of `password`.
#   authority (unset): PEM file of the certificate authorities to trust. Unset: the machine's. The certificate must name the host.
#   clientId (unset): Id of the session. Unset: derived from the cluster's id and the user, so clusters with the same id must set it.
#   topic (required): Topic filter, with `+` and `#`.
#   network (required): The only network that the messages can write.
#   station (unset): Station of all messages.
#   stationLevel (unset): Level of the topic that names the station, counted from 1.
#   stations (unset): The only stations to store: a list, or a map to new ids.
#   zone (unset): Time zone of times without an offset.
#   mapping (unset): The lines of a mapping, or their file.
#   format (unset): `tts`, `rtl_433`, `weewx`, `json` or the name of a profile. Unset: recognized from the message.
#   qos (1): Quality of service: 0 or 1.
#   subscriptions (unset): A list for several subscriptions at one broker. The keys from `topic` to `qos` then go into its items.

## Cluster
# See docs/operations/cluster.md.

cluster:
  # Name of the cluster, which must be the same on all members. Required with members or peers. Unset: generated at the first start.
  # A name can later replace a generated id.
  id:
  # Local address of the three ports between members; `0.0.0.0` is all interfaces. Without TLS it must be loopback. Unset: the member's
  # `host`. If that is not an external address of this machine, as behind NAT, the node uses all interfaces, and for `discoveryPort`
  # the one that leads to the other members.
  bind:
  # Replicas of each chunk: 1 to 9, and at most the number of members.
  replication: 3
  # How long a member may be unreachable before its chunks are replicated elsewhere: 1s to 7d.
  deadAfter: 5m
  # Whether followers also answer reads of rows and statistics, which stay linearizable. It has no effect while the cluster has peers.
  followerReads: false
  # Most bytes per second at which missing replicas are copied: 1 MiB to 16 GiB, and at most 16 MiB while clients are active.
  repairRate: 128 MiB
  # The initial members, including this node, which must be the same on all of them. A node that joins later lists itself and some
  # members. A standalone node and an invited member list none.
  members: []
  #   id (required): The member's `node.id`.
  #   number (required): Its `node.number`, unique in the cluster.
  #   host (required): Name or address at which the other members reach it.
  #   discoveryPort (required): Port for discovery (Hazelcast).
  #   busPort (required): Port for Raft messages.
  #   internalPort (required): Port for chunks and for requests that are proxied to the leader.
  #   public (required): `host:port` that is advertised to clients.
  #   contact (true): Whether clients and peers can reach it, so that it is preferred as leader. At least one member must be a contact.

## Federation
# See docs/operations/federation.md and docs/operations/peers.md.

federation:
  # Peer timeout, cumulative for one read: 100ms to 10m. It does not expire while peers send at least 100 rows a second, and a
  # client's deadline shortens it.
  patience: 10s
  # Hop limit of a forwarded query: 1 to 16.
  hops: 4
  # Whether this cluster is a hub, which forwards the queries of other clusters to its peers.
  transit: false
  # Rate limit for each calling cluster: 1 to 1,000,000.
  queriesPerSecond: 1000
  # Which clusters may read a network: `{"65": private, "8": "idaho nevada", "9": members}`. The value is `public`, `private`,
  # `members` for all peers, or names of clusters. The key `objects` stands for all objects.
  policies: {}
  # Age up to which this cluster's copy stands in for a peer that is down. With `0s`, it does so only if the request accepts it.
  maxCopyAge: 0s
  # Clusters whose deletions remove the copies that are stored here. Rows that were put here are never removed.
  acceptDeletionsFrom: []

# Other clusters whose rows queries include, besides those of `mesohub peer add`: at most 200. They require `cluster.id`.
peers: []
#   cluster (required): The peer's `cluster.id`.
#   endpoints (required): Up to 16 `host:port` of its public ports, for failover. Omit it with `dial: in`.
#   dial (unset): `out` opens a reverse tunnel to the peer, for a cluster behind NAT. With `in`, the peer opens one. `contract` is for
#     a peer that has only the contract of 2018. Unset: direct connections.
#   token (unset): Bearer token that this cluster presents to the peer. It needs the right `peer`, and this cluster's id as principal.
#   tokenFile (unset): File with the token, instead of `token`.
#   tls.authority (unset): The peer's certificate authority: a PEM file, or `system` for the machine's trust store (not with
#     `dial: in`). Without `tls`, connections are plaintext.
#   tls.fingerprint (unset): SHA-256 of the peer's certificate, instead of `authority`.
#   push (unset): Replicates rows to the peer; `{}` selects all. The token also needs the right `put`.
#   push.networks ([]): Networks to send. Empty: all.
#   push.from (unset): First UTC day, such as `2024-01-01`.
#   push.to (unset): Last UTC day, inclusive.
#   pull (unset): Fetches rows from the peer; `{}` selects all. Not with `dial: contract`.
#   pull.networks ([]): Networks to fetch. Empty: all.
#   pull.from (unset): First UTC day.
#   pull.to (unset): Last UTC day, inclusive.
#   pull.every (10m): Interval between pulls: 1s to 30d.
#   overflow (false): Whether puts are redirected to the peer while this cluster is full. The token also needs the right `put`. Not
#     with `dial: contract`.
