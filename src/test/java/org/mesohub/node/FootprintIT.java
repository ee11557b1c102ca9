package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.ChildJvm;

@Tag("long")
class FootprintIT {
  @ParameterizedTest
  @CsvSource({
    "-Xmx256m, -XX:+TieredCompilation, true",
    "-Xmx256m, -XX:-TieredCompilation, false",
    "-Xmx384m, -XX:+TieredCompilation, false"
  })
  void limitsOnlyTheDefaultCompilerOfASmallHeap(String heapMax, String compiler, boolean isLimited)
      throws Exception {
    Process child =
        ChildJvm.withClassPath(heapMax, compiler, Child.class.getName())
            .redirectErrorStream(true)
            .start();

    var directives = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(child.waitFor()).as(directives).isZero();
    assertThat(directives.contains("Exclude:true")).as(directives).isEqualTo(isLimited);
  }

  static final class Child {
    private Child() {}

    public static void main(String[] args) throws Exception {
      Footprint.limitCompiler();
      var commands = new ObjectName("com.sun.management:type=DiagnosticCommand");
      System.out.println(
          ManagementFactory.getPlatformMBeanServer()
              .invoke(commands, "compilerDirectivesPrint", null, null));
    }
  }
}
