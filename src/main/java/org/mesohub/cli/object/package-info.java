/** The commands that upload, download and list objects. See {@link UploadAttempt}. */
@NullMarked
package org.mesohub.cli.object;

import org.jspecify.annotations.NullMarked;
