package org.mesohub.cli.write;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.follow.CheckpointStore;
import org.mesohub.cli.follow.FollowedPaths;
import org.mesohub.cli.follow.Follower;
import org.mesohub.cli.option.ConnectionOptions;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.StopSignal;
import org.mesohub.segment.ChunkId;

/**
 * One run of {@code watch --follow}.
 *
 * @param pause between polls
 * @param state folder of the offsets; null for the default
 */
record FollowRun(
    Console console, PutOptionsGroup options, Duration pause, @Nullable Path state, boolean once) {

  /** Polls for which a file that is put whole must stay unchanged. */
  private static final int SETTLE_POLLS = 4;

  int run(NodeClient client, List<String> arguments) throws IOException {
    var paths =
        new FollowedPaths(
            arguments, Set.of(WatchedFolder.DONE, WatchedFolder.FAILED), console::message);
    for (Path path : paths.all()) {
      if (!Files.exists(path)) {
        if (once) {
          throw CliException.usage(path + ": no such file or folder");
        }
        console.message(path + " does not exist yet; waiting for a file of that name");
      }
    }
    Path folder = state != null ? state : defaultState(client, paths);
    try (var stop = new StopSignal();
        CheckpointStore store = CheckpointStore.open(folder);
        var follower =
            new Follower(
                paths,
                store,
                new FollowDestination(console, client, options, stop),
                pause.multipliedBy(SETTLE_POLLS),
                System::nanoTime,
                console::message)) {
      if (state == null && !once) {
        console.message("offsets are kept in " + folder);
      }
      while (true) {
        Follower.Work work = follower.poll();
        if (once && work == Follower.Work.NONE) {
          return follower.finish() ? ExitCode.OK : ExitCode.PARTIAL;
        }
        stop.sleep(work == Follower.Work.BACKLOG ? Duration.ZERO : pause);
      }
    } catch (StopSignal.Stopped e) {
      return ExitCode.INTERRUPTED;
    }
  }

  /** One folder for each combination of node and paths, so that none takes another's offsets. */
  private Path defaultState(NodeClient client, FollowedPaths paths) {
    String base = ConnectionOptions.variable(console, "XDG_STATE_HOME");
    String home =
        Objects.requireNonNullElse(
            ConnectionOptions.variable(console, "HOME"), System.getProperty("user.home"));
    byte[] identity = (client.node() + "\n" + paths.all()).getBytes(StandardCharsets.UTF_8);
    return (base != null ? Path.of(base) : Path.of(home, ".local", "state"))
        .resolve(Path.of("mesohub", "follow", ChunkId.of(identity).hex().substring(0, 16)));
  }
}
