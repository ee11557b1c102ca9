/** Sorts and aggregates result rows as tables, and writes them. See {@link TableWriter}. */
@NullMarked
package org.mesohub.http.wire.table;

import org.jspecify.annotations.NullMarked;
