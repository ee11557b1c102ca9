package org.mesohub.weather.overview;

import java.util.List;
import java.util.Set;

/**
 * How the stations of all clusters are reporting.
 *
 * @param down the clusters that do not respond, whose known stations are {@link Health#unreadable}
 */
public record FederationHealth(List<Health> stations, Set<String> down) {}
