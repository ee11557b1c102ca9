package org.mesohub.backup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.mesohub.catalog.Registers;
import org.mesohub.proto.v1.AlertDefinition;
import org.mesohub.settings.Settings;
import org.pcollections.TreePMap;

class BackedUpSettingsTest {
  @Test
  void an_alert_rule_is_backed_up_without_its_destinations() {
    var bare = AlertDefinition.newBuilder().setName("a").setWhen("silent").build();
    var full =
        bare.toBuilder()
            .setWebhook("http://127.0.0.1/SECRET")
            .setBody("ntfy")
            .addMail("a@x")
            .build();
    String name = Settings.ALERT_RULES.register("a");
    var stored =
        new Registers(1, TreePMap.singleton(name, new Registers.Value(1, full.toByteString())));
    assertThat(BackedUpSettings.of(stored))
        .containsEntry(name, new Registers.Value(1, bare.toByteString()));
  }
}
