/** The parameters and formats of the overview of stations. */
@NullMarked
package org.mesohub.web.overview;

import org.jspecify.annotations.NullMarked;
