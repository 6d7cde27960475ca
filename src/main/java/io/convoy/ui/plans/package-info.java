/** The console's pages on which reviewers read, comment on and approve plans. */
@NullMarked
package io.convoy.ui.plans;

import org.jspecify.annotations.NullMarked;
