/** Variables that are computed from others at read time. See {@link Derivation}. */
@NullMarked
package org.mesohub.storage.scan.derived;

import org.jspecify.annotations.NullMarked;
