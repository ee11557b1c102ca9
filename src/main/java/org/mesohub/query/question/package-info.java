/** Reads that compute from another read: {@link DerivedReads} and {@link StatisticsPlan}. */
@NullMarked
package org.mesohub.query.question;

import org.jspecify.annotations.NullMarked;
