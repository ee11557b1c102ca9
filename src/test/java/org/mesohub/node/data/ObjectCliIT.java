package org.mesohub.node.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.OracleWorld;
import org.mesohub.node.OracleWorld.Key;
import org.mesohub.node.OracleWorld.Row;

/** Objects by the command line: put, get, list, watch, back up. */
class ObjectCliIT {
  private static final long DAY = 86_400_000_000L;

  @TempDir Path folder;
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private NodeFixture node;

  @BeforeEach
  void start() {
    node = new NodeFixture(folder.resolve("node"));
  }

  @AfterEach
  void close() {
    node.close();
  }

  private int run(NodeFixture at, String... args) {
    out.reset();
    err.reset();
    var console =
        new Console(
            new ByteArrayInputStream(new byte[] {1, 2, 3}),
            out,
            new PrintStream(err, true),
            false,
            false,
            false,
            Map.of("MESOHUB_NODE", "127.0.0.1:" + at.port()));
    return Cli.run(args, console);
  }

  private void ok(NodeFixture at, String... args) {
    assertThat(run(at, args)).as(String.join(" ", args) + ": " + err).isZero();
  }

  private Path noise(String name, int length) throws Exception {
    var bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.write(file, bytes);
  }

  private static byte[] rows(String station) {
    return OracleWorld.file(
        List.of("TMPF"), List.of(new Row(new Key("1", station, DAY), Map.of("TMPF", "1.5"))));
  }

  @Test
  void a_file_goes_in_and_out_and_into_a_backup() throws Exception {
    Path image = noise("in/cam.jpg", 3_000_000);
    ok(node, "put", "--object", "--id", "cams/", "--verify", image.toString());
    assertThat(out.toString()).contains("stored  cams/cam.jpg").contains("verified");
    ok(node, "put", "--object", "--id", "cams/", image.toString());
    assertThat(out.toString()).contains("unchanged  cams/cam.jpg");
    Files.setLastModifiedTime(image, java.nio.file.attribute.FileTime.fromMillis(0));
    ok(node, "put", "--object", "--id", "cams/cam.jpg", image.toString());
    assertThat(out.toString()).contains("unchanged");
    Path other = noise("in/other.jpg", 3_000_001);
    assertThat(run(node, "put", "--object", "--id", "cams/cam.jpg", other.toString())).isEqualTo(4);
    assertThat(err.toString()).contains("exists with different content");
    ok(node, "put", "--object", "--id", "three", "--time", "1971-01-01", "-");

    ok(node, "objects", "cams/");
    assertThat(out.toString()).contains(",3000000,image/jpeg,cams/cam.jpg,").hasLineCount(2);
    ok(node, "objects", "--from", "1971-01-01", "--to", "1971-01-02");
    assertThat(out.toString()).contains(",3,application/octet-stream,three,").hasLineCount(2);

    Path copy = folder.resolve("copy.jpg");
    ok(node, "get", "--object", "cams/cam.jpg", "-o", copy.toString());
    assertThat(copy).hasSameBinaryContentAs(image);
    ok(node, "get", "--object", "three", "--range", "1-3");
    assertThat(out.toByteArray()).containsExactly(2, 3);

    node.put(rows("A"));
    String backup = folder.resolve("backup").toString();
    ok(node, "backup", backup);
    try (var restored = new NodeFixture(folder.resolve("restored"))) {
      ok(restored, "restore", backup);
      ok(restored, "get", "--object", "cams/cam.jpg");
      assertThat(out.toByteArray()).isEqualTo(Files.readAllBytes(image));
    }
    ok(node, "delete", "--object", "three");
    assertThat(run(node, "get", "--object", "three")).isEqualTo(4);
    assertThat(err.toString()).contains("there is no object three");
  }

  @Test
  void who_may_put_but_not_read_puts_objects_too() throws Exception {
    String config =
        """
        data: %s
        listen: 127.0.0.1:0
        security: {tokens: [{principal: feed, token: feed-has-this, rights: [put]}]}
        """
            .formatted(folder.resolve("guarded"));
    Path image = noise("cam.jpg", 50_000);
    try (var guarded = new NodeFixture(ConfigFile.parse("node.yaml", config, folder))) {
      ok(guarded, "put", "--token", "feed-has-this", "--object", image.toString());
      assertThat(out.toString()).contains("stored  cam.jpg");
      assertThat(run(guarded, "objects", "--token", "feed-has-this")).isEqualTo(4);
    }
  }

  @Test
  void a_watched_folder_is_emptied_into_the_node_and_nothing_is_taken_twice() throws Exception {
    Path in = folder.resolve("in");
    Files.createDirectories(in.resolve("utah"));
    Files.write(in.resolve("utah/a.out"), rows("A"));
    Files.writeString(in.resolve("bad.txt"), "what is this?\n");
    String[] watch = {"watch", in.toString(), "--once", "--interval", "100ms"};
    assertThat(run(node, watch)).as(err.toString()).isEqualTo(1);
    assertThat(in.resolve("done/utah/a.out")).hasBinaryContent(rows("A"));
    assertThat(in.resolve("failed/bad.txt")).exists();
    assertThat(in.resolve("failed/bad.txt.reason.txt")).isNotEmptyFile();

    // As if it had ended before the file was moved.
    Files.move(in.resolve("done/utah/a.out"), in.resolve("utah/a.out"));
    ok(node, watch);
    assertThat(out.toString()).contains("stored by an earlier attempt");
    assertThat(node.status().getRows()).isEqualTo(1);

    noise("in/image.png", 5_000);
    ok(node, "watch", in.toString(), "--once", "--interval", "100ms", "--as", "objects");
    ok(node, "objects");
    assertThat(out.toString()).contains(",5000,image/png,image.png,");
  }

  @Test
  void files_that_are_put_are_kept_and_their_rows_name_them() throws Exception {
    try (var keeping = new NodeFixture(NodeFixture.keepingSources(folder.resolve("keeping")))) {
      Path file = Files.write(folder.resolve("a.out"), rows("A"));
      String[] put = {"put", file.toString(), "--client", "c", "--sequence", "1"};
      ok(keeping, put);
      ok(keeping, put);
      ok(keeping, "put", file.toString()); // changes nothing, so that nothing is kept of it
      ok(keeping, "objects", "sources/");
      assertThat(out.toString()).hasLineCount(2);
      ok(keeping, "get", "--history");
      String id = out.toString().replaceAll("(?s).*(sources/[^,\n]*).*", "$1");
      ok(keeping, "get", "--object", id);
      assertThat(out.toByteArray()).isEqualTo(rows("A"));
    }
  }
}
