/** How a node answers a question: its read path, the result cache, the overview and alerts. */
@NullMarked
package org.mesohub.query;

import org.jspecify.annotations.NullMarked;
