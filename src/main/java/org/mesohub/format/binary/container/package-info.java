/** Unpacks archives and compressed streams, within size limits. See {@link SpoolingReader}. */
@NullMarked
package org.mesohub.format.binary.container;

import org.jspecify.annotations.NullMarked;
