/** Files of the Oklahoma Mesonet. */
@NullMarked
package org.mesohub.format.oklahoma;

import org.jspecify.annotations.NullMarked;
