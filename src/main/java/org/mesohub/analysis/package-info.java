/** Reads that compute from the rows of an ordinary read: derived variables and statistics. */
@NullMarked
package org.mesohub.analysis;

import org.jspecify.annotations.NullMarked;
