/** Interprets the headers of Campbell Scientific logger tables. See {@link LoggerColumns}. */
@NullMarked
package org.mesohub.format.source.campbell;

import org.jspecify.annotations.NullMarked;
