package io.convoy.database;

import jakarta.inject.Qualifier;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * Qualifies the {@link java.time.Clock} that shows the real time even in a sandbox. Use it for times that other systems
 * compare with their own clocks, such as the end of a permit. On an ordinary server it is the unqualified clock.
 */
@Qualifier
@Retention(RetentionPolicy.RUNTIME)
public @interface WallTime {}
