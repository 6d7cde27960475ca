package io.convoy.program.simulation.run;

import io.convoy.program.rules.estimate.StepTime;

/** What a cluster does while it takes up a place under the limits. */
public enum TimeUse {
    COPY("copying"),
    DATA_CHECKS("file checks and passes"),
    OTHER_WORK("other steps"),
    PEOPLE("waiting for people"),
    QUIET_TIME("quiet times"),
    CLOSED_WINDOWS("closed windows and freezes"),
    WITHHELD("holds, limits and agreed dates"),
    SOAK("soaks");

    private final String title;

    TimeUse(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }

    static TimeUse ofWork(StepTime time) {
        if (time.data().isEmpty()) {
            return OTHER_WORK;
        }
        return time.isCopy() ? COPY : DATA_CHECKS;
    }
}
