package org.mesohub;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.grpc.GrpcServices;
import org.mesohub.input.ingest.Committer;
import org.mesohub.input.ingest.Ingest;

/** A class that assembles others is not used by them, directly or indirectly. */
@Tag("long")
class FileCyclesTest {
  /** The top-level classes that each one uses; a nested class counts as its file. */
  private static final Map<String, Set<String>> USES = new HashMap<>();

  @BeforeAll
  static void importClasses() {
    // Modules have no cycles, so a cycle of files lies within one module.
    for (JavaClass type :
        new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("org.mesohub.input.ingest", "org.mesohub.grpc")) {
      Set<String> used = USES.computeIfAbsent(file(type), file -> new HashSet<>());
      type.getDirectDependenciesFromSelf().forEach(use -> used.add(file(use.getTargetClass())));
      used.remove(file(type));
    }
  }

  private static String file(JavaClass type) {
    return type.getBaseComponentType().getName().replaceFirst("\\$.*", "");
  }

  @ParameterizedTest
  @ValueSource(classes = {Ingest.class, Committer.class, GrpcServices.class})
  void nothingThatItUsesDependsOnIt(Class<?> assembler) {
    var reached = new HashSet<String>();
    var pending = new ArrayDeque<>(List.of(assembler.getName()));
    while (!pending.isEmpty()) {
      USES.getOrDefault(pending.remove(), Set.of()).stream()
          .filter(reached::add)
          .forEach(pending::add);
    }

    assertThat(reached).isNotEmpty();
    assertThat(
            reached.stream()
                .filter(file -> USES.getOrDefault(file, Set.of()).contains(assembler.getName())))
        .as("files that close a cycle with %s", assembler.getSimpleName())
        .isEmpty();
  }
}
