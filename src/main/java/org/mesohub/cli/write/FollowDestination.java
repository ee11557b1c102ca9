package org.mesohub.cli.write;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.UUID;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.follow.Destination;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.StopSignal;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutResponse;
import org.mesohub.proto.v1.PutToken;

/** Puts a follower's pieces to a node and prints the results. */
final class FollowDestination implements Destination {
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

  private final Console console;
  private final NodeClient client;
  private final PutOptionsGroup options;
  private final StopSignal stop;
  private final FeedReport report;
  private final String tokenClient = "follow-" + UUID.randomUUID();
  private long sequence;

  FollowDestination(Console console, NodeClient client, PutOptionsGroup options, StopSignal stop) {
    this.console = console;
    this.client = client;
    this.options = options;
    this.stop = stop;
    this.report = new FeedReport(console, client, false, false);
  }

  @Override
  public Outcome put(Upload upload) throws IOException {
    PutHeader header =
        options
            .header(upload.source())
            .setContextBytes(upload.contextBytes())
            .setToken(PutToken.newBuilder().setClient(tokenClient).setSequence(++sequence))
            .build();
    try {
      PutResponse done = withFileLines(send(header, upload), upload.lineShift());
      if (PutReport.isUnreadable(done)) {
        return new Outcome(Status.UNREADABLE, FeedReport.unreadable(upload.label(), done));
      }
      report.print(upload.label(), done);
      return Outcome.STORED;
    } catch (CallException e) {
      if (e.isCallerRefused()) {
        throw e;
      }
      boolean ofContent = e.status().equals("INVALID_ARGUMENT");
      return new Outcome(
          ofContent ? Status.REFUSED : Status.FAILED, String.valueOf(e.getMessage()));
    } catch (CliException e) {
      if (e.exitCode() == ExitCode.INTERRUPTED) {
        throw e;
      }
      return new Outcome(Status.FAILED, String.valueOf(e.getMessage()));
    }
  }

  /** Repeats the same token and bytes, so that a late attempt cannot undo a later piece. */
  private PutResponse send(PutHeader header, Upload upload) throws IOException {
    String reported = "";
    for (Duration pause = Duration.ZERO; ; pause = RETRY_PAUSE) {
      stop.sleep(pause);
      try (InputStream in = upload.content().open()) {
        return new PutUpload(client, sent -> {}).send(header, in);
      } catch (CallException e) {
        if (!e.kind().retryable()) {
          throw e;
        }
        if (!e.status().equals(reported)) {
          console.message(e.getMessage() + "; trying again");
          reported = e.status();
        }
        if (e.kind() != CallException.Kind.UNREACHABLE) {
          client.moveOn();
        }
      }
    }
  }

  private static PutResponse withFileLines(PutResponse done, long lineShift) {
    PutResponse.Builder shifted = done.toBuilder();
    shifted.getFirstRejectsBuilderList().stream()
        .filter(reject -> reject.getLine() > 0)
        .forEach(reject -> reject.setLine(reject.getLine() + lineShift));
    return shifted.build();
  }
}
