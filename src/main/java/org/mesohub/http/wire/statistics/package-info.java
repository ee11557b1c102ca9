/** Parses statistics URLs ({@link StatisticsParams}) and turns the results into tables. */
@NullMarked
package org.mesohub.http.wire.statistics;

import org.jspecify.annotations.NullMarked;
