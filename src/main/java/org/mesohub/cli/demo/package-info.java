/** A cluster and its partners on one machine, {@code mesohub demo}. See {@link DemoCommand}. */
@NullMarked
package org.mesohub.cli.demo;

import org.jspecify.annotations.NullMarked;
