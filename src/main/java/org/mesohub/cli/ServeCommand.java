package org.mesohub.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.config.ConfigException;
import org.mesohub.config.ConfigFile;
import org.mesohub.config.EffectiveConfig;
import org.mesohub.config.NodeConfig;
import org.mesohub.node.IdleMemory;
import org.mesohub.node.Logging;
import org.mesohub.node.Node;
import org.mesohub.node.StartupChecks;
import org.mesohub.node.Supervisor;
import org.mesohub.node.TrainingRun;
import org.mesohub.node.oom.OutOfMemoryExit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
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

  @Option(names = "--config", paramLabel = "FILE", description = "YAML file; see conf/node.yaml.")
  @Nullable Path config;

  @Option(
      names = "--listen",
      paramLabel = "HOST:PORT",
      description = "Address of a node without --config. Off loopback, first run token create.")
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
  public Integer call() throws IOException {
    if (training) {
      TrainingRun.play(Path.of(System.getProperty("java.io.tmpdir")));
      return ExitCode.OK;
    }
    NodeConfig settings = settings();
    if (check) {
      console.print(EffectiveConfig.render(settings));
      Node.startupProblem(settings)
          .ifPresent(why -> console.message("warning: the node will not start: " + why));
      settings.alerts().warning().ifPresent(text -> console.message("warning: " + text));
      return ExitCode.OK;
    }
    try {
      Logging.apply(settings.log());
    } catch (IllegalStateException e) {
      throw CliException.usage(String.valueOf(e.getMessage()));
    }
    Thread.setDefaultUncaughtExceptionHandler(ServeCommand::threadDied);
    OutOfMemoryExit.install(System.err);
    Optional<String> denied = StartupChecks.prepare(settings.data());
    if (denied.isPresent()) {
      return notStarted(denied.get());
    }
    var supervisor = new Supervisor(settings);
    ReloadSignal.install(() -> reload(supervisor));
    // From the beginning: a node can lead before it lets clients in.
    Runtime.getRuntime().addShutdownHook(new Thread(() -> close(supervisor), "shutdown"));
    try {
      Node node = supervisor.start().toCompletionStage().toCompletableFuture().join();
      if (Logging.isJson()) {
        LOG.info("{}", node.listening());
      } else {
        console.err().println(node.listening());
      }
      IdleMemory.watch();
      return Cli.STILL_RUNNING;
    } catch (CompletionException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      return notStarted(StartupChecks.explain(settings.data(), cause));
    }
  }

  private static int notStarted(String why) {
    if (Logging.isJson()) {
      LOG.error("the node did not start: {}", why);
      return ExitCode.UNAVAILABLE;
    }
    throw new CliException(ExitCode.UNAVAILABLE, "the node did not start: " + why);
  }

  private void reload(Supervisor supervisor) {
    if (config == null) {
      LOG.info("nothing to reload: the node was started without --config");
    } else {
      supervisor.reload(config);
    }
  }

  private NodeConfig settings() {
    if (listen != null && config != null) {
      throw CliException.usage("--listen cannot be combined with --config: set listen in the file");
    }
    try {
      if (listen != null) {
        return ConfigFile.parse(
            "--listen", "listen: '" + listen.replace("'", "''") + "'", Path.of(""));
      }
      return config == null ? ConfigFile.defaults() : ConfigFile.read(config);
    } catch (ConfigException e) {
      throw CliException.of(e);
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
