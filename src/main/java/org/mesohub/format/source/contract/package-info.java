/** Translates the {@link Dialects} of the 2018 contract to its 16-column CSV. */
@NullMarked
package org.mesohub.format.source.contract;

import org.jspecify.annotations.NullMarked;
