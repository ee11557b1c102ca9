package org.mesohub.cli.read;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.mesohub.proto.v1.LicensedNetworks;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.proto.v1.Source;

/** Formats the licences of a result's rows as human-readable text. */
public final class LicenceNotes {
  /** Networks named in a line. */
  private static final int NAMED_MAX = 10;

  private LicenceNotes() {}

  /** One line when all rows have the same licence, else one for each; none when none is named. */
  public static List<String> lines(QueryEnd end) {
    Set<String> texts = new LinkedHashSet<>();
    end.getLicencesList().forEach(licensed -> texts.add(licensed.getLicence()));
    if (texts.isEmpty()) { // the rows could not be assigned to networks
      end.getSourcesList().stream().map(Source::getLicence).forEach(texts::add);
    }
    if (texts.size() > 1 && end.getLicencesCount() > 0) {
      return end.getLicencesList().stream().map(LicenceNotes::line).toList();
    }
    return texts.stream().filter(text -> !text.isEmpty()).map(text -> "licence: " + text).toList();
  }

  private static String line(LicensedNetworks licensed) {
    List<String> networks = licensed.getNetworksList();
    int more = networks.size() - NAMED_MAX;
    return (licensed.getLicence().isEmpty()
            ? "no licence named: "
            : "licence " + licensed.getLicence() + ": ")
        + (networks.size() == 1 ? "network " : "networks ")
        + String.join(", ", more > 0 ? networks.subList(0, NAMED_MAX) : networks)
        + (more > 0 ? " and " + more + " more" : "")
        + (licensed.getCluster().isEmpty() ? "" : " of " + licensed.getCluster());
  }
}
