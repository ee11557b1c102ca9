package org.mesohub.node.released;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** A new store reads every input as release 0.4.0 did. */
@Tag("long")
@Tag("thorough")
class ReleasedFilesIT {
  @TempDir Path folder;

  @TestFactory
  Stream<DynamicTest> a_new_store_has_the_released_columns_times_and_values() throws IOException {
    var released = Reading.recorded("0.4.0");
    var corrections = new Corrections(Corrections.FOLDER.resolve("files-corrected.tsv"));
    corrections.checkSubjects(released.keySet().stream().map(Input::name).toList());
    return released.keySet().stream()
        .map(input ->
            dynamicTest(
                input.name(),
                () ->
                    corrections.check(
                        input.name(),
                        Reading.text(released.get(input)),
                        Reading.text(input.readByNewStore(new ThisBuild(), folder)))));
  }
}
