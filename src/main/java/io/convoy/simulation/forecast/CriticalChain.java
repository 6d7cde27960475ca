package io.convoy.simulation.forecast;

import io.convoy.program.decide.WithholdReason;
import io.convoy.program.model.ProgramMember;
import io.convoy.simulation.run.SimulationResult;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the critical chain of a simulated fleet migration, which is the sequence of clusters that determines its end.
 * It traces which cluster waited for which, from the cluster that ended last back to the start.
 */
final class CriticalChain {

    private final SimulationResult result;
    private final DelayRecorder delayRecorder;
    private final Set<ProgramMember> visited = new HashSet<>();

    private CriticalChain(SimulationResult result, DelayRecorder delayRecorder) {
        this.result = result;
        this.delayRecorder = delayRecorder;
    }

    /** Returns the critical chain in chronological order. */
    static List<ChainLink> of(SimulationResult result, DelayRecorder delayRecorder) {
        return new CriticalChain(result, delayRecorder).traceBack();
    }

    private List<ChainLink> traceBack() {
        Deque<ChainLink> chain = new ArrayDeque<>();
        Optional<ProgramMember> current = result.roster().members().stream()
                .filter(member -> result.endOf(member).isPresent())
                .max(Comparator.comparing(member -> result.endOf(member).orElseThrow()));
        while (current.isPresent() && visited.add(current.get())) {
            ProgramMember member = current.get();
            Instant start = result.startOf(member).orElse(result.start());
            Optional<DelayCause> cause = findCause(member, start);
            chain.addFirst(new ChainLink(
                    member.cluster(),
                    start,
                    result.endOf(member).orElseThrow(),
                    cause.map(DelayCause::description).orElseGet(() -> describeLastDelay(member))));
            current = cause.map(DelayCause::member);
        }
        return List.copyOf(chain);
    }

    private record DelayCause(ProgramMember member, String description) {}

    /**
     * Searches the periods in which a cluster waited to start, latest first, for one that ended because another cluster
     * finished.
     */
    private Optional<DelayCause> findCause(ProgramMember member, Instant start) {
        List<DelayRecorder.Delay> delays = delayRecorder.delaysOf(member).stream()
                .filter(delay -> delay.since().isBefore(start))
                .toList();
        Instant delayEnd = start;
        for (int index = delays.size() - 1; index >= 0; index--) {
            DelayRecorder.Delay delay = delays.get(index);
            Optional<ProgramMember> blockingCluster = findBlockingCluster(member, delay.withholdReason(), delayEnd);
            if (blockingCluster.isPresent()) {
                return blockingCluster.map(
                        other -> new DelayCause(other, describeCause(delay.withholdReason(), other)));
            }
            delayEnd = delay.since();
        }
        return Optional.empty();
    }

    private Optional<ProgramMember> findBlockingCluster(
            ProgramMember waitingCluster, WithholdReason withholdReason, Instant at) {
        if (withholdReason instanceof WithholdReason.Closed) {
            // The cluster waited for a maintenance window, so no other cluster caused the delay, even if one happens to
            // finish at the instant when the window opens.
            return Optional.empty();
        }
        Stream<ProgramMember> candidates = withholdReason instanceof WithholdReason.AtLimit limit
                ? result.roster().findMembersUnderLimit(limit.limit())
                : result.roster().members().stream();
        return candidates
                .filter(member -> !member.equals(waitingCluster) && !visited.contains(member))
                .filter(member -> result.endOf(member)
                        .filter(end -> releasesAt(member, end, at))
                        .isPresent())
                .findFirst();
    }

    /**
     * Returns whether {@code at} is a time at which clusters that waited for this cluster may start. That is either
     * {@code end}, when its migration ended, or the end of the observation period (soak) of the cluster or of its wave.
     */
    private static boolean releasesAt(ProgramMember member, Instant end, Instant at) {
        Duration clusterSoak = member.wave().clusterSoakDuration();
        Duration waveSoak = member.wave().soak().orElse(Duration.ZERO);
        return end.equals(at)
                || end.plus(clusterSoak).equals(at)
                || end.plus(waveSoak).equals(at);
    }

    private static String describeCause(WithholdReason withholdReason, ProgramMember other) {
        if (withholdReason instanceof WithholdReason.AtLimit limit) {
            return limit.limit() + ", until " + other + " released its share";
        }
        if (withholdReason instanceof WithholdReason.WaveAfter wave) {
            return "wave " + wave.precedingWave() + ", which ended with " + other;
        }
        if (withholdReason instanceof WithholdReason.Soaking) {
            return "the soak of " + other;
        }
        if (withholdReason instanceof WithholdReason.Pilots pilots) {
            return "the pilots of wave " + pilots.wave().name() + ", the last of which was " + other;
        }
        return withholdReason instanceof WithholdReason.After
                ? "its predecessor " + other
                : other + " (" + withholdReason.kind() + ")";
    }

    private String describeLastDelay(ProgramMember member) {
        return delayRecorder.delaysOf(member).stream()
                .reduce((first, last) -> last)
                .map(DelayRecorder.Delay::withholdReason)
                .map(WithholdReason::description)
                .map(Objects::toString)
                .orElse("nothing");
    }
}
