package org.mesohub.observation.station;

import org.mesohub.observation.station.Description.Field;

/**
 * A type that embeds a {@link Description}. Its accessors return an empty text for an unknown
 * field. Public records inherit them as their API, so none may be removed.
 */
public interface Described {
  Description description();

  default String name() {
    return description().get(Field.NAME);
  }

  /** State or province. */
  default String state() {
    return description().get(Field.STATE);
  }

  /** Country code. */
  default String country() {
    return description().get(Field.COUNTRY);
  }

  default String networkName() {
    return description().get(Field.NETWORK_NAME);
  }

  /** As the station list spells it: {@code ACTIVE}, {@code INACTIVE}. */
  default String status() {
    return description().get(Field.STATUS);
  }

  /** Zone of the station's clocks: {@code America/Denver}. */
  default String timeZone() {
    return description().get(Field.TIME_ZONE);
  }
}
