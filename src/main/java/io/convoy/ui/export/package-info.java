/** The console page for exports. */
@NullMarked
package io.convoy.ui.export;

import org.jspecify.annotations.NullMarked;
