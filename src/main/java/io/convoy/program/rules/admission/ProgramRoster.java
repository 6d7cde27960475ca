package io.convoy.program.rules.admission;

import io.convoy.common.base.ClusterName;
import io.convoy.program.rules.model.Program;
import io.convoy.program.rules.model.ProgramMember;
import io.convoy.program.rules.selection.SchedulingSubject;
import io.convoy.program.rules.windows.AgreedCutover;
import io.convoy.program.rules.windows.OpenTimesFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The clusters of a program (the schedule of a fleet's migration) in the order in which they are considered for
 * starting, wave by wave. It also holds how much of each concurrency limit each cluster uses. It is rebuilt whenever
 * the program or the inventory changes.
 *
 * <p>A {@code SchedulingSubject} is a cluster with its scheduling properties, and a member is such a cluster with its
 * wave and position. A slot is one limit for one group of clusters, such as one region, and a share is the amount that
 * a cluster uses of a slot.
 */
public final class ProgramRoster {

    private final Program program;
    private final List<ProgramMember> members;
    private final List<LimitSlot> slots;
    private final Prerequisites prerequisites;
    private final Map<ClusterName, ProgramMember> byName = new HashMap<>();
    private final List<ProgramMember> agreedMembers;
    private volatile @Nullable RosterIndex index;

    private ProgramRoster(
            Program program, List<ProgramMember> members, List<LimitSlot> slots, Prerequisites prerequisites) {
        this.prerequisites = prerequisites;
        this.program = program;
        this.members = List.copyOf(members);
        this.slots = List.copyOf(slots);
        members.forEach(member -> byName.put(member.cluster(), member));
        agreedMembers = members.stream()
                .filter(member -> member.agreed().isPresent())
                .sorted(Comparator.comparing(
                        member -> member.agreed().orElseThrow().cutover().from()))
                .toList();
    }

    /**
     * Builds the ordered list of clusters to migrate by assigning them to waves.
     *
     * @param fleet all clusters of the inventory; a cluster that a wave lists by name is included even if it is missing
     *     here
     */
    public static ProgramRoster of(Program program, List<SchedulingSubject> fleet) {
        List<WaveAssigner.WaveAssignment> assignments = WaveAssigner.assignClusters(program, fleet);
        LimitSlotRegistry slotRegistry =
                new LimitSlotRegistry(program.limits().bounds(), program.durationModelOrDefault());
        OpenTimesFactory openTimesFactory = new OpenTimesFactory(program.windows(), program.freezes());
        Prerequisites prerequisites = Prerequisites.of(
                program.dependencies(),
                assignments.stream().map(WaveAssigner.WaveAssignment::subject).toList());
        Map<ClusterName, AgreedCutover> cutovers = new HashMap<>();
        program.cutovers().forEach(cutover -> cutovers.put(cutover.cluster(), cutover));
        List<ProgramMember> members = new ArrayList<>();
        for (int index = 0; index < assignments.size(); index++) {
            SchedulingSubject subject = assignments.get(index).subject();
            members.add(new ProgramMember(
                    subject,
                    assignments.get(index).wave(),
                    index,
                    assignments.get(index).indexInWave(),
                    prerequisites.groupsByCluster().get(index),
                    slotRegistry.sharesOf(subject),
                    openTimesFactory.openTimesFor(subject),
                    Optional.ofNullable(cutovers.get(subject.name()))
                            .map(cutover -> cutover.resolve(subject.expected()))));
        }
        return new ProgramRoster(program, members, slotRegistry.allSlots(), prerequisites);
    }

    public Program program() {
        return program;
    }

    public List<ProgramMember> members() {
        return members;
    }

    /** Returns the places of the clusters in each group that {@link ProgramMember#afterGroups()} refers to. */
    public List<List<Integer>> prerequisiteGroups() {
        return Collections.unmodifiableList(prerequisites.groups());
    }

    Prerequisites prerequisites() {
        return prerequisites;
    }

    public int size() {
        return members.size();
    }

    public Optional<ProgramMember> findMember(ClusterName cluster) {
        return Optional.ofNullable(byName.get(cluster));
    }

    /**
     * Returns the fraction of each concurrency limit that the cluster uses while it migrates, keyed by the limit's
     * description.
     */
    public Map<String, Double> limitFractionsOf(ProgramMember member) {
        Map<String, Double> fractions = new HashMap<>();
        for (ProgramMember.LimitShare share : member.shares()) {
            LimitSlot slot = slots.get(share.slot());
            fractions.put(
                    slot.description(),
                    (double) share.amount() / Math.max(1, slot.bound().max()));
        }
        return fractions;
    }

    /** Returns whether the cluster counts towards this concurrency limit. */
    public boolean hasShareIn(ProgramMember member, LimitSlot slot) {
        return member.shares().stream()
                .anyMatch(share -> slots.get(share.slot()).equals(slot));
    }

    /**
     * Returns the clusters that have an agreed cutover date, earliest first. Admission considers them before all
     * others.
     */
    List<ProgramMember> agreedMembers() {
        return agreedMembers;
    }

    /**
     * Returns the precomputed sets of clusters that share a limit, window, wave or dependency. They are built on first
     * use, because few callers need them. No lock is needed, because concurrent callers build equal results.
     */
    RosterIndex index() {
        RosterIndex current = index;
        if (current == null) {
            current = new RosterIndex(this);
            index = current;
        }
        return current;
    }

    List<LimitSlot> slots() {
        return slots;
    }

    /**
     * Returns clusters that wait for each other in a cycle of dependencies or waves, or an empty list if there is no
     * cycle.
     */
    public List<ClusterName> findDependencyCycle() {
        return DependencyGraph.findCycle(DependencyGraph.buildWithWaveNodes(program, members, prerequisites.groups()))
                .stream()
                .filter(index -> index < members.size())
                .map(index -> members.get(index).cluster())
                .toList();
    }
}
