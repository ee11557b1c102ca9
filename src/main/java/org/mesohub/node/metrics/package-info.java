/** The metric registry: help text, aliases, process metrics and the age of observations. */
@NullMarked
package org.mesohub.node.metrics;

import org.jspecify.annotations.NullMarked;
