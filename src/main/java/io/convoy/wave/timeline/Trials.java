package io.convoy.wave.timeline;

import io.convoy.program.model.Program;
import io.convoy.simulation.forecast.LimitCost;
import io.convoy.simulation.forecast.WhatIf;
import io.convoy.wave.people.Forecasts;
import io.convoy.wave.people.Programs;
import io.convoy.wave.people.Standpoint;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Simulates alternative programs to predict the effect of a change. */
@ApplicationScoped
public class Trials {

    private static final int SIMULATED_CLUSTERS = 10_000;

    private final Forecasts forecasts;
    private final Programs programs;
    /** Only one evaluation runs at a time, because each uses all cores for seconds. */
    private final Semaphore one = new Semaphore(1, true);

    Trials(Forecasts forecasts, Programs programs) {
        this.forecasts = forecasts;
        this.programs = programs;
    }

    /** Compares a changed program with the stored one. Throws if the result is invalid or a change cannot be parsed. */
    public Trial of(Program program, List<String> changes) {
        Program tried = changed(program, changes);
        programs.check(tried);
        return alone(() -> {
            Standpoint now = forecasts.standpoint();
            int runs = now.runs(SIMULATED_CLUSTERS);
            return Trial.of(now.prospect(runs), now.under(tried).prospect(runs));
        });
    }

    /** Applies changes such as {@code limits.clusters=12} to a program. Throws if one cannot be parsed. */
    public static Program changed(Program program, List<String> changes) {
        Program changed = program;
        for (String change : changes) {
            changed = WhatIf.changed(changed, change);
        }
        return changed;
    }

    /** Returns the cost of each limit and rule of the stored program, most expensive first. */
    public List<LimitCost> costs() {
        return alone(() -> {
            Standpoint now = forecasts.standpoint();
            return LimitCost.of(now.program(), program -> now.under(program).length());
        });
    }

    private <T> T alone(Supplier<T> work) {
        one.acquireUninterruptibly();
        try {
            return work.get();
        } finally {
            one.release();
        }
    }
}
