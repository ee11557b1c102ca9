/** Lists, applies and discards the rows that puts have set aside. */
@NullMarked
package org.mesohub.input.ingest.aside;

import org.jspecify.annotations.NullMarked;
