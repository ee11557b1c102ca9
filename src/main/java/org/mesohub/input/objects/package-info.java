/** Object storage in chunks: resumable uploads, reads and listing. See {@link LocalObjects}. */
@NullMarked
package org.mesohub.input.objects;

import org.jspecify.annotations.NullMarked;
