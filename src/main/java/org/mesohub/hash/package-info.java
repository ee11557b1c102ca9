/** The {@link Sha256} digest factory. */
@NullMarked
package org.mesohub.hash;

import org.jspecify.annotations.NullMarked;
