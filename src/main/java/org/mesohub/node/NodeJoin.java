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
import org.mesohub.Internal;
import org.mesohub.api.ApiException;
import org.mesohub.catalog.Rosters;
import org.mesohub.concurrent.NameResolution;
import org.mesohub.config.ConfigException;
import org.mesohub.config.ConfigSource;
import org.mesohub.config.HostPort;
import org.mesohub.config.MemberFolder;
import org.mesohub.config.NodeConfig;
import org.mesohub.forward.InviterClient;
import org.mesohub.placement.Member;
import org.mesohub.proto.internal.v1.JoinProgress;
import org.mesohub.proto.internal.v1.JoinStep;
import org.mesohub.proto.internal.v1.MemberRecord;
import org.mesohub.proto.internal.v1.PartnerLink;
import org.mesohub.proto.v1.Invitation;
import org.mesohub.recovery.FolderOwner;
import org.mesohub.retrieval.Blocking;
import org.mesohub.settings.InvitationText;
import org.mesohub.tls.Certified;
import org.mesohub.tls.PinnedKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a member of a new node by an invitation. A failure removes it from the cluster and empties
 * its folder, so that the invitation can be used again. If the cluster does not confirm that, the
 * folder stays, and the same command resumes the join. The methods block.
 */
@Internal(shared = true)
public final class NodeJoin implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeJoin.class);

  /** The key for which the invitation is reserved. The file exists until the node votes. */
  private static final String KEY = "joining.pem";

  private static final long POLL_MS = 1_000;
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(15);

  /** For this long, closed ports are no news. */
  private static final Duration START_TIME = Duration.ofSeconds(15);

  /** Time for a started node to pass the checks and catch up. */
  Duration voteTimeout = Duration.ofSeconds(90);

  private final ConfigSource source;
  private final MemberFolder folder;
  private final InviterClient inviter;
  private final PinnedKey key;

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
        || !entries(folder.data()).stream().map(Path::getFileName).allMatch(ofJoin::contains)) {
      throw ApiException.invalid(
          "the data folder %s is not empty, and a new member begins without data: give another with --data, or move it away"
              .formatted(folder.data()));
    }
    return new NodeJoin(source, invitation);
  }

  private NodeJoin(ConfigSource source, Invitation invitation) throws ConfigException, IOException {
    this.source = source;
    this.folder = source.member();
    if (!Files.exists(folder.file(KEY))) {
      Certified created = PinnedKey.create().certified();
      folder.write(KEY, ByteString.copyFromUtf8(created.certificatePem() + created.keyPem()));
    }
    String pem = Files.readString(folder.file(KEY));
    this.key = PinnedKey.read(pem, pem);
    var link =
        PartnerLink.newBuilder()
            .addAllAddresses(invitation.getAddressesList())
            .setFingerprint(HexFormat.of().formatHex(invitation.getFingerprint().toByteArray()));
    this.inviter =
        new InviterClient(Vertx.vertx(NameResolution.vertxOptions()), invitation, link.build());
  }

  /**
   * Starts the node, and returns when it votes. Fails as {@link ApiException}.
   *
   * @param host where members reach this node; null to derive it
   * @param start starts the node of a supervisor
   */
  public Future<Node> run(@Nullable String host, Function<Supervisor, Future<Node>> start)
      throws IOException, InterruptedException {
    JoinProgress offer =
        folder.read() == null
            ? repeat(
                JoinStep.newBuilder().setBegin(true), REQUEST_TIMEOUT, Future.succeededFuture())
            : null;
    Supervisor supervisor = null;
    try {
      if (offer != null) {
        prepare(offer, host);
      }
      supervisor = new Supervisor(source);
      NodeConfig config = supervisor.config();
      // These open only when the node may already vote.
      for (HostPort port :
          Arrays.asList(config.listen(), config.plain(), config.senders().listen())) {
        if (port != null
            && !MemberAddresses.isFree(new InetSocketAddress(port.host(), port.port()))) {
          throw ApiException.invalid(
              "cannot listen on " + port + ": set a free address of this machine");
        }
      }
      Member self = Objects.requireNonNull(config.cluster().members()).self();
      Future<Node> started = start.apply(supervisor);
      // The time for the vote begins after the local work, which has no deadline.
      while (supervisor.isOpening() && !started.isComplete()) {
        Thread.sleep(POLL_MS);
      }
      repeat(JoinStep.newBuilder().setAdd(Rosters.toProto(self, false)), voteTimeout, started);
      Files.delete(folder.file(KEY));
      LOG.info(
          "joined {} as {}; later starts need no --join",
          inviter.invitation().getCluster(),
          self.id());
      return started;
    } catch (ConfigException | IOException | RuntimeException e) {
      String text = e.getMessage() + "\n" + undo(supervisor);
      throw e instanceof ApiException known
          ? new ApiException(known.reason(), text)
          : ApiException.invalid(text);
    }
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

  /** Repeats a step until it is done, unless the node fails to start. Logs each new obstacle. */
  private JoinProgress repeat(JoinStep.Builder step, Duration timeout, Future<?> node)
      throws IOException, InterruptedException {
    long began = System.nanoTime();
    String logged = "";
    while (!node.failed()) {
      String obstacle;
      try {
        JoinProgress progress = inviter.join(key, step.build());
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
      if (System.nanoTime() - began > timeout.toNanos()) {
        throw ApiException.unavailable("gave up after " + timeout.toSeconds() + " s: " + obstacle);
      }
      if (!obstacle.equals(logged) && System.nanoTime() - began > START_TIME.toNanos()) {
        logged = obstacle;
        LOG.info("{}", obstacle);
      }
      Thread.sleep(POLL_MS);
    }
    throw ApiException.unavailable(StartupChecks.explain(folder.data(), node.cause()));
  }

  private String undo(@Nullable Supervisor supervisor) throws IOException, InterruptedException {
    try {
      repeat(JoinStep.newBuilder().setWithdraw(true), REQUEST_TIMEOUT, Future.succeededFuture());
      if (supervisor != null) {
        Blocking.await(supervisor.abort(), REQUEST_TIMEOUT.toMillis(), "the node");
      }
    } catch (ApiException e) {
      return "this node may be a member: repeat the command, or delete %s if mesohub status does not list it"
          .formatted(folder.data());
    }
    for (Path entry : entries(folder.data())) {
      try (Stream<Path> tree = Files.walk(entry)) {
        for (Path file : tree.sorted(Comparator.reverseOrder()).toList()) {
          Files.deleteIfExists(file);
        }
      }
    }
    return "the cluster is as it was, and the invitation can be used again";
  }

  /** What a folder holds, except what a new volume has. */
  private static List<Path> entries(Path data) throws IOException {
    if (!Files.exists(data)) {
      return List.of();
    }
    try (Stream<Path> all = Files.list(data)) {
      return all.filter(one -> !one.endsWith("lost+found")).toList();
    }
  }

  @Override
  public void close() {
    inviter.vertx().close();
  }
}
