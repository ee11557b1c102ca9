package org.mesohub;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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

  private record Layer(String name, Set<String> uses) {}

  /** From the bottom up: each module with those that it may use, all of which come before it. */
  private static final String MODULES =
      """
      hash:;
      heap:;
      concurrent:;
      disk:;
      observation:;
      notice: observation;
      station: observation;
      quality: observation station;
      format: heap observation station quality;
      segment: heap hash observation;
      placement: segment;
      catalog: proto observation station quality segment placement;
      query: heap hash observation station quality segment catalog;
      statistics: observation station query;
      overview: observation station quality query statistics;
      report: observation station quality query statistics;
      web: hash observation station quality format segment query statistics overview report;
      export: hash observation format station catalog;
      routing: hash observation station;
      tls:;
      bus: concurrent placement tls;
      store: disk concurrent segment placement;
      replication: proto concurrent segment placement catalog routing tls store;
      cluster: heap disk concurrent proto placement catalog;
      api: heap proto observation station format segment placement catalog query statistics overview routing store;
      settings: concurrent hash proto observation station format catalog routing tls cluster api;
      admission: heap api;
      access: hash quality observation station segment catalog query overview routing store api;
      read: store concurrent observation station catalog query overview routing api access;
      analysis: proto read routing heap concurrent admission overview hash observation station quality format query statistics api report access;
      monitor: read heap segment routing concurrent observation station quality catalog query statistics overview api analysis;
      config: heap proto hash disk catalog cluster observation station format query statistics placement tls api;
      retrieval: disk concurrent heap observation station quality segment catalog query statistics store cluster api admission;
      cache: heap concurrent hash observation query routing api;
      ingest: heap settings proto hash concurrent observation station quality format segment catalog query store cluster api
          admission retrieval;
      objects: heap proto concurrent observation segment catalog query store cluster api admission
          retrieval ingest;
      upkeep: heap proto concurrent observation segment catalog query store cluster api access retrieval
          ingest;
      deletion: proto ingest concurrent observation station segment catalog query store cluster api access retrieval
          upkeep;
      backup: hash proto settings concurrent segment catalog query routing store cluster api retrieval
          ingest upkeep disk config;
      feed: disk proto segment config;
      alerts: feed read settings proto routing hash concurrent observation station catalog query statistics overview cluster api analysis config;
      mqtt: heap hash concurrent observation format store api config;
      http: proto read heap concurrent hash observation station format catalog query statistics overview web routing store api access admission analysis monitor cache report;
      grpc: read heap retrieval settings concurrent proto hash observation station quality format segment placement catalog query statistics overview routing tls store api access admission analysis monitor cache http report web;
      senders: settings hash observation format api admission access config grpc;
      forward: disk config feed settings heap proto concurrent observation station quality format segment catalog query statistics routing tls store api
          access grpc analysis report hash;
      recovery: settings disk concurrent proto observation segment placement catalog query tls store cluster config
          retrieval upkeep grpc;
      host: disk concurrent placement tls store cluster config ingest recovery;
      service: quality concurrent access placement heap hash recovery settings proto observation station segment catalog query routing tls store replication cluster
          api config retrieval ingest objects upkeep deletion grpc forward host;
      coordination: concurrent tls proto segment placement catalog query store replication cluster api
          retrieval ingest upkeep grpc recovery host;
      migration: proto observation station segment catalog query cluster api settings retrieval ingest grpc service;
      node: migration heap disk settings station concurrent proto observation format segment placement catalog query overview monitor alerts mqtt senders routing tls bus store
          replication cluster api access admission config retrieval cache ingest objects upkeep deletion
          backup http grpc forward recovery host service coordination analysis;
      cli: disk forward http settings concurrent proto hash observation station quality format segment placement catalog query statistics overview web export tls api config grpc recovery
          node report analysis backup feed;
      """;

  private static final List<Layer> LAYERS =
      Stream.of(MODULES.strip().split(";")).map(ArchitectureTest::layer).toList();

  /** Public sub-packages, which other modules may use. */
  private static final Set<String> EXPORTED =
      Set.of(
          "backup.folder",
          "feed.fetch",
          "feed.follow",
          "format.profile",
          "format.table.mapping",
          "http.spool",
          "node.oom",
          "quality.check",
          "query.aggregate",
          "query.derived",
          "query.grid",
          "statistics.index",
          "statistics.precipitation",
          "statistics.time",
          "web.statistics",
          "recovery.offline",
          "upkeep.damage",
          "web.edr",
          "web.erddap",
          "web.mesonet",
          "web.overview",
          "web.pages",
          "web.pattern",
          "web.report",
          "web.table");

  /**
   * Modules that start, repair or administer the store and the log, and so need more than their
   * ports.
   */
  private static final Set<String> ADMINISTRATIVE =
      Set.of("node", "recovery", "host", "coordination");

  private static final String[] PURE = {
    "org.mesohub.hash..",
    "org.mesohub.heap..",
    "org.mesohub.observation..",
    "org.mesohub.notice..",
    "org.mesohub.station..",
    "org.mesohub.quality..",
    "org.mesohub.format..",
    "org.mesohub.segment..",
    "org.mesohub.catalog..",
    "org.mesohub.placement..",
    "org.mesohub.routing..",
    "org.mesohub.query..",
    "org.mesohub.overview..",
    "org.mesohub.report..",
    "org.mesohub.export..",
    "org.mesohub.web.."
  };

  /** What other modules may see of the two adapters below them: ports and their failures. */
  private static final Map<String, Set<String>> PORTS =
      Map.of(
          "store", Set.of("ChunkStore", "RejectStore", "StoreException"),
          "cluster", Set.of("CatalogueLog", "RosterFile", "ReplicatedLog", "LogException"));

  /**
   * The default methods of {@code api} interfaces that may be inherited, as class.method/arity.
   * Each needs a reason: a decorator that inherits one bypasses the object that it wraps.
   */
  private static final Set<String> INHERITED =
      Set.of(
          // A shorthand for latest(Query), which is abstract.
          "FederatedNode.latest/3",
          "LocalNode.latest/3",
          "ScopedNode.latest/3",
          "DisclosedNode.latest/3",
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
          "LocalNode.split/1",
          "LocalNode.withoutEarlierValues/1",

          // The count of the local rows is not that of the whole result, which is unknown.
          "FederatedResult.count/0",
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
            "org.mesohub.station..",
            "org.mesohub.format..",
            "org.mesohub.segment..",
            "org.mesohub.query..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("com.google.protobuf..", "org.mesohub.proto..")
        .check(classes);
  }

  @Test
  void layersUseOnlyWhatIsBelowThem() {
    Set<String> below = new TreeSet<>(Set.of(GENERATED));
    for (Layer layer : LAYERS) {
      assertThat(below).as("what %s may use is below it", layer.name).containsAll(layer.uses);
      below.add(layer.name);
    }
    Map<String, Set<String>> allowed =
        LAYERS.stream().collect(Collectors.toMap(Layer::name, Layer::uses));
    List<String> wrong = new ArrayList<>();
    for (JavaClass from : classes) {
      String own = packageOf(from);
      if (own.isEmpty() || own.equals(GENERATED)) {
        continue;
      }
      assertThat(allowed).as("package of %s is in the map", from.getName()).containsKey(own);
      for (Dependency dependency : from.getDirectDependenciesFromSelf()) {
        String target = packageOf(dependency.getTargetClass().getBaseComponentType());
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
      String own = packageOf(from);
      for (Dependency dependency : from.getDirectDependenciesFromSelf()) {
        JavaClass target = dependency.getTargetClass().getBaseComponentType();
        Set<String> ports = PORTS.get(packageOf(target));
        if (ports != null
            && !ADMINISTRATIVE.contains(own)
            && !own.equals(packageOf(target))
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
        if (!packageOf(from).equals(packageOf(target)) && isInternal(target)) {
          wrong.add(dependency.getDescription());
        }
      }
      from.getAccessesFromSelf().stream()
          .filter(access -> !packageOf(from).equals(packageOf(access.getTargetOwner())))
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
        if (packageOf(port).equals("api")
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
            "org.mesohub.analysis..",
            "org.mesohub.alerts..",
            "org.mesohub.monitor..",
            "org.mesohub.http..")
        .should()
        .accessTargetWhere(
            JavaAccess.Predicates.targetOwner(JavaClass.Predicates.equivalentTo(NodeApi.class)))
        .check(classes);
  }

  @Test
  void subPackagesHaveNoCycles() {
    slices().matching("org.mesohub.(*).(**)").should().beFreeOfCycles().check(classes);
  }

  /** A root and its sub-packages use each other, which could hide a cycle between two of these. */
  @Test
  void noCycleOfClassesJoinsTwoSubPackages() {
    Map<JavaClass, Set<JavaClass>> reachable = new HashMap<>();
    classes.stream()
        .filter(ArchitectureTest::isInSubPackage)
        .forEach(type -> reachable.put(type, reachableInModule(type)));
    List<String> wrong = new ArrayList<>();
    reachable.forEach(
        (from, targets) ->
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
        if (packageOf(target).equals(packageOf(start)) && seen.add(target)) {
          open.add(target);
        }
      }
    }
    return seen;
  }

  @Test
  void theArchitectureDocumentNamesEveryPackage() throws IOException {
    List<String> lines = Files.readAllLines(Path.of("docs/development/architecture.md"));
    classes.stream()
        .filter(type -> !Set.of("", GENERATED).contains(packageOf(type)))
        .map(type -> type.getPackageName().substring(ROOT.length()))
        .distinct()
        .forEach(
            name -> {
              String[] parts = name.split("\\.");
              assertThat(lines)
                  .withFailMessage("docs/development/architecture.md lacks %s", name)
                  .anyMatch(
                      line ->
                          line.startsWith("| `" + parts[0] + "`")
                              && line.contains("`" + parts[parts.length - 1] + "`"));
            });
  }

  private static boolean isInSubPackage(JavaClass type) {
    String module = packageOf(type);
    return !module.isEmpty()
        && !module.equals(GENERATED)
        && !type.getPackageName().equals(ROOT + module);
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
        .resideOutsideOfPackage("org.mesohub.bus..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("com.hazelcast..", "io.vertx.spi.cluster.hazelcast..")
        .check(classes);
  }

  /** First package below the root; empty for classes of others and for the root itself. */
  private static String packageOf(JavaClass type) {
    String name = type.getPackageName() + ".";
    if (!name.startsWith(ROOT)) {
      return "";
    }
    String rest = name.substring(ROOT.length());
    return rest.isEmpty() ? "" : rest.substring(0, rest.indexOf('.'));
  }

  private static String outermost(JavaClass type) {
    String name = type.getName().substring(type.getPackageName().length() + 1);
    int nested = name.indexOf('$');
    return nested < 0 ? name : name.substring(0, nested);
  }
}
