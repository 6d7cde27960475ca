package io.convoy.simulation.forecast;

import io.convoy.audit.AuditAction;
import io.convoy.base.ClusterName;
import io.convoy.program.model.Member;
import io.convoy.simulation.run.Scenario;
import io.convoy.simulation.run.Simulated;
import io.convoy.simulation.run.Simulator;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One simulation of a program with all its details.
 *
 * @param auditActions the entries that the server would have written to its audit log
 * @param criticalChain the critical chain from the program's start to its end
 * @param unfinishedReasons what permanently blocks each cluster that never finished
 */
public record Rehearsal(
        Simulated outcome,
        List<AuditAction> acts,
        List<ChainLink> chain,
        Map<String, String> left,
        Map<ClusterName, List<Stretch>> stretches) {

    /** A period of a run. {@code what} is the name of its step, {@code back}, {@code attention}, or empty while the run was withheld. */
    public record Stretch(Instant from, Instant to, String what) {}

    public static Rehearsal of(Scenario scenario, long seed) {
        AuditTrail trail = new AuditTrail(scenario.roster(), scenario.odds().tempo());
        Diary diary = new Diary();
        Simulated outcome = Simulator.run(scenario, seed, new Chronicles(List.of(trail, diary)));
        Map<ClusterName, List<Stretch>> stretches =
                outcome.roster().members().stream().collect(Collectors.toMap(Member::cluster, diary::stretches));
        return new Rehearsal(outcome, trail.acts(), CriticalChain.of(outcome, diary), diary.left(outcome), stretches);
    }
}
