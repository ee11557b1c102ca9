/** The station directory: summaries of the stations in chunks, their sums and their storage. */
@NullMarked
package org.mesohub.query.directory;

import org.jspecify.annotations.NullMarked;
