package io.convoy.cli.demo;

import io.convoy.inventory.model.Counted;
import io.convoy.lab.witness.WitnessReport;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What clients felt of a migration: their requests before it beside those of its phases, so that a slow machine is told from a
 * migration that hurts. Pure.
 *
 * @param software whose clients they are, for people
 * @param lost rows or records that were acknowledged and are gone, doubled or out of order
 */
record ClientTimes(String software, long lost, List<WitnessReport.Phase> phases) {

    static final String BEFORE = "before";

    ClientTimes {
        phases = List.copyOf(phases);
    }

    /** One line: how slow requests were before, and at their slowest in a phase of the move. */
    String pace() {
        return "99 of 100 requests took at most "
                + slowest(before()).map(ClientTimes::millis).orElse("?")
                + " before the move"
                + slowest(during())
                        .map(phase -> ", and at most " + millis(phase) + " in its slowest phase, " + phase.name())
                        .orElse("");
    }

    /** In one sentence what failed, whose fault it probably is, and what to look at; empty where nothing did. */
    Optional<String> fault() {
        if (lost > 0) {
            return Optional.of(lost
                    + " acknowledged writes are lost, duplicated or out of order. A slow machine does not cause"
                    + " this: it is a fault of Convoy or of " + software + ". Check the phase in which it happened");
        }
        long failed = phases.stream().mapToLong(WitnessReport.Phase::errors).sum();
        if (failed == 0) {
            return Optional.empty();
        }
        if (rate(before()) >= rate(during())) {
            return Optional.of(
                    "Requests already failed as often before the move: this machine is too slow for the clients of"
                            + " " + software + ". Stop other programs and try again");
        }
        return Optional.of(Counted.of(failed, "request") + " of " + software
                + "'s clients failed, more often during the move than before. The"
                + " cause is Convoy or a busy machine: compare the phases and the machine's load");
    }

    private List<WitnessReport.Phase> before() {
        return phases.subList(0, moveBegins());
    }

    private List<WitnessReport.Phase> during() {
        return phases.subList(moveBegins(), phases.size());
    }

    private int moveBegins() {
        List<String> names = phases.stream().map(WitnessReport.Phase::name).toList();
        return names.indexOf(BEFORE) + 1;
    }

    private static double rate(List<WitnessReport.Phase> phases) {
        long requests = phases.stream().mapToLong(WitnessReport.Phase::requests).sum();
        long errors = phases.stream().mapToLong(WitnessReport.Phase::errors).sum();
        return requests == 0 ? 0 : (double) errors / requests;
    }

    private static Optional<WitnessReport.Phase> slowest(List<WitnessReport.Phase> phases) {
        return phases.stream().max(Comparator.comparingDouble(WitnessReport.Phase::p99Millis));
    }

    private static String millis(WitnessReport.Phase phase) {
        return String.format(Locale.ROOT, "%.0f ms", Math.ceil(phase.p99Millis()));
    }
}
