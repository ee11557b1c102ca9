/** The commands that upload, download and list objects. See {@link ObjectUpload}. */
@NullMarked
package org.mesohub.cli.object;

import org.jspecify.annotations.NullMarked;
