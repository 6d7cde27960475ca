/** The console's pages for evidence reports and the audit record. */
@NullMarked
package io.convoy.ui.proof;

import org.jspecify.annotations.NullMarked;
