/** Statistics over HTTP. */
@NullMarked
package org.mesohub.http.statistics;

import org.jspecify.annotations.NullMarked;
