/**
 * API tokens, from a file and from the database, and the console sessions that are started with them. The entry points
 * are {@link TokenService} and {@link ConsoleSessions}.
 */
@NullMarked
package io.convoy.identity.tokens;

import org.jspecify.annotations.NullMarked;
