/** The station directory: summaries of the stations in chunks, their sums and their storage. */
@NullMarked
package org.mesohub.storage.scan.directory;

import org.jspecify.annotations.NullMarked;
