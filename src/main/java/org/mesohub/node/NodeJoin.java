package org.mesohub.node;

import com.google.protobuf.ByteString;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.config.ConfigException;
import org.mesohub.api.config.ConfigSource;
import org.mesohub.api.config.FirstToken;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.MemberFolder;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.settings.InvitationText;
import org.mesohub.federation.InviterClient;
import org.mesohub.node.recovery.FolderOwner;
import org.mesohub.proto.internal.v1.JoinProgress;
import org.mesohub.proto.internal.v1.JoinStep;
import org.mesohub.proto.internal.v1.MemberRecord;
import org.mesohub.proto.internal.v1.PartnerLink;
import org.mesohub.proto.v1.Invitation;
import org.mesohub.query.local.Blocking;
import org.mesohub.storage.catalog.Rosters;
import org.mesohub.storage.placement.Member;
import org.mesohub.support.concurrent.NameResolution;
import org.mesohub.support.tls.Certified;
import org.mesohub.support.tls.PinnedKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a member of a new node by an invitation. It keeps trying, and logs each obstacle. It ends
 * with a failure only after the cluster has confirmed that the node is no member; its folder is
 * then empty, and the invitation can be used again. After a kill, the same command resumes the
 * join. The methods block.
 */
public final class NodeJoin implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeJoin.class);

  /** The key for which the invitation is reserved. The file exists until the node votes. */
  private static final String KEY = "joining.pem";

  private static final long POLL_MS = 1_000;
  private static final Duration CLOSE_TIME = Duration.ofSeconds(15);

  /** For this long, closed ports are no news. */
  private static final Duration START_TIME = Duration.ofSeconds(15);

  private static final JoinStep BEGIN = JoinStep.newBuilder().setBegin(true).build();
  private static final JoinStep WITHDRAW = JoinStep.newBuilder().setWithdraw(true).build();

  private final ConfigSource source;
  private final MemberFolder folder;
  private final InviterClient inviter;
  private PinnedKey key;

  /**
   * Null if the node has already joined by this invitation. Fails as INVALID if its folder is not
   * new.
   */
  public static @Nullable NodeJoin of(ConfigSource source, String text)
      throws ConfigException, IOException {
    Invitation invitation = InvitationText.NODE.read(text);
    MemberFolder folder = source.member();
    MemberRecord record = folder.read();
    if (source.listsMembers()) {
      throw ApiException.invalid(
          source + " has cluster.members: remove them to join by an invitation");
    }
    boolean isResumed = Files.exists(folder.file(KEY));
    if (record != null
        && record.getNode().equals(invitation.getInvited())
        && record.getInviterFingerprint().equals(invitation.getFingerprint())) {
      return isResumed ? new NodeJoin(source, invitation) : null;
    }
    Set<Path> ofJoin = isResumed ? Set.of(Path.of("member"), Path.of(FolderOwner.FILE)) : Set.of();
    if (record != null
        || !FirstToken.content(folder.data()).stream()
            .map(Path::getFileName)
            .allMatch(ofJoin::contains)) {
      throw ApiException.invalid(
          "the data folder %s is not empty, and a new member begins without data: give another with --data, or move it away"
              .formatted(folder.data()));
    }
    return new NodeJoin(source, invitation);
  }

  private NodeJoin(ConfigSource source, Invitation invitation) throws ConfigException, IOException {
    this.source = source;
    this.folder = source.member();
    this.key = readKey();
    var link =
        PartnerLink.newBuilder()
            .addAllAddresses(invitation.getAddressesList())
            .setFingerprint(HexFormat.of().formatHex(invitation.getFingerprint().toByteArray()));
    this.inviter =
        new InviterClient(NameResolution.bySystem(Vertx.vertx()), invitation, link.build());
  }

  private PinnedKey readKey() throws IOException {
    if (!Files.exists(folder.file(KEY))) {
      Certified created = PinnedKey.create().certified();
      folder.write(KEY, ByteString.copyFromUtf8(created.certificatePem() + created.keyPem()));
    }
    String pem = Files.readString(folder.file(KEY));
    return PinnedKey.read(pem, pem);
  }

  /**
   * Starts the node, and returns when it votes. Fails as {@link ApiException}.
   *
   * @param host where members reach this node; null to derive it
   * @param start starts the node of a supervisor
   */
  public Future<Node> run(@Nullable String host, Function<Supervisor, Future<Node>> start)
      throws IOException, InterruptedException {
    MemberRecord earlier = folder.read();
    if (earlier != null
        && host != null
        && !MemberFolder.members(earlier).self().host().equals(host)) {
      withdraw(null);
      key = readKey();
    }
    JoinProgress offer = folder.read() == null ? repeat(BEGIN, Duration.ZERO) : null;
    Supervisor supervisor = null;
    try {
      if (offer != null) {
        prepare(offer, host);
      }
      supervisor = new Supervisor(source);
      requireFreePorts(supervisor.config());
      Future<Node> started = awaitVote(supervisor, start.apply(supervisor));
      Files.delete(folder.file(KEY));
      LOG.info(
          "joined {} as {}; later starts need no --join",
          inviter.invitation().getCluster(),
          inviter.invitation().getInvited());
      return started;
    } catch (ConfigException | IOException | RuntimeException e) {
      LOG.warn("the join has failed, and is being undone: {}", e.getMessage());
      String text = e.getMessage() + "\n" + undo(supervisor);
      throw e instanceof ApiException known
          ? new ApiException(known.reason(), text)
          : ApiException.invalid(text);
    }
  }

  /** The clients' ports open only when the node may already vote. */
  private static void requireFreePorts(NodeConfig config) {
    for (HostPort port :
        Arrays.asList(config.listen(), config.plain(), config.senders().listen())) {
      if (port != null
          && !MemberAddresses.isFree(new InetSocketAddress(port.host(), port.port()))) {
        throw ApiException.invalid(
            "cannot listen on " + port + ": set a free address of this machine");
      }
    }
  }

  private Future<Node> awaitVote(Supervisor supervisor, Future<Node> started)
      throws IOException, InterruptedException {
    while (supervisor.isOpening() && !started.isComplete()) {
      Thread.sleep(POLL_MS);
    }
    if (started.failed()) {
      throw ApiException.unavailable(StartupChecks.explain(folder.data(), started.cause()));
    }
    // From the first request on, the cluster may need this node's vote.
    Future<Node> running = started.recover(supervisor::retryStart);
    Member self = Objects.requireNonNull(supervisor.config().cluster().members()).self();
    repeat(JoinStep.newBuilder().setAdd(Rosters.toProto(self, false)).build(), START_TIME);
    return running;
  }

  private void prepare(JoinProgress offer, @Nullable String requested)
      throws ConfigException, IOException {
    if (offer.getPublicTls() && source.own("tls.public.certificate").isEmpty()) {
      throw ApiException.invalid(
          "the cluster's public ports have TLS: give this node tls.public in a file, with --config");
    }
    MemberRecord record = offer.getRecord();
    List<Member> others = record.getMembersList().stream().map(Rosters::fromProto).toList();
    Optional<HostPort> given = HostPort.parse(source.own("listen"));
    String host =
        requested != null
            ? requested
            : given
                .filter(at -> !at.isWildcard() && (!at.isLoopback() || others.get(0).isLoopback()))
                .map(HostPort::host)
                .orElseGet(() -> MemberAddresses.towards(others));
    boolean isLocal = new HostPort(host, 0).isLoopback();
    HostPort listen =
        given.orElse(
            new HostPort(isLocal ? host : offer.getRequiresTokens() ? "0.0.0.0" : "127.0.0.1", 0));
    Member self = MemberAddresses.choose(record.getNode(), offer.getNumber(), host, listen, others);
    LOG.info(
        "joining as {}; members will reach it at {} (see --host), on the ports {}, {} and {}",
        self.id(),
        host,
        self.discoveryPort(),
        self.busPort(),
        self.internalPort());
    if (listen.isLoopback() && !isLocal) {
      LOG.warn(
          "clients on other machines cannot reach this node: set listen to 0.0.0.0, which needs tokens");
    }
    int port = HostPort.parse(self.publicAddress()).orElseThrow().port();
    folder.writeAuthority(
        offer.getAuthority().getCertificate(), offer.getAuthority().getPrivateKey());
    folder.writeShared(offer.getConfiguration());
    new FolderOwner(record.getClusterId(), self.id()).write(folder.data());
    folder.writeRecord(
        record.toBuilder()
            .addMembers(Rosters.toProto(self, false))
            .setListen(new HostPort(listen.host(), port).toString())
            .setInviterFingerprint(inviter.invitation().getFingerprint())
            .build());
  }

  /**
   * Repeats a step until it is done or refused, and logs each new obstacle.
   *
   * @param quiet for this long, an obstacle is no news
   */
  private JoinProgress repeat(JoinStep step, Duration quiet)
      throws IOException, InterruptedException {
    long began = System.nanoTime();
    String logged = "";
    while (true) {
      String obstacle;
      try {
        JoinProgress progress = inviter.join(key, step);
        if (progress.getDone()) {
          return progress;
        }
        obstacle = progress.getText();
      } catch (ApiException e) {
        if (e.reason() != ApiException.Reason.UNAVAILABLE) {
          throw e;
        }
        obstacle = String.valueOf(e.getMessage());
      }
      if (!obstacle.isEmpty()
          && !obstacle.equals(logged)
          && System.nanoTime() - began >= quiet.toNanos()) {
        logged = obstacle;
        LOG.info("the join keeps trying: {}", obstacle);
      }
      Thread.sleep(POLL_MS);
    }
  }

  private String undo(@Nullable Supervisor supervisor) throws IOException, InterruptedException {
    try {
      withdraw(supervisor);
      return "the cluster is as it was, and the invitation can be used again";
    } catch (ApiException refused) {
      return "repeat the command, or delete %s if mesohub status does not list this node"
          .formatted(folder.data());
    }
  }

  /** The node keeps running until the cluster has removed it, which may take its vote. */
  private void withdraw(@Nullable Supervisor supervisor) throws IOException, InterruptedException {
    repeat(WITHDRAW, START_TIME);
    if (supervisor != null) {
      Blocking.await(supervisor.abort(), CLOSE_TIME.toMillis(), "the node");
    }
    for (Path entry : FirstToken.content(folder.data())) {
      try (Stream<Path> tree = Files.walk(entry)) {
        for (Path file : tree.sorted(Comparator.reverseOrder()).toList()) {
          Files.deleteIfExists(file);
        }
      }
    }
  }

  @Override
  public void close() {
    inviter.vertx().close();
  }
}
