package io.convoy.readiness;

import io.convoy.database.PartialReadResult;
import io.convoy.program.decide.HoldScope;
import io.convoy.program.decide.ProgramRoster;
import io.convoy.program.model.ProgramMember;
import io.convoy.readiness.Control.Milestone;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A control that keeps clusters from proceeding, or would if any required it.
 *
 * @param problem what is wrong, such as "is open"
 * @param control empty if the stored control cannot be read
 * @param coversAll whether it withholds every cluster, because Convoy cannot tell which ones require it
 */
record UnmetControl(String id, String problem, Optional<Control> control, boolean coversAll) {

    static List<UnmetControl> listAll(PartialReadResult<Control> stored, ProgramRoster roster, Instant now) {
        return Stream.concat(
                        stored.unreadable().stream()
                                .map(row -> new UnmetControl(row.name(), "cannot be read", Optional.empty(), true)),
                        stored.values().stream()
                                .flatMap(
                                        control -> control
                                                .status()
                                                .findProblem(now)
                                                .map(problem -> of(control, problem, roster))
                                                .stream()))
                .toList();
    }

    /** Renaming a wave must not release its clusters from a control, so a control that names a missing wave covers all. */
    private static UnmetControl of(Control control, String problem, ProgramRoster roster) {
        Optional<HoldScope> missing = control.scopes()
                .filter(scope -> namesMissingWave(scope, roster))
                .findFirst();
        return new UnmetControl(
                control.id(),
                problem
                        + missing.map(scope -> ", and names " + scope + ", which no longer exists")
                                .orElse(""),
                Optional.of(control),
                missing.isPresent());
    }

    static boolean namesMissingWave(HoldScope scope, ProgramRoster roster) {
        return scope.value().startsWith("wave:")
                && roster.program().waves().stream()
                        .noneMatch(wave -> scope.value().equals("wave:" + wave.name()));
    }

    /** A control that is required for the start is still required at the point of no return, because it may have expired meanwhile. */
    boolean withholds(ProgramMember member, Milestone milestone) {
        boolean isDue =
                control.map(found -> found.before().compareTo(milestone) <= 0).orElse(true);
        return isDue
                && (coversAll || control.stream().flatMap(Control::scopes).anyMatch(scope -> scope.covers(member)));
    }

    /** The text is shown to tenants too, so it has neither the title nor the owner. */
    String describe() {
        return "The readiness control " + id + " " + problem + " (./convoy controls)";
    }
}
