package org.mesohub.node.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;

/**
 * A store that release 0.3.0 began keeps its names and times. That release's jar stores an input,
 * this build opens the folder, and the same input is put again.
 */
@Tag("long")
@Tag("thorough")
class UpgradedFeedsIT {
  private static final String RELEASE = "0.3.0";
  private static final String CONTINUED = "continued";

  @TempDir Path folder;

  @TestFactory
  Stream<DynamicTest> a_feed_continues_its_columns_at_the_same_times() throws IOException {
    Map<Input, Reading> feeds = new LinkedHashMap<>();
    Reading.recorded(RELEASE)
        .forEach((input, reading) ->
            reading.filter(it -> it.content().rows() > 0).ifPresent(it -> feeds.put(input, it)));
    var corrections = new Corrections(Corrections.FOLDER.resolve("feeds-corrected.tsv"));
    corrections.checkSubjects(feeds.keySet().stream().map(Input::name).toList());
    var release = new ReleasedJar(RELEASE, folder);
    return feeds.keySet().stream()
        .map(input ->
            dynamicTest(
                input.name(),
                () ->
                    corrections.check(
                        input.name(), CONTINUED, upgrade(release, input, feeds.get(input)))))
        .onClose(release::close);
  }

  private String upgrade(Release release, Input input, Reading before) throws IOException {
    Path data = Files.createTempDirectory(folder, "data");
    boolean isStored =
        release.withNode(
            data, Input.NOW, node -> input.put(new HttpProbe(node.port()), before.options()));
    assertThat(isStored).as("stored by %s", RELEASE).isTrue();
    String outcome =
        new ThisBuild().withNode(data, Input.NOW, node -> putAgain(node, input, before));
    RecoveryRig.remove(data);
    return outcome;
  }

  private static String putAgain(NodeFixture node, Input input, Reading before) throws IOException {
    assertThat(Content.of(node)).as("what %s stored", RELEASE).isEqualTo(before.content());
    // A replacing put leaves only its own cells, so a column that it does not continue is gone.
    if (!input.put(new HttpProbe(node.port()), Input.join(before.options(), "replace-all=true"))) {
      return "refused";
    }
    Content after = Content.of(node);
    var changes = new ArrayList<String>();
    var ended = new TreeSet<>(before.content().columns());
    ended.removeAll(after.columns());
    if (!ended.isEmpty()) {
      var begun = new TreeSet<>(after.columns());
      begun.removeAll(before.content().columns());
      changes.add("columns " + ended + " end, and " + begun + " begin");
    }
    if (!after.times().equals(before.content().times())) {
      changes.add(after.rows() + " rows have other stations or times: " + after.times());
    }
    return changes.isEmpty() ? CONTINUED : String.join("; ", changes);
  }
}
