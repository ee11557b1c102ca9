package org.mesohub.cli.write;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.StopSignal;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.input.feed.Receipts;
import org.mesohub.input.feed.follow.FeedTarget;
import org.mesohub.observation.notice.PutCode;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutResponse;
import org.mesohub.proto.v1.PutToken;

/** Puts a follower's pieces to a node and prints the results. */
final class FollowDestination implements FeedTarget {
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
  private static final Set<String> ENCODING_CODES =
      Set.of(PutCode.ENCODING_USED.id(), PutCode.ENCODING_GUESSED.id());

  /** Ends a poll because the store has lost earlier puts. */
  static final class PutsLost extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private final Console console;
  private final Receipts receipts;
  private final NodeClient client;
  private final PutOptionsGroup options;
  private final StopSignal stop;
  private final FeedReport report;
  private final String tokenClient = "follow-" + UUID.randomUUID();

  private long sequence;

  FollowDestination(
      Console console,
      NodeClient client,
      PutOptionsGroup options,
      StopSignal stop,
      Receipts receipts) {
    this.receipts = receipts;
    this.console = console;
    this.client = client;
    this.options = options;
    this.stop = stop;
    this.report = new FeedReport(console, client, options, false, false);
  }

  @Override
  public Outcome put(Upload upload) throws IOException {
    PutHeader header =
        header(upload)
            .setContextBytes(upload.contextBytes())
            .setToken(PutToken.newBuilder().setClient(tokenClient).setSequence(++sequence))
            .build();
    try {

      PutResponse done = withFileLines(send(header, upload), upload.lineShift());
      receipts.add(header.getToken());
      if (PutReport.isUnreadable(done)) {
        return new Outcome(Status.UNREADABLE, FeedReport.unreadable(upload.label(), done));
      }
      report.print(upload.label(), done);
      return Outcome.stored(encoding(done));
    } catch (CallException e) {
      if (e.isCallerRefused()) {
        throw e;
      }
      boolean ofContent = e.status().equals("INVALID_ARGUMENT");
      String reason = String.valueOf(e.getMessage());
      if (ofContent && upload.contextBytes() > 0 && reason.contains("--mapping")) {
        // A comment, because the reason may end with a mapping to be saved.
        reason +=
            "\n# The earlier lines stay as they were read; if that is wrong, " + remedy(upload);
      }
      return new Outcome(ofContent ? Status.REFUSED : Status.FAILED, reason);
    } catch (CliException e) {
      if (e.exitCode() == ExitCode.INTERRUPTED) {
        throw e;
      }
      return new Outcome(Status.FAILED, String.valueOf(e.getMessage()));
    }
  }

  /** An encoding that the sender states goes before that of the file's earlier lines. */
  private PutHeader.Builder header(Upload upload) {
    PutHeader.Builder header = options.header(upload.source());
    boolean isStated =
        !header.getEncoding().isEmpty() || ColumnMapping.statesEncoding(header.getMapping());
    return isStated ? header : header.setEncoding(upload.encoding());
  }

  private static String encoding(PutResponse done) {
    return done.getTypedNoticesList().stream()
        .filter(notice -> ENCODING_CODES.contains(notice.getCode()))
        .map(notice -> notice.getArguments(0).getText())
        .findFirst()
        .orElse("");
  }

  private static String remedy(Upload upload) {
    return "restart watch with a --mapping, and put the whole file with it and --source '%s' --replace"
        .formatted(upload.source());
  }

  @Override
  public long receipt() {
    return receipts.newest();
  }

  /** Warns if the store lacks rows of a put that has no receipt. They may have been deleted. */
  void verify(Upload upload) {
    PutHeader header = header(upload).setDryRun(true).build();
    String problem;
    try (InputStream in = upload.content().open()) {
      long missing = new PutUpload(client, sent -> {}).send(header, in).getStored();
      if (missing == 0) {
        return;
      }
      problem = "the store lacks " + missing + " rows that an earlier release sent";
    } catch (CallException | CliException | IOException e) {
      if (e instanceof CallException call && (call.kind().retryable() || call.isCallerRefused())) {
        throw call;
      }
      problem = "what an earlier release sent cannot be verified (" + e.getMessage() + ")";
    }
    console.message(
        "%s: warning: %s; if the store was restored or recovered, send the file with mesohub put"
            .formatted(upload.label(), problem));
  }

  /** Repeats the same token and bytes, so that a late attempt cannot undo a later piece. */
  private PutResponse send(PutHeader header, Upload upload) throws IOException {
    String reported = "";
    for (Duration pause = Duration.ZERO; ; pause = RETRY_PAUSE) {
      stop.sleep(pause);
      try (InputStream in = upload.content().open()) {
        if (!receipts.isIntact()) {
          throw new PutsLost();
        }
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
