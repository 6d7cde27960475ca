/** The REST resource for readiness controls. */
@NullMarked
package io.convoy.api.readiness;

import org.jspecify.annotations.NullMarked;
