/**
 * Derives the one state in which the API, the command line and the console show each cluster's migration. Start with
 * {@link MigrationState} and {@link MigrationStatusService}; the other classes perform no I/O.
 */
@NullMarked
package io.convoy.wave.state;

import org.jspecify.annotations.NullMarked;
