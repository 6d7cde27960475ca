@NullMarked
package io.convoy.ui.today;

import org.jspecify.annotations.NullMarked;
