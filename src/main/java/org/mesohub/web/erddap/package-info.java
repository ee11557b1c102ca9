/** ERDDAP's tabledap: parses a {@link TableRequest} and renders a {@link TableAnswer}. */
@NullMarked
package org.mesohub.web.erddap;

import org.jspecify.annotations.NullMarked;
