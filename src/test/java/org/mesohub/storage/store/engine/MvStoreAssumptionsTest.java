package org.mesohub.storage.store.engine;

import static org.assertj.core.api.Assertions.assertThat;

import de.bwaldvogel.mongo.bson.BinData;
import de.bwaldvogel.mongo.bson.Document;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.h2.engine.Constants;
import org.h2.mvstore.MVStore;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;
import org.h2.store.fs.FileUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkCarver;
import org.mesohub.storage.store.EmbeddedMongo;
import org.mesohub.storage.store.EngineFixture;

/** MVStore behaviour that the engine relies on: docs/development/dependencies.md. */
class MvStoreAssumptionsTest {
  @TempDir Path folder;

  /** Records the modes in which files are opened. Public because H2 instantiates it. */
  public static final class ModeRecorder extends FilePathWrapper {
    private static final List<String> MODES = new CopyOnWriteArrayList<>();

    @Override
    public FileChannel open(String mode) throws IOException {
      MODES.add(mode);
      return super.open(mode);
    }

    @Override
    public String getScheme() {
      return "modes";
    }
  }

  @Test
  void theDesignNoteCoversThisVersion() throws IOException {
    assertThat(Files.readAllLines(Path.of("docs/development/dependencies.md")))
        .as("review the assumptions without a test, then update the note's heading")
        .contains("## H2 MVStore " + Constants.VERSION);
  }

  @Test
  void theFileIsOpenedForSynchronousWrites() {
    FilePath.register(new ModeRecorder());
    var file =
        new EngineFile(Map.of(), () -> Long.MAX_VALUE)
            .open(Path.of("modes:" + folder.resolve("store.mv")));

    new MVStore.Builder().adoptFileStore(file).open().close();

    assertThat(ModeRecorder.MODES).containsOnly("rwd");
    assertThat(FileUtils.modeToOptions("rwd")).anyMatch(StandardOpenOption.DSYNC::equals);
  }

  @Test
  void theEngineLeavesNoCleanShutdownMark() throws IOException {
    try (EmbeddedMongo engine = EmbeddedMongo.open(folder, 0)) {
      insert(engine, "data".getBytes(StandardCharsets.UTF_8));
    }
    assertThat(header()).doesNotContain("clean:");

    MVStore.open(EmbeddedMongo.dataFile(folder).toString()).close();
    assertThat(header()).as("after MVStore's own close").contains("clean:1");
  }

  @Test
  void fiveVersionsAreKept() {
    try (EmbeddedMongo engine = EmbeddedMongo.open(folder, 0)) {
      assertThat(engine.store().getVersionsToKeep()).isEqualTo(5);
    }
  }

  @Test
  void aChunkIsWrittenOnceAndVerbatim() throws IOException {
    byte[][] chunks = new byte[10][200_000];
    try (EmbeddedMongo engine = EmbeddedMongo.open(folder, 0)) {
      for (int i = 0; i < chunks.length; i++) {
        Arrays.fill(chunks[i], (byte) i);
        insert(engine, chunks[i]);
      }
      assertThat(engine.fileBytes()).isBetween(2_000_000L, 2_600_000L);
    }

    var carver = new ChunkCarver(folder);
    for (byte[] chunk : chunks) {
      assertThat(carver.get(ChunkId.of(chunk))).isEqualTo(chunk);
    }
  }

  @Test
  void anInspectedStoreAcceptsWritesAndLeavesItsFileAlone() throws IOException {
    EmbeddedMongo.open(folder, 0).close();
    byte[] before = Files.readAllBytes(EmbeddedMongo.dataFile(folder));

    try (EmbeddedMongo engine = EmbeddedMongo.inspect(folder)) {
      insert(engine, new byte[100_000]);
      assertThat(engine.fileBytes()).isGreaterThan(100_000);
    }

    assertThat(EmbeddedMongo.dataFile(folder)).hasBinaryContent(before);
  }

  private static void insert(EmbeddedMongo engine, byte[] chunk) {
    new EngineFixture(engine.store())
        .insert(
            List.of(new Document("_id", ChunkId.of(chunk).hex()).append("b", new BinData(chunk))));
    engine.store().commit();
  }

  private String header() throws IOException {
    return Files.readAllLines(EmbeddedMongo.dataFile(folder), StandardCharsets.ISO_8859_1).get(0);
  }
}
