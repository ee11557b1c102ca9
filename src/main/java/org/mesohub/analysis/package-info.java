/** Reads that compute from another read: {@link DerivedReads} and {@link StatisticsPlan}. */
@NullMarked
package org.mesohub.analysis;

import org.jspecify.annotations.NullMarked;
