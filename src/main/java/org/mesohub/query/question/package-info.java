/** Questions, their division among owners, and the reads that answer them. See {@link Answerer}. */
@NullMarked
package org.mesohub.query.question;

import org.jspecify.annotations.NullMarked;
