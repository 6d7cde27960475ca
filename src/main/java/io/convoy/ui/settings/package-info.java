/** The console's settings page: tokens, subscribers, imports and display preferences. */
@NullMarked
package io.convoy.ui.settings;

import org.jspecify.annotations.NullMarked;
