package io.convoy.execution.run;

import io.convoy.base.Actor;

/**
 * An operator's request to pause or roll back a run that is in progress. It takes effect at the run's next safe point.
 */
public record RunRequest(Kind kind, Actor actor) {

    public enum Kind {
        PAUSE,
        ROLL_BACK
    }
}
