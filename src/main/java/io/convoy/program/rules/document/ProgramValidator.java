package io.convoy.program.rules.document;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Plurals;
import io.convoy.common.base.Problem;
import io.convoy.common.base.Refusal;
import io.convoy.program.rules.admission.DependencyGraph;
import io.convoy.program.rules.model.FailureLimit;
import io.convoy.program.rules.model.HealthCheck;
import io.convoy.program.rules.model.HealthQuery;
import io.convoy.program.rules.model.Limit;
import io.convoy.program.rules.model.Limits;
import io.convoy.program.rules.model.Program;
import io.convoy.program.rules.model.Wave;
import io.convoy.program.rules.selection.Condition;
import io.convoy.program.rules.selection.DurationModel;
import io.convoy.program.rules.windows.Window;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Validates the limits, selectors, waves and windows of a parsed program (the schedule of a fleet's migration),
 * regardless of how it was submitted.
 *
 * <p>Each problem carries the JSON pointer of its element in the program file. In that file, {@code pace} holds the
 * figures for estimating durations, {@code pilots} is the number of clusters that migrate first in a wave, a soak is
 * the observation period after a migration, and {@code pastReturn} limits the clusters past their point of no return.
 */
public final class ProgramValidator {

    private static final String HOLD_ADVICE = "To stop everything, hold the program";

    private final Program program;
    private final List<Problem> problems = new ArrayList<>();

    private ProgramValidator(Program program) {
        this.program = program;
    }

    /** Rejects an invalid migration program, listing all of its problems. */
    public static void validate(Program program) {
        ProgramValidator validator = new ProgramValidator(program);
        validator.checkLimits();
        validator.checkSelectors();
        validator.checkDurationModel();
        validator.checkWaves();
        validator.checkWindows();
        validator.checkDates();
        validator.checkHealthChecks();
        validator.checkFailureLimit("/failures", program.failures());
        if (!validator.problems.isEmpty()) {
            throw Refusal.invalid(
                    "The program has " + Plurals.format(validator.problems.size(), "problem") + "; nothing was changed",
                    validator.problems);
        }
    }

    private void checkDurationModel() {
        DurationModel durationModel = program.durationModelOrDefault();
        if (durationModel.nodeBytesPerSecond() < 1) {
            addProblem("/pace/bytesPerSecondPerNode", "The rate must be 1B or more");
        }
        if (durationModel.answerTime().isNegative()
                || durationModel.answerTime().compareTo(Duration.ofDays(365)) > 0) {
            addProblem("/pace/answers", "Write a duration from 0s to 365d");
        }
        if (Stream.concat(durationModel.preparation().stream(), durationModel.completion().stream())
                .anyMatch(Duration::isNegative)) {
            addProblem("/pace", "Preparation and completion cannot be negative");
        }
    }

    private void checkSelectors() {
        Selection.collectSelectors(program).forEach((pointer, selector) -> selector.conditions().stream()
                .filter(Condition::isMiswritten)
                .forEach(condition -> addProblem(pointer, "'" + selector + "' " + describeSelectorMistake(condition))));
    }

    private static String describeSelectorMistake(Condition condition) {
        return condition.values().stream().skip(1).anyMatch(value -> value.contains("="))
                ? "has a comma between conditions: write ';' there, as in kind=kafka; tier=gold"
                : "has no value to compare with: write one = and a value, as in tier=gold";
    }

    private void checkLimits() {
        Limits limits = program.limits();
        limits.clusters()
                .filter(max -> max < 1)
                .ifPresent(max -> addProblem(
                        "/limits/clusters",
                        "A limit of " + max + " would never let a cluster move: write 1 or" + " more"));
        limits.onCall()
                .filter(onCall -> onCall.people() < 1 || onCall.clustersEach() < 1)
                .ifPresent(onCall -> addProblem(
                        "/limits/onCall",
                        "No cluster would ever start: write at least 1 person, and at least 1 cluster each. "
                                + HOLD_ADVICE));
        for (int i = 0; i < limits.rules().size(); i++) {
            Limit limit = limits.rules().get(i);
            String pointer = "/limits/rules/" + i;
            if (limit.bounds().findAny().isEmpty()) {
                addProblem(pointer, "It limits nothing: set clusters, nodes, bytesPerSecond or pastReturn");
            }
            limit.bounds()
                    .filter(bound -> bound.max() < 1)
                    .forEach(bound -> addProblem(
                            pointer,
                            "A limit of " + bound.max() + " " + bound.measure()
                                    + " would never let anything move: 1 or more. " + HOLD_ADVICE));
        }
    }

    private void checkWaves() {
        Set<String> names = new HashSet<>();
        Set<ClusterName> clusters = new HashSet<>();
        for (int i = 0; i < program.waves().size(); i++) {
            Wave wave = program.waves().get(i);
            String pointer = "/waves/" + i;
            if (!ClusterName.isValid(wave.name())) {
                addProblem(pointer + "/name", "'" + wave.name() + "' is not a valid wave name: use a DNS label");
            }
            if (!names.add(wave.name())) {
                addProblem(pointer + "/name", "A second wave named '" + wave.name() + "'");
            }
            wave.clusters().stream()
                    .filter(cluster -> !clusters.add(cluster))
                    .forEach(cluster -> addProblem(
                            pointer + "/clusters", "Cluster '" + cluster + "' is in two waves: leave it in one"));
            wave.after().stream()
                    .filter(precedingWave -> program.findWave(precedingWave).isEmpty())
                    .forEach(precedingWave ->
                            addProblem(pointer + "/after", "There is no wave '" + precedingWave + "'"));
            if (wave.pilotCount() < 0) {
                addProblem(pointer + "/pilots", "Write 0 pilots or more, not " + wave.pilotCount());
            }
            if (wave.soakDuration().isNegative() || wave.clusterSoakDuration().isNegative()) {
                addProblem(pointer, "A soak cannot be negative");
            }
            checkFailureLimit(pointer + "/failures", wave.failures());
        }
        List<Integer> cycle = DependencyGraph.findCycle(
                program.waves().stream().map(this::indexesOfPrecedingWaves).toList());
        if (!cycle.isEmpty()) {
            addProblem(
                    "/waves/" + cycle.get(0) + "/after",
                    "These waves wait for each other: "
                            + cycle.stream()
                                    .map(index -> program.waves().get(index).name())
                                    .toList());
        }
    }

    private List<Integer> indexesOfPrecedingWaves(Wave wave) {
        List<String> names = program.waves().stream().map(Wave::name).toList();
        return wave.after().stream()
                .map(names::indexOf)
                .filter(index -> index >= 0)
                .toList();
    }

    private void checkDates() {
        program.deadline()
                .filter(day -> day.getYear() < 2000 || day.getYear() > 9999)
                .ifPresent(day ->
                        addProblem("/deadline", "'" + day + "' is not valid here: write a date such as 2027-09-30"));
        Set<ClusterName> clusters = new HashSet<>();
        for (int i = 0; i < program.cutovers().size(); i++) {
            ClusterName cluster = program.cutovers().get(i).cluster();
            if (!clusters.add(cluster)) {
                addProblem("/cutovers/" + i + "/cluster", "A second cutover date for '" + cluster + "': keep one");
            }
        }
    }

    private void checkWindows() {
        Set<String> names = new HashSet<>();
        for (int i = 0; i < program.windows().size(); i++) {
            Window window = program.windows().get(i);
            if (!names.add(window.name())) {
                addProblem("/windows/" + i + "/name", "A second window named '" + window.name() + "'");
            }
            if (!window.everOpens()) {
                addProblem(
                        "/windows/" + i + "/cron",
                        "'" + window.cron().orElse("") + "' never comes: no cluster would move");
            }
        }
    }

    private void checkHealthChecks() {
        Set<String> names = new HashSet<>();
        for (int i = 0; i < program.healthChecks().size(); i++) {
            HealthCheck check = program.healthChecks().get(i);
            String pointer = "/healthChecks/" + i;
            if (!ClusterName.isValid(check.name())) {
                addProblem(
                        pointer + "/name",
                        "'" + check.name()
                                + "' is not a valid name for a health check: use lower-case letters, digits and hyphens");
            }
            if (!names.add(check.name())) {
                addProblem(pointer + "/name", "A second health check named '" + check.name() + "'");
            }
            if (check.healthyForOrDefault().isNegative()
                    || check.healthyForOrDefault().compareTo(Duration.ofDays(7)) > 0) {
                addProblem(pointer + "/healthyFor", "Write a duration from 0s to 7d");
            }
            if (check.intervalOrDefault().toSeconds() < 2
                    || check.intervalOrDefault().toSeconds() > 300) {
                addProblem(pointer + "/interval", "Write a duration from 2s to 5m");
            }
            try {
                HealthQuery.toCondition(check.query());
            } catch (IllegalArgumentException e) {
                addProblem(pointer + "/query", String.valueOf(e.getMessage()));
            }
        }
    }

    private void checkFailureLimit(String pointer, Optional<FailureLimit> failureLimit) {
        failureLimit
                .filter(limit -> limit.count().isEmpty() && limit.share().isEmpty())
                .ifPresent(limit -> addProblem(pointer, "Give a count, a share, or both"));
        failureLimit
                .flatMap(FailureLimit::count)
                .filter(count -> count < 0)
                .ifPresent(count -> addProblem(pointer + "/count", "Write 0 or more, not " + count));
        failureLimit
                .flatMap(FailureLimit::share)
                .filter(share -> !(share >= 0 && share <= 1))
                .ifPresent(share -> addProblem(pointer + "/share", "Write a share from 0 to 1, not " + share));
    }

    private void addProblem(String pointer, String message) {
        problems.add(Problem.at(pointer, message));
    }
}
