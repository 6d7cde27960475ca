/** Roles, their permissions, and the parts of the fleet to which they apply. The entry point is {@link Grants}. */
@NullMarked
package io.convoy.identity.roles;

import org.jspecify.annotations.NullMarked;
