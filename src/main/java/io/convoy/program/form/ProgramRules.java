package io.convoy.program.form;

import io.convoy.base.ClusterName;
import io.convoy.base.Problem;
import io.convoy.base.Refusal;
import io.convoy.inventory.model.Plurals;
import io.convoy.program.decide.Precedence;
import io.convoy.program.model.Failures;
import io.convoy.program.model.Limit;
import io.convoy.program.model.Limits;
import io.convoy.program.model.Program;
import io.convoy.program.model.Wave;
import io.convoy.program.selection.Condition;
import io.convoy.program.selection.DurationModel;
import io.convoy.program.times.Window;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Validates a parsed program, regardless of how it was submitted. */
final class ProgramRules {

    private static final String TO_STOP = "To stop everything, hold the program";

    private final Program program;
    private final List<Problem> problems = new ArrayList<>();

    private ProgramRules(Program program) {
        this.program = program;
    }

    /** Rejects an invalid program, listing all of its problems. */
    static void check(Program program) {
        ProgramRules rules = new ProgramRules(program);
        rules.limits();
        rules.selectors();
        rules.pace();
        rules.waves();
        rules.windows();
        rules.failures("/failures", program.failures());
        if (!rules.problems.isEmpty()) {
            throw Refusal.invalid(
                    "The program has " + Plurals.format(rules.problems.size(), "problem") + "; nothing was changed",
                    rules.problems);
        }
    }

    private void pace() {
        DurationModel pace = program.paceOrUsual();
        if (pace.nodeRate() < 1) {
            wrong("/pace/bytesPerSecondPerNode", "The rate must be 1B or more");
        }
        if (pace.beforeData().isNegative() || pace.afterData().isNegative()) {
            wrong("/pace", "Preparation and completion cannot be negative");
        }
    }

    private void selectors() {
        Selection.selectors(program).forEach((pointer, selector) -> selector.conditions().stream()
                .filter(Condition::isMiswritten)
                .forEach(condition -> wrong(pointer, "'" + selector + "' " + advice(condition))));
    }

    private static String advice(Condition condition) {
        return condition.values().stream().skip(1).anyMatch(value -> value.contains("="))
                ? "has a comma between conditions: write ';' there, as in kind=kafka; tier=gold"
                : "has no value to compare with: write one = and a value, as in tier=gold";
    }

    private void limits() {
        Limits limits = program.limits();
        limits.clusters()
                .filter(most -> most < 1)
                .ifPresent(most -> wrong(
                        "/limits/clusters",
                        "A limit of " + most + " would never let a cluster move: write 1 or" + " more"));
        limits.onCall()
                .filter(people -> people.people() < 1 || people.clustersEach() < 1)
                .ifPresent(people -> wrong(
                        "/limits/onCall",
                        "No cluster would ever start: write at least 1 person, and at least 1 cluster each. "
                                + TO_STOP));
        for (int i = 0; i < limits.rules().size(); i++) {
            Limit limit = limits.rules().get(i);
            String pointer = "/limits/rules/" + i;
            if (limit.bounds().findAny().isEmpty()) {
                wrong(pointer, "It limits nothing: set clusters, nodes, bytesPerSecond or pastReturn");
            }
            limit.bounds()
                    .filter(bound -> bound.most() < 1)
                    .forEach(bound -> wrong(
                            pointer,
                            "A limit of " + bound.most() + " " + bound.measure()
                                    + " would never let anything move: 1 or more. " + TO_STOP));
        }
    }

    private void waves() {
        Set<String> names = new HashSet<>();
        Set<ClusterName> clusters = new HashSet<>();
        for (int i = 0; i < program.waves().size(); i++) {
            Wave wave = program.waves().get(i);
            String pointer = "/waves/" + i;
            if (!ClusterName.isValid(wave.name())) {
                wrong(pointer + "/name", "'" + wave.name() + "' is not a valid wave name: use a DNS label");
            }
            if (!names.add(wave.name())) {
                wrong(pointer + "/name", "A second wave named '" + wave.name() + "'");
            }
            wave.clusters().stream()
                    .filter(cluster -> !clusters.add(cluster))
                    .forEach(cluster ->
                            wrong(pointer + "/clusters", "Cluster '" + cluster + "' is in two waves: leave it in one"));
            wave.after().stream()
                    .filter(first -> program.wave(first).isEmpty())
                    .forEach(first -> wrong(pointer + "/after", "There is no wave '" + first + "'"));
            if (wave.pilotCount() < 0) {
                wrong(pointer + "/pilots", "Write 0 pilots or more, not " + wave.pilotCount());
            }
            if (wave.soaking().isNegative() || wave.clusterSoaking().isNegative()) {
                wrong(pointer, "A soak cannot be negative");
            }
            failures(pointer + "/failures", wave.failures());
        }
        List<Integer> ring = Precedence.ring(
                program.waves().stream().map(this::placesOfFirst).toList());
        if (!ring.isEmpty()) {
            wrong(
                    "/waves/" + ring.get(0) + "/after",
                    "These waves wait for each other: "
                            + ring.stream()
                                    .map(place -> program.waves().get(place).name())
                                    .toList());
        }
    }

    private List<Integer> placesOfFirst(Wave wave) {
        List<String> names = program.waves().stream().map(Wave::name).toList();
        return wave.after().stream()
                .map(names::indexOf)
                .filter(place -> place >= 0)
                .toList();
    }

    private void windows() {
        Set<String> names = new HashSet<>();
        for (int i = 0; i < program.windows().size(); i++) {
            Window window = program.windows().get(i);
            if (!names.add(window.name())) {
                wrong("/windows/" + i + "/name", "A second window named '" + window.name() + "'");
            }
            if (!window.everOpens()) {
                wrong(
                        "/windows/" + i + "/cron",
                        "'" + window.cron().orElse("") + "' never comes: no cluster would move");
            }
        }
    }

    private void failures(String pointer, Optional<Failures> failures) {
        failures.filter(bound -> bound.count().isEmpty() && bound.share().isEmpty())
                .ifPresent(bound -> wrong(pointer, "Give a count, a share, or both"));
        failures.flatMap(Failures::count)
                .filter(count -> count < 0)
                .ifPresent(count -> wrong(pointer + "/count", "Write 0 or more, not " + count));
        failures.flatMap(Failures::share)
                .filter(share -> !(share >= 0 && share <= 1))
                .ifPresent(share -> wrong(pointer + "/share", "Write a share from 0 to 1, not " + share));
    }

    private void wrong(String pointer, String message) {
        problems.add(Problem.at(pointer, message));
    }
}
