package org.mesohub.cli;

import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.config.ConfigException;
import org.mesohub.api.config.ConfigSource;
import org.mesohub.api.config.EffectiveConfig;
import org.mesohub.api.config.MemberFolder;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.cli.option.ConfigOptions;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.node.Footprint;
import org.mesohub.node.IdleMemory;
import org.mesohub.node.Logging;
import org.mesohub.node.Node;
import org.mesohub.node.NodeJoin;
import org.mesohub.node.StartupChecks;
import org.mesohub.node.Supervisor;
import org.mesohub.node.TrainingRun;
import org.mesohub.node.oom.OutOfMemoryExit;
import org.mesohub.support.concurrent.NameResolution;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code serve} command: runs a node until the process is signalled to stop. */
@Command(
    name = "serve",
    description = "Run a node. Without --config: standalone, on 127.0.0.1:8080, data in ./data.")
final class ServeCommand implements Callable<Integer> {
  private static final Logger LOG = LoggerFactory.getLogger(ServeCommand.class);

  /** Longest orderly shutdown; what is acknowledged is safe without it. */
  private static final int CLOSE_SECONDS_MAX = 20;

  private final Console console;

  @Mixin ConfigOptions config = new ConfigOptions();

  @Option(
      names = "--join",
      paramLabel = "INVITATION",
      description =
          "Join a cluster by the line that 'node invite' has printed (default: MESOHUB_JOIN). Later starts do not need it.")
  @Nullable String join;

  @Option(
      names = "--host",
      paramLabel = "NAME",
      description =
          "With --join: where members reach this node (default: MESOHUB_HOST, or its address on the route to them).")
  @Nullable String host;

  @Option(
      names = "--listen",
      paramLabel = "HOST:PORT",
      description =
          "Address for clients. Off loopback, a new node prints an administrator's token, or takes MESOHUB_ADMIN_TOKEN.")
  @Nullable String listen;

  @Option(
      names = "--check",
      description = "Validate the configuration, print the effective settings, and exit.")
  boolean check;

  @Option(
      names = "--training",
      description = {
        "Training run for an AppCDS archive: run a three-node cluster in this process for a few"
            + " seconds, then exit; see docs/operations/install.md, \"Faster start-up\"."
      })
  boolean training;

  ServeCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    NameResolution.followChanges();
    if (training) {
      TrainingRun.play(Path.of(System.getProperty("java.io.tmpdir")));
      return ExitCode.OK;
    }
    if (check && (join != null || host != null)) {
      throw CliException.usage(
          "--check does not test --join or --host: omit them, or omit --check");
    }
    try {
      ConfigSource source = config.source(listen);
      return check ? check(source.read().config()) : serve(source);
    } catch (ConfigException e) {
      throw CliException.of(e);
    } catch (ApiException e) {
      if (e.reason() == ApiException.Reason.INVALID) {
        throw CliException.usage(String.valueOf(e.getMessage()));
      }
      return notStarted(String.valueOf(e.getMessage()));
    }
  }

  /** An invited member has no such problem: it issues its certificate at each start. */
  private static Optional<String> certificateProblem(NodeConfig settings) {
    var members = settings.cluster().members();
    var tls = settings.cluster().tls();
    return members == null || tls == null || tls.equals(new MemberFolder(settings.data()).tls())
        ? Optional.empty()
        : tls.nameProblem(members.self().host());
  }

  private int check(NodeConfig settings) {
    console.print(EffectiveConfig.render(settings));
    certificateProblem(settings).ifPresent(text -> console.message("warning: " + text));
    Node.startupProblem(settings)
        .ifPresent(why -> console.message("warning: the node will not start: " + why));
    settings.alerts().warnings().forEach(text -> console.message("warning: " + text));
    return ExitCode.OK;
  }

  private int serve(ConfigSource source) throws ConfigException, IOException, InterruptedException {
    String invitation =
        Objects.requireNonNullElse(join, console.environment().getOrDefault("MESOHUB_JOIN", ""));
    if (invitation.isEmpty() && (join != null || host != null)) {
      throw CliException.usage(
          "--join and --host need the line that mesohub node invite has printed");
    }
    Path data = source.member().data();
    Optional<String> denied = StartupChecks.prepare(data);
    if (denied.isPresent()) {
      Logging.apply("info", source.own("log.format").equals("json"));
      return notStarted(denied.get());
    }
    FirstStart first =
        invitation.isEmpty() ? FirstStart.begin(source, console.environment()) : null;
    try (NodeJoin joining = invitation.isEmpty() ? null : NodeJoin.of(source, invitation)) {
      Future<Node> started =
          joining == null
              ? start(new Supervisor(source), source)
              : joining.run(
                  host == null ? console.environment().get("MESOHUB_HOST") : host,
                  supervisor -> start(supervisor, source));
      Node node = started.toCompletionStage().toCompletableFuture().join();

      if (Logging.isJson()) {
        LOG.info("{}", node.listening());
      } else {
        console.err().println(node.listening());
      }
      if (first != null) {
        first.finish(console, node.port());
      }
      IdleMemory.watch();
      return ExitCode.STILL_RUNNING;
    } catch (CompletionException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      return notStarted(StartupChecks.explain(data, cause));
    }
  }

  private static int notStarted(String why) {
    if (Logging.isJson()) {
      LOG.error("the node did not start: {}", why);
      return ExitCode.UNAVAILABLE;
    }
    throw new CliException(ExitCode.UNAVAILABLE, "the node did not start: " + why);
  }

  private Future<Node> start(Supervisor supervisor, ConfigSource source) {
    try {
      Logging.apply(supervisor.config().log());
    } catch (IllegalStateException e) {
      throw CliException.usage(String.valueOf(e.getMessage()));
    }
    Thread.setDefaultUncaughtExceptionHandler(ServeCommand::threadDied);
    CompletableFuture<Void> watched = OutOfMemoryExit.install();

    Footprint.limitCompiler();
    certificateProblem(supervisor.config()).ifPresent(LOG::error);
    ReloadSignal.install(() -> reload(supervisor, source));
    // From the beginning: a node can lead before it lets clients in.
    Runtime.getRuntime().addShutdownHook(new Thread(() -> close(supervisor), "shutdown"));
    return supervisor.start().compose(node -> Future.fromCompletionStage(watched).map(node));
  }

  private static void reload(Supervisor supervisor, ConfigSource source) {
    if (source.file() == null && supervisor.config().cluster().members() == null) {
      LOG.info("nothing to reload: the node was started without --config");
    } else {
      supervisor.reload(source);
    }
  }

  /** A node that lost a thread to a lack of memory would look alive and answer nothing: it ends. */
  private static void threadDied(Thread thread, Throwable failure) {
    LOG.error("thread died thread={}", thread.getName(), failure);
    if (failure instanceof VirtualMachineError) {
      Runtime.getRuntime().halt(ExitCode.UNAVAILABLE);
    }
  }

  private void close(Supervisor node) {
    try {
      node.close()
          .toCompletionStage()
          .toCompletableFuture()
          .get(CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
    } catch (Exception e) {
      LOG.warn("graceful shutdown failed: {}", e.toString());
    }
  }
}
