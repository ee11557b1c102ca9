/** Caches the stations and columns that requests are planned with: {@link MetadataCaches}. */
@NullMarked
package org.mesohub.http.metadata;

import org.jspecify.annotations.NullMarked;
