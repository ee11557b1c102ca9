/** Commits, lists and withdraws the records and rules of stations. */
@NullMarked
package org.mesohub.input.ingest.station;

import org.jspecify.annotations.NullMarked;
