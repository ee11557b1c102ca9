package org.mesohub.input.ingest;

import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Edit;

/** The renames of one state that joined two stations, but were stored without a join. Blocks. */
public interface EarlierRenames {
  /**
   * Returns a warning, with the command that amends it, for each that is in force among the
   * stations.
   */
  Map<Edit, String> warnings(Predicate<StationKey> stations);

  /**
   * The stored rename that a requested join repeats, with its join; null for none, or if its new id
   * had no rows here.
   */
  @Nullable Edit amended(Edit requested);
}
