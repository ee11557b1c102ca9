/** The load generator, {@code mesohub bench}. See {@link BenchCommand}. */
@NullMarked
package org.mesohub.cli.bench;

import org.jspecify.annotations.NullMarked;
