/** ERDDAP's tabledap: parses a {@link TableRequest} and renders a {@link TableAnswer}. */
@NullMarked
package org.mesohub.http.wire.erddap;

import org.jspecify.annotations.NullMarked;
