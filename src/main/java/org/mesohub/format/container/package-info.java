/** Archives and compressed streams, and the limits and temporary files of all unpacking. */
@NullMarked
package org.mesohub.format.container;

import org.jspecify.annotations.NullMarked;
