package io.convoy.engine.kafka.cutover;

import io.convoy.engine.kafka.clients.GroupMember;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tracks the members of consumer groups while clients are switched to the new brokers, to detect which consumers have
 * not restarted since the first poll.
 *
 * @param firstIds the member ids at the first poll
 * @param firstOrigins the {@linkplain GroupMember#stableKey group, client id and host} of each member at the first poll
 * @param present the members at the latest poll
 */
record MemberWatch(Set<String> firstIds, Set<String> firstOrigins, List<TrackedMember> present) {

    /**
     * A member that was present at the latest poll.
     *
     * @param absentAt the time of the last poll at which this member was absent, which instances of 0.4.0 need
     */
    record TrackedMember(GroupMember member, Instant absentAt) {}

    static MemberWatch begin(List<GroupMember> members, Instant now) {
        return new MemberWatch(
                members.stream().map(GroupMember::id).collect(Collectors.toSet()),
                members.stream().map(GroupMember::stableKey).collect(Collectors.toSet()),
                members.stream().map(member -> new TrackedMember(member, now)).toList());
    }

    MemberWatch update(List<GroupMember> members, Instant previousPoll) {
        Map<String, Instant> absentAt = new HashMap<>();
        present.forEach(tracked -> absentAt.put(tracked.member().id(), tracked.absentAt()));
        return new MemberWatch(
                firstIds,
                firstOrigins,
                members.stream()
                        .map(member -> new TrackedMember(member, absentAt.getOrDefault(member.id(), previousPoll)))
                        .toList());
    }

    Stream<GroupMember> findNotRestarted() {
        return present.stream().map(TrackedMember::member).filter(member -> firstIds.contains(member.id()));
    }

    /**
     * Finds members that have a new member id but the same group, client id and host as a member at the first poll.
     * They may have merely rejoined their group, without restarting.
     */
    Stream<GroupMember> findRejoined() {
        return findNew().map(TrackedMember::member).filter(member -> firstOrigins.contains(member.stableKey()));
    }

    Stream<TrackedMember> findNew() {
        return present.stream()
                .filter(tracked -> !firstIds.contains(tracked.member().id()));
    }
}
