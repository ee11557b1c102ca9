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
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.option.ConnectionOptions;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.StopSignal;
import org.mesohub.input.feed.Receipts;
import org.mesohub.input.feed.WatchedFolder;
import org.mesohub.input.feed.follow.CheckpointFolder;
import org.mesohub.input.feed.follow.FollowedPaths;
import org.mesohub.input.feed.follow.Follower;
import org.mesohub.storage.segment.ChunkId;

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
    client.learnMembers();
    try (var stop = new StopSignal();
        CheckpointFolder store = CheckpointFolder.open(folder)) {
      var receipts =
          new Receipts(new NodeReceipts(client), folder.resolve(Receipts.FILE), console::message);
      var destination = new FollowDestination(console, client, options, stop, receipts);
      Duration settle = pause.multipliedBy(SETTLE_POLLS);
      try (var follower =
          new Follower(paths, store, destination, settle, System::nanoTime, console::message)) {
        if (state == null && !once) {
          console.message("offsets are kept in " + folder);
        }
        return follow(client, follower, destination, receipts, stop);
      }
    } catch (CheckpointFolder.InUseException e) {
      throw CliException.refused(String.valueOf(e.getMessage()));
    } catch (StopSignal.Stopped e) {
      return ExitCode.INTERRUPTED;
    }
  }

  private int follow(
      NodeClient client,
      Follower follower,
      FollowDestination destination,
      Receipts receipts,
      StopSignal stop)
      throws IOException {
    String reported = "";
    while (true) {
      Follower.Work work = Follower.Work.WAITING;
      try {
        if (!receipts.isDue() || reconcile(follower, destination, receipts)) {
          work = follower.poll();
        } else if (once) {
          return ExitCode.UNAVAILABLE;
        }
        reported = "";
      } catch (FollowDestination.PutsLost e) {
        work = Follower.Work.BACKLOG;
      } catch (CallException e) {
        if (e.isCallerRefused() || (once && !e.kind().retryable())) {
          throw e;
        }
        if (!e.status().equals(reported)) {
          console.message(e.getMessage() + "; trying again");
          reported = e.status();
        }
        client.moveOn();
      }
      if (once && work == Follower.Work.NONE) {
        return follower.finish() ? ExitCode.OK : ExitCode.PARTIAL;
      }
      stop.sleep(work == Follower.Work.BACKLOG ? Duration.ZERO : pause);
    }
  }

  /** Returns false while the store awaits its restore. */
  private static boolean reconcile(
      Follower follower, FollowDestination destination, Receipts receipts) throws IOException {
    if (!follower.withoutReceipt().isEmpty()) {
      receipts.requireCommits();
      if (receipts.newest() == 0) {
        follower.withoutReceipt().forEach(destination::verify);
        receipts.renew();
        follower.cover(receipts.newest());
      }
    }
    return receipts.reconcile(
        "the followed files are sent again from there, but not files that were removed,"
            + " overwritten or rotated out of the followed paths since: put copies of those",
        follower::rewind);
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
