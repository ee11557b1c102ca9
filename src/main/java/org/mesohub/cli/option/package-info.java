/** Options and argument types that commands share, such as {@link ConnectionOptions}. */
@NullMarked
package org.mesohub.cli.option;

import org.jspecify.annotations.NullMarked;
