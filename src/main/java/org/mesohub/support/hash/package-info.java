/** The {@link Sha256} digest factory. */
@NullMarked
package org.mesohub.support.hash;

import org.jspecify.annotations.NullMarked;
