/** Evaluates conditions on rows and block statistics. See {@link PredicateCompiler}. */
@NullMarked
package org.mesohub.storage.scan.filter;

import org.jspecify.annotations.NullMarked;
