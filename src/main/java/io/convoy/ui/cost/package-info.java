/** The console pages for costs and sizing. */
@NullMarked
package io.convoy.ui.cost;

import org.jspecify.annotations.NullMarked;
