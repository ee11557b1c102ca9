/** The routes of the web pages and {@code /plot.png}; {@code http.wire.pages} renders the data. */
@NullMarked
package org.mesohub.http.pages;

import org.jspecify.annotations.NullMarked;
