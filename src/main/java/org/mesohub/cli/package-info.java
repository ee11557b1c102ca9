/**
 * The command line: one class per command, which {@link Cli} finds and runs. Commands reach a
 * running node only over gRPC.
 */
@NullMarked
package org.mesohub.cli;

import org.jspecify.annotations.NullMarked;
