/** Seeded synthetic stations and networks. See {@link GeneratedStation}. */
@NullMarked
package org.mesohub.format.generate;

import org.jspecify.annotations.NullMarked;
