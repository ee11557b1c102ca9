package org.mesohub;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.properties.HasAnnotations;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.api.NodeApi;

/** The package map of docs/development/architecture.md, as a test. */
@Tag("long")
class ArchitectureTest {
  private static final String ROOT = "org.mesohub.";
  private static final String GENERATED = "proto";

  /** Every module above this one may use it. */
  private static final String NOTICES = "notice";

  /** A module. Other modules name it by the last part of its package. */
  private record Layer(String path, Set<String> uses) {
    String name() {
      return path.substring(path.lastIndexOf('.') + 1);
    }

    String folder() {
      return path.split("\\.", 2)[0];
    }
  }

  /** From the bottom up: each module with those that it may use, all of which come before it. */
  private static final String MODULES =
      """
      support.hash:;
      support.heap:;
      support.concurrent:;
      support.disk:;
      support.tls:;
      support.net:;
      support.rpc:;
      observation:;
      observation.notice: observation;
      observation.station: observation;
      observation.rules: observation station;
      format: heap observation station rules;
      storage.segment: hash heap observation;
      storage.placement: segment;
      storage.catalog: proto observation station rules segment placement;
      storage.scan: hash heap observation station rules segment catalog;
      storage.store: concurrent disk segment placement;
      cluster.bus: concurrent tls placement;
      cluster.raft: proto heap concurrent disk placement catalog;
      cluster.replication: proto concurrent tls rpc segment placement catalog store;
      weather.check: observation station rules;
      weather.statistics: observation station scan;
      weather.overview: observation station rules scan check statistics;
      weather.report: observation station rules scan check statistics;
      api.routing: hash observation station;
      api: proto heap observation station format segment placement catalog scan store statistics overview routing;
      api.settings: proto hash concurrent tls observation station format catalog raft routing api;
      api.admission: heap api;
      api.access: proto hash net observation station rules segment catalog scan store overview routing api;
      api.config: proto hash heap disk tls observation station format placement catalog scan raft statistics api;
      query.local: heap concurrent disk observation station rules segment catalog scan store raft statistics api admission;
      query.cache: hash heap concurrent observation scan routing api;
      query.context: concurrent observation station catalog scan store overview routing api access;
      query.question: proto hash heap concurrent observation station rules format scan check statistics overview report routing api
          admission access context;
      query.monitor: heap concurrent observation station rules segment catalog scan check statistics overview routing api context
          question;
      query.alerts: proto hash concurrent net observation station catalog scan raft statistics overview routing api settings access
          config context question;
      http.wire: hash observation station rules format segment scan check statistics overview report;
      http: proto hash heap concurrent net observation station format catalog scan store statistics overview report routing api
          admission access cache context question monitor wire;
      grpc: proto hash heap concurrent tls net rpc observation station rules format segment placement catalog scan store check statistics
          overview report routing api settings admission access config local cache context question monitor wire http;
      input.ingest: proto hash heap concurrent observation station rules format segment catalog scan store raft api settings
          admission local;
      input.objects: proto heap concurrent observation segment catalog scan store raft api admission local ingest;
      input.feed: proto disk net segment config;
      input.mqtt: hash heap concurrent observation format store api config;
      input.senders: hash observation format api settings admission access config grpc;
      federation: proto hash heap concurrent disk tls net rpc observation station rules format segment catalog scan store statistics
          report routing api settings access config question grpc;
      node.upkeep: proto heap concurrent observation segment catalog scan store raft api access local ingest;
      node.deletion: proto concurrent observation station segment catalog scan store raft api access local ingest upkeep;
      node.backup: proto hash concurrent disk segment catalog scan store raft routing api settings config local ingest upkeep;
      node.recovery: proto concurrent disk tls observation segment placement catalog scan store raft settings config local grpc
          upkeep;
      node.host: concurrent disk tls placement store raft config ingest recovery;
      node.service: proto hash heap concurrent tls observation station rules segment placement catalog scan store raft replication
          routing api settings access config local grpc ingest objects federation upkeep deletion recovery host;
      node.coordination: proto concurrent tls segment placement catalog scan store raft replication api local grpc ingest upkeep
          recovery host;
      node.delivery: proto hash concurrent disk observation station format segment catalog scan raft statistics report routing api
          settings access config local context question alerts wire grpc federation service;
      node.migration: proto observation station segment catalog scan raft api settings local grpc ingest service;
      node: proto heap concurrent disk tls observation station format segment placement catalog scan store bus raft replication
          statistics overview routing api settings admission access config local cache question monitor alerts http grpc ingest objects mqtt
          senders federation upkeep deletion backup recovery host service coordination delivery migration;
      cli.export.dataset: hash observation station format catalog;
      cli: proto hash concurrent disk tls net rpc observation station rules format segment placement catalog scan check statistics
          overview report api settings config question wire http grpc feed federation backup recovery node dataset;
      """;

  private static final List<Layer> LAYERS =
      Stream.of(MODULES.strip().split(";")).map(ArchitectureTest::layer).toList();

  private static final Map<String, Optional<Layer>> BY_PACKAGE = new HashMap<>();

  /** Public sub-packages, which other modules may use. */
  private static final Set<String> EXPORTED =
      Set.of(
          "format.profile",
          "format.table.mapping",
          "http.spool",
          "http.wire.edr",
          "http.wire.erddap",
          "http.wire.mesonet",
          "http.wire.overview",
          "http.wire.pages",
          "http.wire.pattern",
          "http.wire.report",
          "http.wire.statistics",
          "http.wire.table",
          "input.feed.fetch",
          "input.feed.follow",
          "node.backup.folder",
          "node.oom",
          "node.recovery.offline",
          "node.upkeep.damage",
          "storage.scan.aggregate",
          "storage.scan.derived",
          "storage.segment.object",
          "weather.statistics.index",
          "weather.statistics.precipitation",
          "weather.statistics.time");

  /**
   * Modules that start, repair or administer the store and the log, and so need more than their
   * ports.
   */
  private static final Set<String> ADMINISTRATIVE =
      Set.of("node", "recovery", "host", "coordination");

  private static final String[] PURE = {
    "org.mesohub.support.hash..",
    "org.mesohub.support.heap..",
    "org.mesohub.observation..",
    "org.mesohub.weather.check..",
    "org.mesohub.weather.statistics..",
    "org.mesohub.format..",
    "org.mesohub.storage.segment..",
    "org.mesohub.storage.catalog..",
    "org.mesohub.storage.placement..",
    "org.mesohub.api.routing..",
    "org.mesohub.storage.scan..",
    "org.mesohub.weather.overview..",
    "org.mesohub.weather.report..",
    "org.mesohub.cli.export.dataset..",
    "org.mesohub.http.wire.."
  };

  /** What other modules may see of the two adapters below them: ports and their failures. */
  private static final Map<String, Set<String>> PORTS =
      Map.of(
          "store", Set.of("ChunkStore", "RejectStore", "StoreException"),
          "raft", Set.of("CatalogueLog", "RosterFile", "ReplicatedLog", "LogException"));

  /**
   * The default methods of {@code api} interfaces that may be inherited, as class.method/arity.
   * Each needs a reason: a decorator that inherits one bypasses the object that it wraps.
   */
  private static final Set<String> INHERITED =
      Set.of(

          // Equal to listDays for a node without access control.
          "FederatedNode.countDays/1",
          "LocalNode.countDays/1",
          // The innermost node has no peers and no access control, as these defaults assume.
          "LocalNode.asksPeers/1",
          "LocalNode.confirmPeers/1",
          "LocalNode.unaffectedPeers/1",
          "LocalNode.checkAccess/1",
          "LocalNode.canonicalHere/1",
          "LocalNode.listDays/1",
          "LocalNode.listStations/1",
          "LocalNode.peerVersions/1",
          "LocalNode.reaching/1",
          "LocalNode.redirecting/0",
          "LocalNode.withoutEarlierValues/1",

          // The count of the local rows is not that of the whole result, which is unknown.
          "FederatedResult.count/0",
          // A CountedResult around it counts them.
          "FederatedResult.removedValues/0",
          // Not a decorator: it holds the opposite end of its connection.
          "TunnelServer$Tunnel.refuse/1",
          "TunnelServer$Tunnel.reset/0");

  private static JavaClasses classes;

  @BeforeAll
  static void read() {
    classes =
        new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("org.mesohub");
    assertThat(classes).as("classes read").hasSizeGreaterThan(100);
  }

  private static Layer layer(String line) {
    List<String> words = List.of(line.strip().split("[:\\s]+"));
    return new Layer(words.get(0), Set.copyOf(words.subList(1, words.size())));
  }

  @Test
  void purePackagesKnowNoFrameworkNoClockAndNoChance() {
    noClasses()
        .that()
        .resideInAnyPackage(PURE)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.vertx..",
            "io.netty..",
            "com.mongodb..",
            "org.bson..",
            "de.bwaldvogel..",
            "org.h2..",
            "io.grpc..",
            "org.apache.ratis..",
            "com.hazelcast..",
            "io.micrometer..")
        .orShould()
        .dependOnClassesThat()
        .haveNameMatching(
            "java\\.time\\.(Clock|InstantSource)|java\\.util\\.Random|java\\.util\\.UUID"
                + "|java\\.security\\.SecureRandom|java\\.util\\.concurrent\\.ThreadLocalRandom"
                + "|java\\.util\\.SplittableRandom")
        .orShould()
        .callMethod(System.class, "currentTimeMillis")
        .orShould()
        .callMethod(System.class, "nanoTime")
        .orShould()
        .callMethod(java.time.Instant.class, "now")
        .orShould()
        .callMethod(Math.class, "random")
        .check(classes);
  }

  @Test
  void onlyTheCatalogueAmongThePureKnowsGeneratedMessages() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "org.mesohub.observation..",
            "org.mesohub.format..",
            "org.mesohub.storage.segment..",
            "org.mesohub.storage.scan..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("com.google.protobuf..", "org.mesohub.proto..")
        .check(classes);
  }

  /** With the order of the modules, this leaves no cycle between the top-level folders. */
  @Test
  void theModulesOfAFolderFollowEachOther() {
    List<String> folders = LAYERS.stream().map(Layer::folder).toList();
    assertThat(folders).isSortedAccordingTo(Comparator.comparing(folders::indexOf));
    assertThat(LAYERS).extracting(Layer::name).doesNotHaveDuplicates();
  }

  @Test
  void layersUseOnlyWhatIsBelowThem() {
    Set<String> below = new TreeSet<>(Set.of(GENERATED));
    for (Layer layer : LAYERS) {
      assertThat(below).as("what %s may use is below it", layer.name()).containsAll(layer.uses);
      below.add(layer.name());
    }
    Map<String, Set<String>> allowed =
        LAYERS.stream().collect(Collectors.toMap(Layer::name, Layer::uses));
    List<String> wrong = new ArrayList<>();
    for (JavaClass from : classes) {
      String own = moduleOf(from);
      if (own.isEmpty() || own.equals(GENERATED)) {
        continue;
      }

      for (Dependency dependency : from.getDirectDependenciesFromSelf()) {
        String target = moduleOf(dependency.getTargetClass().getBaseComponentType());
        if (!target.isEmpty()
            && !target.equals(own)
            && !allowed.get(own).contains(target)
            && !(target.equals(NOTICES) && isAbove(own, NOTICES))) {
          wrong.add(dependency.getDescription());
        }
      }
    }
    assertThat(wrong).isEmpty();
  }

  private static boolean isAbove(String module, String other) {
    List<String> names = LAYERS.stream().map(Layer::name).toList();
    return names.indexOf(module) > names.indexOf(other);
  }

  @Test
  void storeAndLogAreUsedThroughTheirPorts() {
    List<String> wrong = new ArrayList<>();
    for (JavaClass from : classes) {
      String own = moduleOf(from);
      for (Dependency dependency : from.getDirectDependenciesFromSelf()) {
        JavaClass target = dependency.getTargetClass().getBaseComponentType();
        Set<String> ports = PORTS.get(moduleOf(target));
        if (ports != null
            && !ADMINISTRATIVE.contains(own)
            && !own.equals(moduleOf(target))
            && !ports.contains(outermost(target))) {
          wrong.add(dependency.getDescription());
        }
      }
    }
    assertThat(wrong).isEmpty();
  }

  @Test
  void modulesUseOnlyTheRootsOfOthers() {
    List<String> wrong = new ArrayList<>();
    for (JavaClass from : classes) {
      for (Dependency dependency : from.getDirectDependenciesFromSelf()) {
        JavaClass target = dependency.getTargetClass().getBaseComponentType();
        if (!moduleOf(from).equals(moduleOf(target)) && isInternal(target)) {
          wrong.add(dependency.getDescription());
        }
      }
      from.getAccessesFromSelf().stream()
          .filter(access -> !moduleOf(from).equals(moduleOf(access.getTargetOwner())))
          .filter(
              access -> access.getTarget().resolveMember().filter(m -> isModuleOnly(m)).isPresent())
          .forEach(access -> wrong.add(access.getDescription()));
    }
    assertThat(wrong).isEmpty();
  }

  /** Covers every NodeApi, and every class that implements an api interface and holds one too. */
  @Test
  void decoratorsOverrideEveryDefaultMethod() throws NoSuchMethodException {
    Set<String> inherited = new TreeSet<>();
    for (JavaClass type : classes) {
      for (JavaClass port : type.getAllRawInterfaces()) {
        if (moduleOf(port).equals("api")
            && (port.isEquivalentTo(NodeApi.class) || holds(type, port))) {
          for (Method method : port.reflect().getMethods()) {
            if (method.isDefault()
                && type.reflect()
                    .getMethod(method.getName(), method.getParameterTypes())
                    .isDefault()) {
              String name = type.getName().substring(type.getPackageName().length() + 1);
              inherited.add(name + "." + method.getName() + "/" + method.getParameterCount());
            }
          }
        }
      }
    }
    assertThat(inherited)
        .as("inherited default methods: override them, or list them in INHERITED")
        .containsExactlyInAnyOrderElementsOf(INHERITED);
  }

  /** By reflection, which also sees the variables that an anonymous class captures. */
  private static boolean holds(JavaClass type, JavaClass port) {
    return Stream.of(type.reflect().getDeclaredFields())
        .anyMatch(field -> field.getType() == port.reflect());
  }

  /** Above the context, no read can miss the snapshot or overlook a failed peer. */
  @Test
  void readsGoThroughAContext() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "org.mesohub.query.question..",
            "org.mesohub.query.alerts..",
            "org.mesohub.query.monitor..",
            "org.mesohub.http..")
        .should()
        .accessTargetWhere(
            JavaAccess.Predicates.targetOwner(JavaClass.Predicates.equivalentTo(NodeApi.class)))
        .check(classes);
  }

  @Test
  void subPackagesHaveNoCycles() {
    slices()
        .matching("org.mesohub.(**)")
        .should()
        .beFreeOfCycles()
        .check(
            classes.that(
                DescribedPredicate.describe(
                    "are in sub-packages", ArchitectureTest::isInSubPackage)));
  }

  /** A module's root and its sub-packages use each other, but never in a cycle of classes. */
  @Test
  void noCycleOfClassesJoinsTwoPackages() {
    Map<JavaClass, Set<JavaClass>> reachable = new HashMap<>();
    classes.stream()
        .filter(type -> !Set.of("", GENERATED).contains(moduleOf(type)))
        .forEach(type -> reachable.put(type, reachableInModule(type)));
    List<String> wrong = new ArrayList<>();
    reachable.forEach((from, targets) ->
        targets.stream()
            .filter(to -> !to.getPackageName().equals(from.getPackageName()))
            .filter(to -> reachable.getOrDefault(to, Set.of()).contains(from))
            .forEach(to -> wrong.add(from.getName() + " <-> " + to.getName())));
    assertThat(reachable).isNotEmpty();
    assertThat(wrong).isEmpty();
  }

  private static Set<JavaClass> reachableInModule(JavaClass start) {
    Set<JavaClass> seen = new HashSet<>();
    var open = new ArrayDeque<>(List.of(start));
    while (!open.isEmpty()) {
      for (Dependency dependency : open.remove().getDirectDependenciesFromSelf()) {
        JavaClass target = dependency.getTargetClass().getBaseComponentType();
        if (moduleOf(target).equals(moduleOf(start)) && seen.add(target)) {
          open.add(target);
        }
      }
    }
    return seen;
  }

  @Test
  void theArchitectureDocumentNamesEveryModule() throws IOException {
    List<String> lines = Files.readAllLines(Path.of("docs/development/architecture.md"));
    for (Layer layer : LAYERS) {
      assertThat(lines)
          .withFailMessage("docs/development/architecture.md lacks %s", layer.path())
          .anyMatch(line -> line.startsWith("| `" + layer.folder() + "` |"))
          .anyMatch(line -> line.startsWith("| `" + layer.path() + "` |"));
    }
  }

  private static boolean isInSubPackage(JavaClass type) {
    return layerOf(type)
        .filter(layer -> !type.getPackageName().equals(ROOT + layer.path()))
        .isPresent();
  }

  private static boolean isModuleOnly(HasAnnotations<?> element) {
    return element.isAnnotatedWith(Internal.class);
  }

  private static boolean isInternal(JavaClass type) {
    return isModuleOnly(type)
        || (isInSubPackage(type)
            && !EXPORTED.contains(type.getPackageName().substring(ROOT.length())));
  }

  @Test
  void onlyTheBusKnowsHazelcast() {
    noClasses()
        .that()
        .resideOutsideOfPackage("org.mesohub.cluster.bus..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("com.hazelcast..", "io.vertx.spi.cluster.hazelcast..")
        .check(classes);
  }

  /** Empty for the classes of others and of the root package. Fails for one outside the map. */
  private static String moduleOf(JavaClass type) {
    String name = type.getPackageName();
    if (!name.startsWith(ROOT) || type.getSimpleName().equals("package-info")) {
      return "";
    }
    return name.startsWith(ROOT + GENERATED)
        ? GENERATED
        : layerOf(type)
            .orElseThrow(() -> new AssertionError(name + " is in no module of the map"))
            .name();
  }

  private static Optional<Layer> layerOf(JavaClass type) {
    return BY_PACKAGE.computeIfAbsent(
        type.getPackageName(),
        name ->
            LAYERS.stream()
                .filter(layer -> (name + ".").startsWith(ROOT + layer.path() + "."))
                .max(Comparator.comparingInt(layer -> layer.path().length())));
  }

  private static String outermost(JavaClass type) {
    String name = type.getName().substring(type.getPackageName().length() + 1);
    int nested = name.indexOf('$');
    return nested < 0 ? name : name.substring(0, nested);
  }
}
