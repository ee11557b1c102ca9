package org.mesohub.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The unchecked ways to read and respond, each with the only classes that may use it. */
@Tag("long")
class RouteRulesTest {
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .importPackages("org.mesohub.http");

  /**
   * @param members a pattern of {@code Type.member}
   */
  private record Rule(String instead, String members, Set<String> users) {
    Rule(String instead, String members, String users) {
      this(instead, members, Set.of(users.split(" ")));
    }
  }

  static final List<Rule> RULES =
      List.of(
          new Rule(
              "declare an endpoint in a descriptor",
              "Router\\..*",
              "HttpInterface HttpRoutes HttpVerticle"),
          new Rule(
              "use the exchange that a handler receives",
              "Exchange\\.(<init>|admit)",
              "Exchange HttpInterface"),
          new Rule(
              "use the context of the exchange",
              "Web\\.node|ReadContext\\.of",
              "Web Exchange MetadataCaches"),
          new Rule(
              "let the context record the outcomes of peers",
              "ReadContext\\.(aside|bestEffort|tentative)|Exchange\\.recordListed",
              "StationCache"),
          new Rule(
              "use completeStations, or check for lost chunks and add the class here",
              "MetadataCaches\\.stations",
              "MetadataCaches EdrRoutes ErddapRoutes MesonetRoutes EventRoutes PageRoutes PlotRoute TableCall"),
          new Rule(
              "use Responder.serve or reply, which set an ETag",
              "Exchange\\.sendAsset|Responder\\.replyConstant",
              "HttpRoutes StaticAssets ErddapRoutes"),
          new Rule(
              "respond through the exchange",
              "(RoutingContext|HttpServerRequest)\\.(response|end|json)|Responses\\.end|BodyPump\\.<init>",
              "Exchange Responder Refusals EntityTags BodyPump SpooledBody Responses HttpInterface HttpRoutes HttpVerticle StaticAssets MesonetErrors"));

  @ParameterizedTest
  @FieldSource("RULES")
  void onlyTheListedClassesTakeAnUncheckedWay(Rule rule) {
    Pattern members = Pattern.compile(rule.members);
    List<JavaAccess<?>> uses =
        CLASSES.stream()
            .flatMap(type -> type.getAccessesFromSelf().stream())
            .filter(use ->
                members
                    .matcher(use.getTargetOwner().getSimpleName() + "." + use.getName())
                    .matches())
            .toList();
    assertThat(uses).as("the rule names members that exist").isNotEmpty();
    assertThat(uses)
        .filteredOn(use -> !rule.users.contains(outermost(use.getOriginOwner())))
        .extracting(JavaAccess::getDescription)
        .as(rule.instead)
        .isEmpty();
  }

  private static String outermost(JavaClass type) {
    return type.getEnclosingClass().map(RouteRulesTest::outermost).orElse(type.getSimpleName());
  }
}
