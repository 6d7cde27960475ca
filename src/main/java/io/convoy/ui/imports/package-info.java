/** The console's page that imports an inventory. */
@NullMarked
package io.convoy.ui.imports;

import org.jspecify.annotations.NullMarked;
