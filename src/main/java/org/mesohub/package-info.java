/**
 * The program's entry point, {@link Mesohub}. docs/development/architecture.md maps the modules.
 */
@NullMarked
package org.mesohub;

import org.jspecify.annotations.NullMarked;
