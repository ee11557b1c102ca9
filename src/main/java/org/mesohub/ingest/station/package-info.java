/** Commits, lists and withdraws the records and rules of stations. */
@NullMarked
package org.mesohub.ingest.station;

import org.jspecify.annotations.NullMarked;
