package org.mesohub.format;

import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;

/**
 * A field that a station sends only when it changes, so that each value holds until the next one.
 */
public record HeldField(StationKey station, String name, Column column) {}
