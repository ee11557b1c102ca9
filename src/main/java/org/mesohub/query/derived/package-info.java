/** Variables that are computed from others when they are read. */
@NullMarked
package org.mesohub.query.derived;

import org.jspecify.annotations.NullMarked;
