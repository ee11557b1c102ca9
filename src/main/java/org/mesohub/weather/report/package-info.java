/**
 * The climate report of a station. {@link ReportRequest} names the one read that it needs, and
 * {@link Report#of} computes it from the result.
 */
@NullMarked
package org.mesohub.weather.report;

import org.jspecify.annotations.NullMarked;
