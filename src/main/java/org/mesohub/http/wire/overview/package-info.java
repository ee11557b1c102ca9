/** The parameters and formats of the overview of stations. */
@NullMarked
package org.mesohub.http.wire.overview;

import org.jspecify.annotations.NullMarked;
