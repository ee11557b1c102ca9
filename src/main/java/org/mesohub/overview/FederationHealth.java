package org.mesohub.overview;

import java.util.List;
import java.util.Set;
import org.mesohub.Internal;

/**
 * How the stations of all clusters are reporting.
 *
 * @param down the clusters that do not respond, whose known stations are {@link Health#unreadable}
 */
@Internal(shared = true)
public record FederationHealth(List<Health> stations, Set<String> down) {}
