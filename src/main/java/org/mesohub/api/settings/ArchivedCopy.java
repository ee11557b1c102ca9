package org.mesohub.api.settings;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.mesohub.api.routing.Sharing;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.catalog.Registers;

/**
 * The copy of a partner's network from before that partner was restored or replaced, such as {@code
 * soil.old25@lab}. It is read only by name.
 *
 * @param network the owner's name for the network; empty if it was too long to keep
 * @param commit this cluster's last commit before the copy was archived
 */
public record ArchivedCopy(String network, long commit, String owner) {
  private static final String INFIX = ".old";
  private static final Pattern NAME =
      Pattern.compile("(.*)" + Pattern.quote(INFIX) + "(0|[1-9][0-9]{0,17})@([^@]+)");

  /** The archived form of a copy, given its qualified name. */
  public static ArchivedCopy of(String copy, long commit) {
    var archived = new ArchivedCopy(QualifiedName.bare(copy), commit, QualifiedName.owner(copy));
    return StationKey.isTooLong(archived.name())
        ? new ArchivedCopy("", commit, archived.owner)
        : archived;
  }

  /** The archived copies of a cluster, oldest first. */
  public static List<ArchivedCopy> in(Registers registers) {
    var all = new ArrayList<ArchivedCopy>();
    registers
        .startingWith(Sharing.GIVEN)
        .forEach((register, networks) ->
            networks
                .bytes()
                .toStringUtf8()
                .lines()
                .flatMap(name -> parse(name).stream())
                .filter(copy -> register.equals(Sharing.GIVEN + copy.owner))
                .forEach(all::add));
    if (!all.isEmpty()) { // a partner may have given one of its networks such a name
      Partner.KIND
          .in(registers)
          .values()
          .forEach(partner -> all.removeIf(copy -> partner.getCopiesList().contains(copy.name())));
    }
    all.sort(Comparator.comparingLong(ArchivedCopy::commit));
    return all;
  }

  /** The names of those of {@link #in} that a read leaves out, given the networks that it names. */
  public static Set<String> hidden(Registers registers, Collection<String> named) {
    return in(registers).stream()
        .map(ArchivedCopy::name)
        .filter(name -> !named.contains(name))
        .collect(Collectors.toSet());
  }

  /** Empty unless a qualified name has the form of an archived copy. */
  public static Optional<ArchivedCopy> parse(String name) {
    Matcher parts = NAME.matcher(name);
    return parts.matches()
        ? Optional.of(
            new ArchivedCopy(parts.group(1), Long.parseLong(parts.group(2)), parts.group(3)))
        : Optional.empty();
  }

  /** Its name without the owner, such as {@code soil.old25}. */
  public String bareName() {
    return network + INFIX + commit;
  }

  /** Its name in this cluster. */
  public String name() {
    return QualifiedName.of(bareName(), owner);
  }
}
