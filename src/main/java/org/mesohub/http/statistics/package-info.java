/** The {@code /stats} routes; {@code web.statistics} parses and renders for them. */
@NullMarked
package org.mesohub.http.statistics;

import org.jspecify.annotations.NullMarked;
