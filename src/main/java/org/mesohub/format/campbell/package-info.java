/** Interprets the headers of Campbell Scientific logger tables. See {@link LoggerColumns}. */
@NullMarked
package org.mesohub.format.campbell;

import org.jspecify.annotations.NullMarked;
