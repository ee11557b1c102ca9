/** Tails growing files for {@code watch --follow}: whole lines, durable offsets, rotation. */
@NullMarked
package org.mesohub.cli.follow;

import org.jspecify.annotations.NullMarked;
