/** The blocks of objects, the pages that list them, and the tree hash that proves them. Pure. */
@NullMarked
package org.mesohub.storage.segment.object;

import org.jspecify.annotations.NullMarked;
