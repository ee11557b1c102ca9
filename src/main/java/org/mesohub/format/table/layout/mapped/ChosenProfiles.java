package org.mesohub.format.table.layout.mapped;

import java.util.List;
import java.util.Optional;
import org.mesohub.format.SensorRecords.TableKey;
import org.mesohub.format.profile.Profile;
import org.mesohub.format.table.TableContext;
import org.mesohub.format.table.TableSample;
import org.mesohub.format.table.TableSection;
import org.mesohub.format.table.mapping.ColumnMapping;

/** Remembers which profile a station's sender has chosen for a file that does not show it. */
public final class ChosenProfiles {
  /** Subject of the setting that names the chosen profile. */
  private static final String FORMAT = "#format";

  private ChosenProfiles() {}

  /**
   * Opens a table by a profile. One that recognizes no files itself was chosen, and is recorded.
   */
  public static TableSection open(Profile profile, TableSample sample, ColumnMapping given) {
    if (profile.mapping().source().matches().isEmpty()) {
      sample.context().shown.put(FORMAT, profile.name());
    }
    return MappedPlanner.open(profile.name(), profile.mapping(), sample, given);
  }

  /** The profile that has read the stored values of the put's station, unless several have. */
  public static Optional<Profile> recalled(List<Profile> offered, TableSample sample) {
    List<Profile> used = offered.stream().filter(one -> isRecorded(one, sample)).toList();
    if (used.size() != 1) {
      return Optional.empty();
    }
    sample
        .context()
        .note("read with --format %s, as earlier files".formatted(used.getFirst().name()));
    return Optional.of(used.getFirst());
  }

  private static boolean isRecorded(Profile profile, TableSample sample) {
    TableContext context = sample.context();
    var key =
        new TableKey(
            context.options().defaultNetwork(),
            List.of(context.settings().station()),
            new MappedHeader(profile.mapping(), true).table(sample).signature(),
            profile.name());
    return context.options().answers().records().table(key).settings().containsKey(FORMAT);
  }
}
