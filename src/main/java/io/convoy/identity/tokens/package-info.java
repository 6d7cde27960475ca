/**
 * Credentials: API tokens from a file and from the database, the identity provider's users, and console sessions. The
 * entry points are {@link Authenticator} and {@link TokenService}.
 */
@NullMarked
package io.convoy.identity.tokens;

import org.jspecify.annotations.NullMarked;
