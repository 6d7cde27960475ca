/** The console page for readiness controls. */
@NullMarked
package io.convoy.ui.readiness;

import org.jspecify.annotations.NullMarked;
