package org.mesohub.node.released;

import java.util.List;
import java.util.regex.Pattern;

/** The options by which the changelog says that a program keeps the results of release 0.5.0. */
final class UpgradeSteps {

  /** Requests that match get {@code option} appended, unless they match {@code unless}. */
  private record Step(String requests, String unless, String option) {
    boolean appliesTo(String request) {
      return Pattern.compile(requests).matcher(request).lookingAt()
          && !Pattern.compile(unless).matcher(request).find();
    }
  }

  private static final List<Step> STEPS =
      List.of(
          new Step("/edr/.*/(area|position|radius|locations/.*)\\?", "[?&]qc=", "&qc=keep"),
          new Step("/erddap/tabledap/observations.*&time=2024", "&\\.qc=", "&.qc=keep"),
          new Step("/(stats|plot)", "[?&]zone=", "&zone=UTC"),
          new Step(
              "/v2/stations/(climatology|latest|nearesttime)",
              "[?&](qc_checks|raw)=",
              "&qc_checks=sl_range_check"),
          new Step("mesohub get", "--(qc|raw|history|headings)", " --qc keep"),
          new Step("mesohub stats", "--zone", " --zone UTC"));

  private UpgradeSteps() {}

  static Request applyTo(Request request) {
    var text = new StringBuilder(request.text());
    STEPS.stream()
        .filter(step -> step.appliesTo(request.text()))
        .forEach(step -> text.append(step.option()));
    return new Request(text.toString());
  }
}
