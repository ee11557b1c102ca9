package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class SharesIT {
  @Test
  void commands_say_what_a_partner_can_read(@TempDir Path folder) throws Exception {
    try (var all = new Organisations(folder)) {
      all.start("hub");
      all.start("lab");
      all.partners("hub", "--share uni", "lab", "");
      assertThat(all.run("hub", "peer share lab a b --allow copy")).contains("a, b, uni");
    }
  }
}
