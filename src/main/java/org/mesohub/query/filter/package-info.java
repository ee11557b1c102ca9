/** Evaluates conditions on rows and block statistics. See {@link PredicateCompiler}. */
@NullMarked
package org.mesohub.query.filter;

import org.jspecify.annotations.NullMarked;
