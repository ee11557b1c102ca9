/** The routes of ERDDAP's tabledap; {@code web.erddap} parses and renders for them. */
@NullMarked
package org.mesohub.http.erddap;

import org.jspecify.annotations.NullMarked;
