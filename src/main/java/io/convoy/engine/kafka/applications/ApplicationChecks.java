package io.convoy.engine.kafka.applications;

import static io.convoy.engine.kafka.applications.LastRecords.join;

import io.convoy.common.base.Plurals;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.engine.kafka.services.ConnectMove;
import io.convoy.engine.kafka.twoclusters.GroupWaivers;
import io.convoy.migration.execution.notes.StepObjection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Reads from both clusters what stands against the next stage of one application's move. */
record ApplicationChecks(CutoverPoll poll, ApplicationUse application, ApplicationMove move) {

    String from() {
        return move.isReturning() ? poll.step().destination() : poll.step().source();
    }

    String to() {
        return move.isReturning() ? poll.step().source() : poll.step().destination();
    }

    LastRecords lastRecords() {
        return poll.lastRecords(from(), to());
    }

    /** Returns whether the application is a consumer of a drain-out that joins the destination without leaving the source. */
    boolean readsBoth() {
        return !poll.isMirrored() && !application.isWriter() && !move.isReturning();
    }

    /** With MirrorMaker, the readers of a returning writer stay in the destination, so its records need not arrive anywhere. */
    private boolean returnsBehindMirror() {
        return poll.isMirrored() && move.isReturning();
    }

    List<GroupState> listActiveGroups(String datacenter) {
        return poll.clusters().readConsumption(datacenter).groups().stream()
                .filter(group -> application.groups().contains(group.name()) && group.hasMembers())
                .toList();
    }

    /** Returns whether it only reads, and every group that was seen in the source still has members there. */
    boolean isStillReadingSource() {
        return !application.isWriter()
                && listActiveGroups(poll.step().source()).stream()
                        .map(GroupState::name)
                        .toList()
                        .containsAll(move.subscriptions().keySet());
    }

    /** Lists the ordered topics of the application's whole unit. */
    Set<String> listOrderedTopics() {
        Set<String> topics = new TreeSet<>();
        if (!returnsBehindMirror()) {
            poll.graph()
                    .listUnit(application)
                    .forEach(member -> topics.addAll(poll.graph().listOrderedWrites(member)));
        }
        return topics;
    }

    /** Lists the topics that need only arrive up to the application's stop. Connect's state topics may have any name, but are compacted. */
    private Set<String> listTopicsAwaitedUntilStop() {
        if (returnsBehindMirror()) {
            return Set.of();
        }
        Set<String> topics = poll.graph().listSharedDeadLetters(application);
        if (!application.connectClusters().isEmpty()) {
            poll.clusters().listTopics(from()).stream()
                    .filter(TopicDefinition::isCompacted)
                    .forEach(topic -> topics.add(topic.name()));
        }
        return topics;
    }

    private List<StepObjection> checkConnect(Function<ConnectMove, List<StepObjection>> check) {
        return LastRecords.withoutWaived(
                application.connectClusters().stream()
                        .map(service -> new ConnectMove(
                                service, poll.context(), poll.clusters().openServices()))
                        .map(check)
                        .flatMap(List::stream)
                        .toList(),
                poll.context());
    }

    List<StepObjection> recordConnectors() {
        return move.isReturning() ? List.of() : checkConnect(ConnectMove::recordConnectors);
    }

    List<StepObjection> checkBeforeAsking() {
        Set<String> awaited = listOrderedTopics();
        awaited.addAll(listTopicsAwaitedUntilStop());
        if (poll.isMirrored() && !move.isReturning()) {
            poll.graph().listUnit(application).forEach(member -> awaited.addAll(member.reads()));
        }
        return join(lastRecords().findLongBacklogs(awaited), findUnreadInput());
    }

    /** A returning writer's last record in the destination must precede the copy of its next one. */
    List<StepObjection> checkStop() {
        return join(
                findRemainingMembers(),
                lastRecords()
                        .findGrowing(
                                returnsBehindMirror() ? poll.graph().listOrderedWrites(application) : Set.of(),
                                move.since()));
    }

    List<StepObjection> checkBeforeRelease() {
        return join(
                join(findRemainingMembers(), StopOffsets.findOutstanding(this, listTopicsAwaitedUntilStop())),
                join(lastRecords().findOutstanding(listOrderedTopics(), move.since()), findUnreadInput()));
    }

    /** Nothing is copied in a drain-out, so an application must finish its input before it leaves a cluster. */
    private List<StepObjection> findUnreadInput() {
        return poll.isMirrored() || readsBoth()
                ? List.of()
                : lastRecords().findUnread(application.reads(), application.groups()::contains, group -> 0);
    }

    private List<StepObjection> findRemainingMembers() {
        return join(findRemainingConsumers(), checkConnect(connect -> connect.checkStop(from())));
    }

    private List<StepObjection> findRemainingConsumers() {
        return LastRecords.withoutWaived(
                listActiveGroups(from()).stream()
                        .map(group -> GroupWaivers.toObjection(
                                group.name(),
                                "still has " + Plurals.format(group.members(), "member") + " in " + from()
                                        + ": stop it there"))
                        .toList(),
                poll.context());
    }

    /** Finds the signs that a released application still uses the cluster that it has left. */
    List<StepObjection> findRelapses() {
        List<StepObjection> lateWrites = new ArrayList<>();
        lastRecords().sumEnds(move.finalEnds().keySet()).forEach((topic, end) -> {
            if (!end.equals(move.finalEnds().get(topic))) {
                lateWrites.add(LastRecords.toObjection(
                        topic,
                        "was written in " + from()
                                + " after its producers were released, so records may be out of order"));
            }
        });
        return join(
                readsBoth()
                        ? findAbsentGroups(listActiveGroups(from()).stream()
                                .map(GroupState::name)
                                .toList())
                        : findRemainingMembers(),
                lateWrites);
    }

    List<StepObjection> checkArrival() {
        return join(
                join(findRelapses(), checkConnect(connect -> connect.checkStart(to(), !move.isReturning()))),
                join(
                        findAbsentGroups(move.subscriptions().keySet()),
                        lastRecords().findGrowing(listAbandonedTopics(), Instant.EPOCH)));
    }

    private Set<String> listAbandonedTopics() {
        return returnsBehindMirror() ? Set.of() : poll.listAbandonedTopics(application);
    }

    private List<StepObjection> findAbsentGroups(Collection<String> groups) {
        String prefix = move.isReturning() ? "" : poll.step().prefix().orElse("");
        List<StepObjection> absent = new ArrayList<>();
        for (String name : groups) {
            Optional<GroupState> group =
                    poll.clusters().readConsumption(to()).findGroup(name).filter(GroupState::hasMembers);
            Set<String> missing = new TreeSet<>();
            move.subscriptions().getOrDefault(name, Set.of()).forEach(topic -> missing.add(prefix + topic));
            group.ifPresent(active -> missing.removeAll(active.assignedTopics()));
            if (group.isEmpty() || !missing.isEmpty()) {
                absent.add(GroupWaivers.toObjection(
                        name,
                        (group.isEmpty()
                                        ? "has no member"
                                        : "does not read " + MigrationBlocker.abbreviateList(missing))
                                + " in " + to()));
            }
        }
        return LastRecords.withoutWaived(absent, poll.context());
    }

    /** Returns what the clusters have shown of an application that has passed {@link #checkArrival}; it may be nothing. */
    List<String> describeArrival() {
        List<String> evidence = new ArrayList<>(move.evidence());
        List<String> active =
                listActiveGroups(to()).stream().map(GroupState::name).toList();
        if (!active.isEmpty()) {
            evidence.add("Active in " + to() + ": " + MigrationBlocker.abbreviateList(active));
        }
        Set<String> quiet = lastRecords().sumEnds(listAbandonedTopics()).keySet();
        if (!quiet.isEmpty()) {
            evidence.add("No write in " + from() + " for at least " + LastRecords.QUIET_TIME.toSeconds() + " s: "
                    + MigrationBlocker.abbreviateList(quiet));
        }
        return evidence;
    }
}
