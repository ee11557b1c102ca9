/** Messages as data: a {@link Notice}, the tables of its {@link Code}s, and their wording. */
@NullMarked
package org.mesohub.observation.notice;

import org.jspecify.annotations.NullMarked;
