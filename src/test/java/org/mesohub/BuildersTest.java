package org.mesohub;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.api.PutOptions;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.api.config.HostPort;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.VersionRead;
import org.mesohub.support.tls.PublicTls;

/** A component that is added to one of these records must be added to its builder too. */
class BuildersTest {
  /** By type, a value that is no default. For other types it is null. */
  private static final Map<Class<?>, Object> OTHER =
      Map.ofEntries(
          Map.entry(boolean.class, true),
          Map.entry(int.class, 7),
          Map.entry(long.class, 7L),
          Map.entry(String.class, "other"),
          Map.entry(Duration.class, Duration.ofDays(7)),
          Map.entry(Path.class, Path.of("other")),
          Map.entry(HostPort.class, new HostPort("127.0.0.1", 7)),
          Map.entry(PublicTls.class, new PublicTls(Path.of("certificate"), Path.of("key"))),
          Map.entry(PutOptions.Token.class, new PutOptions.Token("client", 7)),
          Map.entry(PutOptions.Series.class, new PutOptions.Series()),
          Map.entry(VersionRead.class, VersionRead.UNFILTERED),
          Map.entry(Consumer.class, (Consumer<String>) network -> {}),
          Map.entry(RuleMode.class, RuleMode.RAW));

  static Stream<Record> defaults() {
    return Stream.of(Query.of(Selection.ALL), PutOptions.plain("feed"), ConfigFile.defaults());
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("defaults")
  void eachSetterChangesOnlyItsComponentAndCopiesKeepIt(Record original) throws Exception {
    for (RecordComponent component : original.getClass().getRecordComponents()) {
      String name = component.getName();
      Object value = OTHER.get(component.getType());
      Map<String, Object> expected = components(original);
      assertThat(expected.put(name, value)).as("default of " + name).isNotEqualTo(value);

      Object builder = call(original, "toBuilder");
      builder.getClass().getMethod(name, component.getType()).invoke(builder, value);
      Object changed = call(builder, "build");

      assertThat(components(changed)).as(name).isEqualTo(expected);
      assertThat(call(call(changed, "toBuilder"), "build"))
          .as("copy with " + name)
          .isEqualTo(component.getType() == ScanHint.class ? original : changed);
    }
  }

  @Test
  void showingDeletionsKeepsTheHint() {
    Query hinted = Query.of(Selection.ALL).hinting(ScanHint.BY_STATION);

    assertThat(hinted.withDeletions(true).hint()).isEqualTo(ScanHint.BY_STATION);
  }

  private static Map<String, Object> components(Object record) throws Exception {
    var values = new HashMap<String, Object>();
    for (RecordComponent component : record.getClass().getRecordComponents()) {
      values.put(component.getName(), component.getAccessor().invoke(record));
    }
    return values;
  }

  private static Object call(Object target, String method) throws Exception {
    return target.getClass().getMethod(method).invoke(target);
  }
}
