/** Reads the MDF and MTS files of the Oklahoma Mesonet. See {@link OklahomaReader}. */
@NullMarked
package org.mesohub.format.source.oklahoma;

import org.jspecify.annotations.NullMarked;
