/** Output for people and scripts: {@link TextTable}, progress, prompts and {@link ExitCode}. */
@NullMarked
package org.mesohub.cli.terminal;

import org.jspecify.annotations.NullMarked;
