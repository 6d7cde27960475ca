/** The console page for the status report. */
@NullMarked
package io.convoy.ui.report;

import org.jspecify.annotations.NullMarked;
