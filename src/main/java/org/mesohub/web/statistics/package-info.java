/** Parses statistics URLs ({@link StatisticsParams}) and turns the results into tables. */
@NullMarked
package org.mesohub.web.statistics;

import org.jspecify.annotations.NullMarked;
