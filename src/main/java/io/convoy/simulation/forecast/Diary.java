package io.convoy.simulation.forecast;

import io.convoy.base.Actor;
import io.convoy.program.decide.Decision;
import io.convoy.program.decide.WithholdReason;
import io.convoy.program.model.Member;
import io.convoy.simulation.forecast.Rehearsal.Stretch;
import io.convoy.simulation.run.Chronicle;
import io.convoy.simulation.run.Journey;
import io.convoy.simulation.run.Simulated;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Records what delayed each cluster's start in a simulation, and when each cluster was at which step. */
final class Diary implements Chronicle {

    /** A reason that withheld a cluster from the given instant on. */
    record Delay(Instant since, WithholdReason keeper) {}

    private final Map<Member, List<Delay>> delays = new HashMap<>();
    private final Map<Member, List<Stretch>> stretches = new HashMap<>();
    private final Map<Member, Stretch> open = new HashMap<>();

    List<Delay> delays(Member member) {
        return delays.getOrDefault(member, List.of());
    }

    List<Stretch> stretches(Member member) {
        return stretches.getOrDefault(member, List.of());
    }

    /** Returns the last withhold reason of each cluster that never finished, by cluster name. */
    Map<String, String> left(Simulated outcome) {
        Map<String, String> left = new TreeMap<>();
        for (Member member : outcome.left()) {
            List<Delay> known = delays(member);
            left.put(
                    member.cluster().value(),
                    known.isEmpty()
                            ? "It was stopped in the middle of its run"
                            : known.get(known.size() - 1).keeper().words());
        }
        return left;
    }

    @Override
    public void decided(Instant at, List<Decision> decisions) {
        for (Decision decision : decisions) {
            if (decision instanceof Decision.Withheld withheld) {
                keep(withheld.member(), new Delay(at, withheld.keeper()));
            }
        }
    }

    private void keep(Member member, Delay delay) {
        List<Delay> known = delays.computeIfAbsent(member, first -> new ArrayList<>());
        boolean same = !known.isEmpty() && isSame(known.get(known.size() - 1).keeper(), delay.keeper());
        if (!same) {
            known.add(delay);
        }
    }

    private static boolean isSame(WithholdReason one, WithholdReason other) {
        if (one instanceof WithholdReason.AtLimit first && other instanceof WithholdReason.AtLimit second) {
            return first.limit().equals(second.limit());
        }
        return one.getClass().equals(other.getClass());
    }

    @Override
    public void run(Instant at, Journey journey, String act, Actor by) {
        close(journey.member, at);
        if (act.equals("step.begun")) {
            open(journey.member, at, journey.isBack() ? "back" : journey.leg().step());
        } else if (act.equals("step.gave-up")) {
            open(journey.member, at, "attention");
        } else if (!act.endsWith(".last")) {
            open(journey.member, at, "");
        }
    }

    private void open(Member member, Instant at, String what) {
        open.put(member, new Stretch(at, at, what));
    }

    private void close(Member member, Instant at) {
        @Nullable Stretch before = open.remove(member);
        if (before != null && before.from().isBefore(at)) {
            stretches
                    .computeIfAbsent(member, first -> new ArrayList<>())
                    .add(new Stretch(before.from(), at, before.what()));
        }
    }
}
