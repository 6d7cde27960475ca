/** The REST resource for exports. */
@NullMarked
package io.convoy.api.export;

import org.jspecify.annotations.NullMarked;
