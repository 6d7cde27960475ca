@NullMarked
package io.convoy.ui.page;

import org.jspecify.annotations.NullMarked;
