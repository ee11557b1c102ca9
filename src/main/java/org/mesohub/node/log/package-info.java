/** Text and JSON logs ({@link StderrAppender}), the audit file, and bridges to SLF4J. */
@NullMarked
package org.mesohub.node.log;

import org.jspecify.annotations.NullMarked;
