/** The console's start page, which lists what needs an operator's attention. */
@NullMarked
package io.convoy.ui.today;

import org.jspecify.annotations.NullMarked;
