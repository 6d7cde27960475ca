package io.convoy.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.base.RunId;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A group of runs that consist only of webhooks, whose deliveries a fake receiver counts. */
public record Talkers(List<RunId> runs, KillWorld world) {

    private static final int STEPS = 6;

    public static Talkers start(int runs, ConvoyClient convoy, KillRuns database, KillWorld world) throws SQLException {
        return new Talkers(database.startTalkers(convoy, runs, STEPS, Duration.ZERO), world);
    }

    /** Returns whether the runs have made progress: on average, more than one webhook per run has been delivered. */
    public boolean areUnderWay() {
        return delivered().size() > runs.size();
    }

    /** Returns the ids of the delivered webhooks of these runs. */
    Set<String> delivered() {
        return world.deliveries().keySet().stream()
                .filter(id -> runs.stream().anyMatch(run -> id.startsWith(run.toString())))
                .collect(Collectors.toSet());
    }

    public boolean haveEnded(KillRuns database) throws SQLException {
        return database.states(runs).stream().allMatch("SUCCEEDED"::equals);
    }

    /**
     * Asserts that each step has one successful attempt and one audit entry. A write that the database could not store
     * must not count as a failed attempt.
     */
    public void eachStepHappenedOnce(KillRuns database) throws SQLException {
        assertThat(delivered()).hasSize(runs.size() * STEPS);
        for (RunId run : runs) {
            assertThat(database.attempts(run))
                    .as("attempts of %s", run)
                    .allMatch(text -> text.endsWith(" FORWARD 1 DONE"))
                    .doesNotHaveDuplicates()
                    .hasSize(STEPS);
            assertThat(database.audited(run))
                    .as("audit of %s", run)
                    .doesNotHaveDuplicates()
                    .hasSize(STEPS);
        }
    }
}
