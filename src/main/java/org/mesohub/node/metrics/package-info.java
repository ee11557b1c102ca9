/** The {@link NodeRegistry}: help text, aliases, process metrics and observation age. */
@NullMarked
package org.mesohub.node.metrics;

import org.jspecify.annotations.NullMarked;
