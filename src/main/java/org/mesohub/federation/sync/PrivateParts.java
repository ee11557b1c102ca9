package org.mesohub.federation.sync;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.routing.Grant;
import org.mesohub.api.settings.StoredDisclosures;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Disclosure;
import org.mesohub.observation.station.Edit;
import org.mesohub.proto.internal.v1.SentCopy;
import org.mesohub.proto.v1.NetworkDisclosure;

/** Finds and names the private parts that a copy at a partner holds or lacks. */
final class PrivateParts {
  /** Most variables, and most attributes, that are recorded for one copy. */
  private static final int RECORDED_MAX = 100;

  private static final int NAMED_MAX = 8;

  private PrivateParts() {}

  /** Adds to the record of a copy what it has got of a network, and would not get now. */
  static void add(SentCopy.Builder copy, Disclosure now, List<String> variables, List<Edit> edits) {
    List<Disclosure> before =
        copy.getWhole()
            ? List.of(Disclosure.WHOLE)
            : copy.getTermsList().stream().map(StoredDisclosures::read).toList();
    addVariables(
        copy,
        variables.stream()
            .filter(name -> !now.shows(name) && before.stream().anyMatch(one -> one.shows(name)))
            .toList());

    var attributes = new ArrayList<String>();
    for (Edit edit : edits) {
      if (edit.change() instanceof Change.Describe fields) {
        attributes.addAll(fields.attributes().keySet());
      }
      if (copy.getWhole()
          && !texts(edit).equals(now.edit(edit).map(PrivateParts::texts).orElse(""))) {
        copy.setTexts(true);
      }
    }
    attributes.removeIf(name ->
        now.showsAttribute(name) || before.stream().noneMatch(one -> one.showsAttribute(name)));
    List<String> all = union(copy.getAttributesList(), attributes);
    copy.clearAttributes().addAllAttributes(all);
  }

  private static String texts(Edit edit) {
    return edit.reason() + (edit.change() instanceof Change.Note note ? note.text() : "");
  }

  static void addVariables(SentCopy.Builder copy, List<String> variables) {
    List<String> all = union(copy.getVariablesList(), variables);
    copy.clearVariables().addAllVariables(all);
  }

  private static List<String> union(List<String> recorded, List<String> added) {
    return Stream.concat(added.stream(), recorded.stream())
        .distinct()
        .limit(RECORDED_MAX)
        .sorted()
        .toList();
  }

  /** The warning about a copy; empty if all that it holds is shown again. */
  static Optional<String> warning(
      SentCopy copy, Disclosure now, String partner, String network, Set<Grant> grants) {
    var held = new ArrayList<String>();
    copy.getVariablesList().stream().filter(name -> !now.shows(name)).forEach(held::add);
    int variables = held.size();
    copy.getAttributesList().stream()
        .filter(name -> !now.showsAttribute(name))
        .forEach(name -> held.add("attribute:" + name));
    if (copy.getTexts()) {
      held.add(0, "notes or reasons");
    }
    if (held.isEmpty()) {
      return Optional.empty();
    }

    var wanted = EnumSet.of(Grant.PRIVATE);
    wanted.addAll(grants);
    wanted.remove(Grant.JOINT);
    // A deletion leaves the records of stations, and in a joint network it takes the partner's
    // rows.
    boolean isDeletable = held.size() == variables && !grants.contains(Grant.JOINT);
    return Optional.of(
        "the copy of %1$s at %2$s holds private parts (%3$s), which its users can read if it runs 0.5.0: %4$saccept that with mesohub peer share %2$s %1$s --allow %5$s"
            .formatted(
                network,
                partner,
                list(held),
                isDeletable ? "ask its administrator to delete the copy, or " : "",
                wanted.stream()
                    .map(Grant::name)
                    .collect(Collectors.joining(","))
                    .toLowerCase(Locale.ROOT)));
  }

  /**
   * What a reclaimed copy without the private parts lacked.
   *
   * @param had null if the partner has not said
   */
  static String lacked(String network, @Nullable NetworkDisclosure had) {
    if (had == null) {
      return "the copy of %s may have lacked private parts, such as indoor sensors and notes: its holder is too old to tell"
          .formatted(network);
    }
    var lacked = new ArrayList<>(had.getWithheldList());
    lacked.add(had.getIndoor() ? "private sensors" : "indoor and private sensors");
    lacked.add("columns of unknown meaning");
    lacked.add("free attributes");
    var shown = new ArrayList<>(had.getShownList());
    had.getAttributesList().forEach(name -> shown.add("attribute:" + name));
    return "the copy of %s lacked any %s, and private notes and reasons%s; with --allow copy,private a copy has them"
        .formatted(
            network, String.join(", ", lacked), shown.isEmpty() ? "" : ", except " + list(shown));
  }

  private static String list(Collection<String> names) {
    List<String> distinct = names.stream().distinct().toList();
    return distinct.stream().limit(NAMED_MAX).collect(Collectors.joining(", "))
        + (distinct.size() > NAMED_MAX ? " and more" : "");
  }
}
