/** Timestamps as people and programs write them. */
@NullMarked
package org.mesohub.format.time;

import org.jspecify.annotations.NullMarked;
