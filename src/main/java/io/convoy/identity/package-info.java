/** Defines the roles, permissions and tokens of Convoy's callers. */
@NullMarked
package io.convoy.identity;

import org.jspecify.annotations.NullMarked;
