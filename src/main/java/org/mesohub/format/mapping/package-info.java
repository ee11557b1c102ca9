/** Users' descriptions of the columns of a table. */
@NullMarked
package org.mesohub.format.mapping;

import org.jspecify.annotations.NullMarked;
