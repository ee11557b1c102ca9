package org.mesohub.surface;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.Internal;

/** Which changes of Java source are breaks, which are additions, and which are neither. */
class JavaSurfaceTest {
  /** Pairs of versions of a class body, then a heading of the failure or "compatible". */
  private static final List<String[]> CHANGES =
      Stream.of(
              """
              public void a() {} | | missing
              public void a() {} | @Internal public void a() {} | missing
              public void a() {} | protected void a() {} | missing
              public void a() {} | public static void a() {} | missing
              public void a() {} | public final void a() {} | missing
              public void a() {} | public void a() throws Exception {} | missing
              public void a(int... b) {} | public void a(int[] b) {} | missing
              public Comparable<Long> a; | public Comparable<String> a; | missing
              public int a; | public final int a = 0; | missing
              public enum E { A, B } | public enum E { A } | missing
              public record R(int a) {} | public record R(int a, int b) {} | missing
              public class C {} | public final class C {} | missing
              public class C implements Cloneable {} | public class C {} | missing
              public interface I {} | interface I {} | missing
              class B { public void a() {} } public class C extends B {} | public class C {} | missing
              public interface I { default void a() {} } | public interface I { void a(); } | missing
              public interface I {} | public interface I { @Internal void a(); } | mandatory
              public interface I {} | public interface I extends Runnable {} | mandatory
              public abstract class C {} | public abstract class C { protected abstract void a(); } | mandatory
              | public void a() {} | New.
              | public interface I { void a(); } | New.
              public interface I {} | public interface I { default void a() {} } | New.
              public interface I { void a(); } | public interface I { default void a() {} } | New.
              public final class C {} | public class C {} | New.
              | @Internal public void a() {} void b() {} | compatible
              | @Internal(shared = true) public class C { public class D {} } | compatible
              | public String toString() { return ""; } | compatible
              public class C { public void a() {} } | class B { public void a() {} } public class C extends B {} \
              | compatible
              public interface I { void a(); } | @Internal public interface J { void a(); } \
              public interface I extends J {} | compatible
              public record R(int a) {} | public record R(int a, @Internal int b) { @Internal public R {} \
              public R(int a) { this(a, 0); } } | compatible
              """
                  .split("\n"))
          .map(line -> line.split("\\|"))
          .toList();

  @TempDir Path folder;

  @TestFactory
  Stream<DynamicTest> changes() throws Exception {
    List<Surface> before = compile(0);
    List<Surface> after = compile(1);
    return IntStream.range(0, CHANGES.size())
        .mapToObj(
            i ->
                DynamicTest.dynamicTest(
                    String.join("|", CHANGES.get(i)),
                    () -> compare(before.get(i), after.get(i), CHANGES.get(i)[2].strip())));
  }

  private void compare(Surface before, Surface after, String verdict) throws Exception {
    Path baseline = Files.writeString(folder.resolve("java.txt"), "");
    before.check(baseline, true);

    Throwable failure = catchThrowable(() -> after.check(baseline, false));

    // The second line is the heading of the gravest difference.
    assertThat(
            failure == null ? "compatible" : failure.getMessage().lines().skip(1).findFirst().get())
        .contains(verdict);
  }

  private List<Surface> compile(int version) throws Exception {
    Path classes = Files.createDirectory(folder.resolve("version" + version));
    URL annotation = Internal.class.getProtectionDomain().getCodeSource().getLocation();
    var arguments =
        new ArrayList<>(
            List.of("-d", classes.toString(), "-cp", Path.of(annotation.toURI()).toString()));
    for (int i = 0; i < CHANGES.size(); i++) {
      String source =
          "package org.mesohub.p%1$d; import org.mesohub.Internal; public class T%1$d { %2$s }"
              .formatted(i, CHANGES.get(i)[version]);
      arguments.add(Files.writeString(classes.resolve("T" + i + ".java"), source).toString());
    }
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, arguments.toArray(String[]::new)))
        .isZero();

    ClassLoader usual = Thread.currentThread().getContextClassLoader();
    try (var loader = new URLClassLoader(new URL[] {classes.toUri().toURL()}, usual)) {
      Thread.currentThread().setContextClassLoader(loader); // ArchUnit loads classes through it
      Class<?> first = loader.loadClass("org.mesohub.p0.T0");
      var surfaces = new ArrayList<Surface>();
      for (int i = 0; i < CHANGES.size(); i++) {
        surfaces.add(JavaSurface.of(ClassFiles.beside(first, ("org.mesohub.p" + i)::equals)));
      }
      return surfaces;
    } finally {
      Thread.currentThread().setContextClassLoader(usual);
    }
  }
}
