package org.mesohub.cli.admin;

import java.time.Duration;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.option.ClientCommand;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.proto.v1.CompactRequest;
import org.mesohub.proto.v1.CompactResponse;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import picocli.CommandLine.Command;

/** Makes the node compact now. */
@Command(
    name = "compact",
    description = "Run a compaction now to reclaim disk space, and wait until it finishes.")
public final class CompactCommand extends ClientCommand {
  /** The node says nothing while it works; a disk full of data takes hours. */
  private static final Duration PATIENCE = Duration.ofHours(24);

  public CompactCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    try (NodeClient client = connection.connect(console)) {
      CompactResponse done =
          client.await(
              client.unary(
                  ObservationServiceGrpcClient.Compact, CompactRequest.getDefaultInstance()),
              PATIENCE);
      console.line(
          Numbers.grouped(done.getDays())
              + " days compacted: "
              + Numbers.chunks(done.getChunksBefore(), done.getBytesBefore())
              + " -> "
              + Numbers.chunks(done.getChunksAfter(), done.getBytesAfter()));
      return ExitCode.OK;
    }
  }
}
