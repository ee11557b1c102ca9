package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.ChildJvm;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.api.config.NodeConfig;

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

  @Test
  void theLauncherLimitsInliningUnlessAnOptionDoes(@TempDir Path folder) throws Exception {
    var launcher = new ProcessBuilder("deploy/mesohub", "serve").redirectErrorStream(true);
    launcher.environment().put("MESOHUB_JAR", System.getProperty("mesohub.jar"));
    launcher
        .environment()
        .put("MESOHUB_JAVA", "-XX:FreqInlineSize=200 -XX:+PrintFlagsFinal -version");
    launcher
        .environment()
        .put("XDG_CACHE_HOME", Files.createFile(folder.resolve("no cache")).toString());
    Process child = launcher.start();

    var flags = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(child.waitFor()).as(flags).isZero();
    assertThat(flags.replaceAll(" +", " "))
        .contains(
            " MaxInlineLevel = 6 ",
            " FreqInlineSize = 200 ",
            " InlineSmallCode = 700 ",
            " ExitOnOutOfMemoryError = true ");
  }

  @Test
  void aSmallHeapWarmsUpReadsOnlyOnRequest() throws Exception {
    Process child =
        ChildJvm.withClassPath("-Xmx256m", WarmUps.class.getName())
            .redirectErrorStream(true)
            .start();

    var output = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(child.waitFor()).as(output).isZero();
    assertThat(output.lines()).contains("{} false", "{warmUp: true} true", "{warmUp: false} false");
  }

  static final class WarmUps {
    private WarmUps() {}

    public static void main(String[] args) throws Exception {
      for (String keys : List.of("{}", "{warmUp: true}", "{warmUp: false}")) {
        NodeConfig.Tuning tuning =
            ConfigFile.parse("test", "tuning: " + keys, Path.of("")).tuning();
        System.out.println(keys + " " + tuning.warmUp());
      }
    }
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
