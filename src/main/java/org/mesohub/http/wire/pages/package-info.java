/** The web pages' data: a map at an instant ({@link Field}), a station's series and plot. */
@NullMarked
package org.mesohub.http.wire.pages;

import org.jspecify.annotations.NullMarked;
