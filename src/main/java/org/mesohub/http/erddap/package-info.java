/** The routes of ERDDAP's tabledap; {@code http.wire.erddap} parses and renders for them. */
@NullMarked
package org.mesohub.http.erddap;

import org.jspecify.annotations.NullMarked;
