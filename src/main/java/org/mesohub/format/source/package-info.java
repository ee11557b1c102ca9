/** Readers of the formats of one producer or one code form. */
@NullMarked
package org.mesohub.format.source;

import org.jspecify.annotations.NullMarked;
