package io.convoy.simulation.search;

import static io.convoy.simulation.SimulatedConvoy.OPERATOR;
import static io.convoy.simulation.search.Fault.DURATION;

import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.simulation.Backup;
import io.convoy.simulation.ConvoyLink;
import io.convoy.simulation.SimulatedConvoy;
import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** What can happen to Convoy itself, and what its users can do to a run, in every strategy. */
public final class ConvoyFaults {

    private static final Choice ANSWERS = Choice.of("count", 1, 2, 6);
    private static final Choice BACKUP_AGE = Choice.of("steps-back", 0, 1, 2, 4, 8, 16);
    private static final Choice AFTER_RESTORE = Choice.of("then", "retry", "rollback");

    private final SimulatedConvoy convoy;
    private final List<Backup> backups = new ArrayList<>();

    ConvoyFaults(SimulatedConvoy convoy) {
        this.convoy = convoy;
    }

    /** Returns one of these faults, so that a world can add it to a family of its own. */
    public static Fault named(String name, SimulatedConvoy convoy) {
        return new ConvoyFaults(convoy)
                .list().stream()
                        .filter(fault -> fault.name().equals(name))
                        .findFirst()
                        .orElseThrow();
    }

    List<Fault> list() {
        ConvoyLink link = convoy.get(ConvoyLink.class);
        return List.of(
                Fault.of("kill", chosen -> convoy.kill(chosen.duration(DURATION)), DURATION),
                Fault.of("kill-in-call", chosen -> convoy.killAfterNextChange(chosen.duration(DURATION)), DURATION),
                Fault.of("disconnect", chosen -> link.cut(chosen.duration(DURATION)), DURATION),
                Fault.of("lose-answers", chosen -> link.loseAnswers(chosen.number(ANSWERS)), ANSWERS),
                Fault.of("hold", chosen -> convoy.submit(() -> convoy.hold(chosen.duration(DURATION))), DURATION),
                Fault.of("pause", chosen -> convoy.submit(() -> pause(chosen.duration(DURATION))), DURATION),
                Fault.of("restore", this::restore, BACKUP_AGE, AFTER_RESTORE),
                Fault.of("rollback", chosen -> convoy.submit(this::rollBack))
                        .leadingTo(StepNames.listPositions(convoy.position().plan(), RunState.Direction.BACK)
                                .map(StepNames::nameOf)
                                .toList()));
    }

    /** Takes the backup of the step that the run has just reached. */
    void backUp() {
        backups.add(convoy.backUp());
    }

    /** A backup from before the run began would not know it, which the manual leaves to the operator. */
    void discardBackups() {
        backups.clear();
        backUp();
    }

    private void pause(Duration time) {
        convoy.get(RunService.class).pause(convoy.id(), OPERATOR);
        VirtualTime.after(
                time, () -> convoy.submit(() -> convoy.get(RunService.class).resume(convoy.id(), OPERATOR)));
    }

    private void rollBack() {
        convoy.get(RunService.class).rollBack(convoy.id(), OPERATOR);
    }

    /** The operator does not compare the run with its cluster first, although the manual asks for that. */
    private void restore(Chosen chosen) {
        convoy.restore(
                backups.get(Math.max(0, backups.size() - 1 - chosen.number(BACKUP_AGE))), chosen.duration(DURATION));
        if (chosen.is(AFTER_RESTORE, "rollback")) {
            convoy.submit(this::rollBack);
        }
    }
}
