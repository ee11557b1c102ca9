/** Parses the URL of a climate report, and renders the report as a page or a workbook. */
@NullMarked
package org.mesohub.http.wire.report;

import org.jspecify.annotations.NullMarked;
