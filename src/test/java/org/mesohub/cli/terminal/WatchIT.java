package org.mesohub.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.grpc.common.GrpcStatus;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.cli.FakeNode;
import org.mesohub.format.Collected;
import org.mesohub.format.FormatException;
import org.mesohub.proto.v1.Preview;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutResponse;

/** A watched folder, and a node that answers what the test wants. */
class WatchIT {
  @TempDir Path folder;
  private final FakeNode node = new FakeNode();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private Path file;

  @BeforeEach
  void write() {
    file = write("a.csv");
  }

  private Path write(String name) {
    try {
      return Files.writeString(folder.resolve(name), "half of it");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @AfterEach
  void close() {
    node.close();
  }

  private int watch(String as, String... more) {
    var args =
        new ArrayList<>(
            List.of("watch", folder.toString(), "--once", "--interval", "20ms", "--as", as));
    args.addAll(List.of(more));
    var console =
        new Console(
            new ByteArrayInputStream(new byte[0]),
            new ByteArrayOutputStream(),
            new PrintStream(err, true),
            false,
            false,
            false,
            Map.of("MESOHUB_NODE", node.address()));
    return Cli.run(args.toArray(String[]::new), console);
  }

  @Test
  void filesStayWhenItIsTheCommandThatIsWrong() {
    assertThat(watch("rows", "--dry-run")).isEqualTo(ExitCode.USAGE);
    assertThat(watch("rows", "--date", "yesteryear")).isEqualTo(ExitCode.USAGE);
    assertThat(file).exists();
    assertThat(node.headers).isEmpty();
  }

  private void previews(Preview.Builder preview) {
    node.putAnswer = PutResponse.newBuilder().setPreview(preview).build();
  }

  @Test
  void aRefusalWithAQuestionFailsWhateverItsWords() {
    node.putFailures.add(Optional.of(GrpcStatus.INVALID_ARGUMENT));
    var unit = Preview.Question.newBuilder().setOption("mapping");
    previews(Preview.newBuilder().setRefusal(FakeNode.SAID).addQuestions(unit));
    assertThat(watch("any")).isEqualTo(ExitCode.PARTIAL);
    assertThat(folder.resolve("failed/a.csv.reason.txt")).content().contains(FakeNode.SAID);
    assertThat(node.objects.stored).isEmpty();
  }

  @Test
  void aFileThatOnlyTheOptionsMakeUnreadableFails() {
    node.putFailures.add(Optional.of(GrpcStatus.INVALID_ARGUMENT));
    previews(Preview.newBuilder());
    assertThat(watch("any", "--zone", "UTC")).isEqualTo(ExitCode.PARTIAL);
    assertThat(node.headers).extracting(PutHeader::getZone).containsExactly("UTC", "");
    assertThat(node.objects.stored).isEmpty();
  }

  /** Folders of stations have pictures and tables of loggers in them. */
  @Test
  void aTableThatLacksItsZoneOnlyIsNotTakenForAnyBytes() {
    String table =
        """
        "TOA5","ROOF","CR1000"
        "TIMESTAMP","AirTC"
        "TS","Deg C"
        "","Smp"
        "2024-05-01 12:00:00",7.5
        """;
    assertThatThrownBy(() -> Collected.of(table))
        .isInstanceOf(FormatException.class)
        .satisfies(refusal -> node.said = refusal.getMessage());
    node.putFailures.add(Optional.of(GrpcStatus.INVALID_ARGUMENT));
    var zone = Preview.Question.newBuilder().setOption("zone");
    previews(Preview.newBuilder().setRefusal(node.said).addQuestions(zone));
    assertThat(watch("any")).isEqualTo(ExitCode.PARTIAL);
    assertThat(folder.resolve("failed/a.csv.reason.txt")).content().contains("--zone=");
    assertThat(node.objects.stored).isEmpty();

    node.said = "not a known format";
    previews(Preview.newBuilder().setRefusal(node.said));
    node.putFailures.add(Optional.of(GrpcStatus.INVALID_ARGUMENT));
    assertThat(write("b.jpg")).exists();
    assertThat(watch("any")).isZero();
    assertThat(node.objects.stored).containsKey("b.jpg");
  }

  @ParameterizedTest
  @EnumSource(names = {"UNAUTHENTICATED", "PERMISSION_DENIED", "INTERNAL", "UNIMPLEMENTED"})
  void filesStayWhenItIsNotTheirFault(GrpcStatus status) {
    node.putFailures.add(Optional.of(status));
    assertThat(watch("rows")).isEqualTo(ExitCode.REFUSED);
    assertThat(err.toString()).contains(FakeNode.SAID);
    assertThat(file).exists();

    assertThat(watch("rows")).isEqualTo(ExitCode.OK);
    assertThat(folder.resolve("done/a.csv")).exists();
  }

  @Test
  void aFileThatIsNoneFails() {
    node.putFailures.add(Optional.of(GrpcStatus.INVALID_ARGUMENT));
    assertThat(watch("rows")).isEqualTo(ExitCode.PARTIAL);
    assertThat(folder.resolve("failed/a.csv")).exists();
  }

  @Test
  void aFileWithoutAReadableRowFails() {
    node.putAnswer = PutResponse.newBuilder().setRejected(2).build();
    assertThat(watch("rows")).isEqualTo(ExitCode.PARTIAL);
    assertThat(folder.resolve("failed/a.csv.reason.txt")).content().contains("no row could be");
  }

  @Test
  void warningsAndRejectedCellsAreReported() {
    PutResponse.Builder answer =
        PutResponse.newBuilder().setStored(2).setRejectedCells(3).addWarnings("assumed so");
    answer.addFirstRejectsBuilder().setLine(4).setReason("'x' is not a number");
    node.putAnswer = answer.build();
    assertThat(watch("rows")).isZero();
    assertThat(err.toString()).contains("a.csv: warning: assumed so", "line 4: 'x' is not");
    assertThat(folder.resolve("done/a.csv.reason.txt")).content().contains("3 cells");
  }

  @Test
  void thePollingIntervalIsNotTheTables() {
    assertThat(watch("rows")).isZero();
    write("b.csv");
    assertThat(watch("rows", "--table-interval", "10m")).isZero();
    assertThat(node.headers).extracting(PutHeader::getIntervalS).containsExactly(0, 600);
  }

  @Test
  void aFileThatGrewWhileItWasTakenIsTakenWhole() {
    node.objects.beforeCommit =
        () -> {
          node.objects.beforeCommit = () -> {};
          try {
            Files.writeString(file, " and the rest", StandardOpenOption.APPEND);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        };
    assertThat(watch("objects")).as(err.toString()).isEqualTo(ExitCode.OK);
    assertThat(node.objects.stored.get("a.csv").toStringUtf8())
        .isEqualTo("half of it and the rest");
    assertThat(folder.resolve("done/a.csv")).hasContent("half of it and the rest");
  }
}
