/** Console sessions: signing in and out, and protection against cross-site request forgery. */
@NullMarked
package io.convoy.ui.session;

import org.jspecify.annotations.NullMarked;
