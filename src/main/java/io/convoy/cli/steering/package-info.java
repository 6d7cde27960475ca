/**
 * The commands with which operators control migrations: waves, holds, runs, gates and calendars. Start with {@link
 * SteeringCommands}.
 */
@NullMarked
package io.convoy.cli.steering;

import org.jspecify.annotations.NullMarked;
