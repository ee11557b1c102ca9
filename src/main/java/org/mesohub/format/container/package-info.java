/** Unpacks archives and compressed streams, within size limits. See {@link SpoolingReader}. */
@NullMarked
package org.mesohub.format.container;

import org.jspecify.annotations.NullMarked;
