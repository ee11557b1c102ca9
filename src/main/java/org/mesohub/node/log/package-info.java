/** The JSON log format, and adapters for output that bypasses SLF4J. */
@NullMarked
package org.mesohub.node.log;

import org.jspecify.annotations.NullMarked;
