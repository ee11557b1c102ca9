/** Seeded synthetic stations and networks. See {@link GeneratedStation} and {@link Mesonet}. */
@NullMarked
package org.mesohub.format.generate;

import org.jspecify.annotations.NullMarked;
