package io.convoy.program.decide;

import io.convoy.base.ClusterName;
import io.convoy.program.model.Member;
import io.convoy.program.model.Program;
import io.convoy.program.selection.Subject;
import io.convoy.program.times.Calendars;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The clusters of a program in admission order, wave by wave, with each cluster's share of the limits. It is rebuilt
 * whenever the program or the inventory changes.
 */
public final class Roster {

    private final Program program;
    private final List<Member> members;
    private final List<Slot> slots;
    private final Map<ClusterName, Member> byName = new HashMap<>();

    private Roster(Program program, List<Member> members, List<Slot> slots) {
        this.program = program;
        this.members = List.copyOf(members);
        this.slots = List.copyOf(slots);
        members.forEach(member -> byName.put(member.cluster(), member));
    }

    /**
     * Builds the roster by assigning clusters to waves.
     *
     * @param fleet all clusters of the inventory; a cluster that the program names becomes a member even if it is
     *     missing here
     */
    public static Roster of(Program program, List<Subject> fleet) {
        List<Membership.Seat> seats = Membership.of(program, fleet);
        Slots slots = new Slots(program.limits().bounds(), program.paceOrUsual());
        Calendars calendars = new Calendars(program.windows(), program.freezes());
        List<List<Integer>> after = Precedence.of(program, seats);
        List<Member> members = new ArrayList<>();
        for (int place = 0; place < seats.size(); place++) {
            Subject subject = seats.get(place).subject();
            members.add(new Member(
                    subject,
                    seats.get(place).wave(),
                    place,
                    seats.get(place).placeInWave(),
                    after.get(place),
                    slots.sharesOf(subject),
                    calendars.of(subject)));
        }
        return new Roster(program, members, slots.all());
    }

    public Program program() {
        return program;
    }

    public List<Member> members() {
        return members;
    }

    public int size() {
        return members.size();
    }

    public Optional<Member> find(ClusterName cluster) {
        return Optional.ofNullable(byName.get(cluster));
    }

    /**
     * Returns the members that count towards a limit, which is identified by its description in {@link
     * WithholdReason.AtLimit}.
     */
    public Stream<Member> takers(String limit) {
        return members.stream().filter(member -> member.shares().stream()
                .anyMatch(share -> slots.get(share.slot()).words().equals(limit)));
    }

    /** Returns the fraction of each limit that a member uses while it migrates, keyed by the limit's description. */
    public Map<String, Double> parts(Member member) {
        Map<String, Double> parts = new HashMap<>();
        for (Member.Share share : member.shares()) {
            Slot slot = slots.get(share.slot());
            parts.put(
                    slot.words(),
                    (double) share.amount() / Math.max(1, slot.bound().most()));
        }
        return parts;
    }

    List<Slot> slots() {
        return slots;
    }

    /**
     * Returns clusters that wait for each other in a cycle of dependencies or waves, or an empty list if there is no
     * cycle.
     */
    public List<ClusterName> ring() {
        return Precedence.ring(Precedence.withWaves(program, members)).stream()
                .filter(place -> place < members.size())
                .map(place -> members.get(place).cluster())
                .toList();
    }
}
