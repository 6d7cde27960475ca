package io.convoy.engine.kafka.offsets;

import static java.util.Objects.requireNonNull;

import io.convoy.engine.kafka.connection.ClientIdentities;
import io.convoy.engine.kafka.connection.GroupOffsetAdmin;
import io.convoy.engine.kafka.connection.GroupOffsetAdmin.Group;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.LiveTopicLogs;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.run.StepContext;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/** One attempt to move some groups in one direction: it reads them, translates, commits, and reads them again. */
final class GroupTransfer {
    /** A standalone consumer shows only by its commits, which come every 5 s by default. */
    private static final Duration STANDALONE_QUIET_TIME = Duration.ofSeconds(6);

    private final MirrorRoute route;
    private final boolean isForward;
    private final Set<String> brokenCopies;
    private final StepContext context;
    private final TopicAndGroupAdmin source;
    private final TopicAndGroupAdmin destination;
    private final GroupOffsetAdmin from;
    private final GroupOffsetAdmin to;
    private final String fromName;
    private final String toName;
    private final Map<String, GroupMove> moves = new TreeMap<>();

    static GroupTransfer toDestination(KafkaConnections connections, MirrorRoute route, StepContext context) {
        return new GroupTransfer(connections, route, true, Set.of(), context);
    }

    static GroupTransfer toSource(
            KafkaConnections connections, MirrorRoute route, Set<String> brokenCopies, StepContext context) {
        return new GroupTransfer(connections, route, false, brokenCopies, context);
    }

    private GroupTransfer(
            KafkaConnections connections,
            MirrorRoute route,
            boolean isForward,
            Set<String> brokenCopies,
            StepContext context) {
        this.route = route;
        this.isForward = isForward;
        this.brokenCopies = brokenCopies;
        this.context = context;
        this.source = connections.getTopicAdminForSide(context, route.source());
        this.destination = connections.getTopicAdminForSide(context, route.destination());
        this.from = (isForward ? source : destination).groupOffsetAdmin();
        this.to = (isForward ? destination : source).groupOffsetAdmin();
        this.fromName = isForward ? route.source() : route.destination();
        this.toName = isForward ? route.destination() : route.source();
    }

    Map<String, GroupMove> rehearse(Set<String> names) {
        translate(from.read(names, this::refuse), (name, group) -> group.offsets())
                .forEach((name, group) -> {
                    moves.put(name, group.toMove(toName));
                    EmptyPartitions.save(context.notes(), name, group.emptyPartitions());
                });
        to.read(names, this::refuse);
        return moves;
    }

    Map<String, GroupMove> move(Set<String> names) {
        Map<String, Group> leaving = from.read(names, this::refuse);
        Map<String, Group> joining = to.read(leaving.keySet(), this::refuse);
        joining.forEach((name, group) -> decideWithoutTranslation(name, requireNonNull(leaving.get(name)), group)
                .ifPresent(move -> moves.put(name, move)));
        leaving.keySet().removeAll(moves.keySet());

        Map<String, Map<PartitionId, OffsetAndMetadata>> commits = new TreeMap<>();
        translate(leaving, this::listPositions).forEach((name, translation) -> {
            boolean isStandalone =
                    requireNonNull((isForward ? leaving : joining).get(name)).isStandalone();
            GroupMove move = isStandalone ? translation.toStandaloneMove(toName) : translation.toMove(toName);
            moves.put(name, move);
            if (move.status() == GroupMove.Status.MOVED || isWaived(name)) {
                commits.put(name, selectOffsets(name, translation, requireNonNull(joining.get(name))));
            }
        });
        to.commit(commits).forEach(this::refuse);
        commits.keySet().removeIf(name -> requireNonNull(moves.get(name)).status() != GroupMove.Status.MOVED);

        from.read(commits.keySet(), this::refuse).forEach((name, current) -> {
            GroupMove move = requireNonNull(moves.get(name));
            Map<PartitionId, OffsetAndMetadata> given =
                    new HashMap<>(requireNonNull(joining.get(name)).offsets());
            given.putAll(requireNonNull(commits.get(name)));
            MovedGroup note = new MovedGroup(
                    isForward,
                    MovedGroup.digest(requireNonNull(leaving.get(name)).offsets()),
                    MovedGroup.digest(given),
                    context.now(),
                    move.detail(),
                    move.rereads(),
                    Optional.of(move.mayStartElsewhere()));
            note.saveTo(context.notes(), name);
            if (isForward) {
                GivenOffsets.save(context.notes(), name, given);
            }
            moves.put(name, confirm(note, current));
        });
        return moves;
    }

    /** See {@link GroupOffsetMover#fillSourceOffsets}. A group that runs in the source has chosen its positions. */
    Map<String, GroupMove> fillSourceOffsets(Set<String> names) {
        Map<String, Group> leaving = from.read(names, this::refuse);
        Map<String, Map<PartitionId, OffsetAndMetadata>> commits = new TreeMap<>();
        to.read(leaving.keySet(), this::refuse).forEach((name, joining) -> {
            if (!joining.isActive() && !isForeign(name)) {
                commits.put(name, readMissingStarts(requireNonNull(leaving.get(name)), joining));
            }
        });
        commits.values().removeIf(Map::isEmpty);
        commits.forEach((name, offsets) -> moves.put(
                name,
                new GroupMove(
                        GroupMove.Status.MOVED,
                        "starts at the oldest record of "
                                + MigrationBlocker.abbreviateList(List.copyOf(offsets.keySet()))
                                + ", where it had no offset in " + toName,
                        0)));
        to.commit(commits).forEach(this::refuse);
        return moves;
    }

    private Map<PartitionId, OffsetAndMetadata> readMissingStarts(Group leaving, Group joining) {
        Set<PartitionId> missing = leaving.offsets().keySet().stream()
                .flatMap(copy ->
                        route
                                .findOriginal(copy.topic())
                                .map(topic -> new PartitionId(topic, copy.partition()))
                                .stream())
                .filter(original -> !joining.offsets().containsKey(original))
                .collect(Collectors.toSet());
        Map<PartitionId, OffsetAndMetadata> starts = new TreeMap<>();
        if (!missing.isEmpty()) {
            new LiveTopicLogs(source)
                    .openRecords()
                    .readBounds(missing.stream().map(PartitionId::topic).collect(Collectors.toSet()))
                    .forEach((partition, bounds) -> starts.put(partition, new OffsetAndMetadata(bounds.start())));
            starts.keySet().retainAll(missing);
        }
        return starts;
    }

    private boolean isForeign(String group) {
        return ClientIdentities.findForeign(context.notes())
                .filter(foreign -> foreign.groups().contains(group))
                .isPresent();
    }

    /** Returns the result for a group that has already moved, or that cannot move now. */
    private Optional<GroupMove> decideWithoutTranslation(String name, Group leaving, Group joining) {
        if (isForeign(name)) {
            return Optional.of(GroupMove.refused("belongs to another tenant in " + route.destination()));
        }
        if (leaving.isActive() && !isWaived(name)) {
            return Optional.of(stillReads());
        }
        Optional<MovedGroup> note = MovedGroup.find(context.notes(), name);
        if (note.isPresent() && note.get().forward() == isForward) {
            if (!MovedGroup.hasCommittedSince(note.get().left(), leaving)) {
                return Optional.of(confirm(note.get(), leaving));
            }
            if (MovedGroup.hasCommittedSince(note.get().given(), joining)) {
                return Optional.of(GroupMove.refused(
                        "has read in both clusters since it was moved; check its offsets in " + toName));
            }
        }
        if (note.isPresent()
                && note.get().forward()
                && !isForward
                && !MovedGroup.hasCommittedSince(note.get().given(), leaving)
                && !joining.offsets().isEmpty()
                && !readsBrokenCopy(leaving)) {
            MovedGroup returned = note.get().reverse("has read nothing in " + fromName + " and keeps its offsets");
            returned.saveTo(context.notes(), name);
            return Optional.of(confirm(returned, leaving));
        }
        if (listPositions(name, leaving).isEmpty()) {
            return Optional.of(new GroupMove(GroupMove.Status.MOVED, "has no offsets to move", 0));
        }
        if (isForward
                && note.isEmpty()
                && !joining.offsets().isEmpty()
                && listPositions(name, leaving).keySet().stream()
                        .map(route::toCopy)
                        .noneMatch(joining.offsets()::containsKey)) {
            return Optional.of(GroupMove.refused("a group of that name reads other topics in " + toName));
        }
        return joining.isActive()
                ? Optional.of(
                        GroupMove.refused("has started in " + toName + " before its offsets were set; stop it there"))
                : Optional.empty();
    }

    /** Kafka deletes a topic's offsets with the topic, so even a group that has read nothing may need new ones. */
    private boolean readsBrokenCopy(Group leaving) {
        return leaving.offsets().keySet().stream()
                .flatMap(copy -> route.findOriginal(copy.topic()).stream())
                .anyMatch(brokenCopies::contains);
    }

    /** Releases a group whose offsets are committed, provided that it has stayed stopped. */
    private GroupMove confirm(MovedGroup note, Group leaving) {
        if (leaving.isActive() || MovedGroup.hasCommittedSince(note.left(), leaving)) {
            return stillReads();
        }
        return leaving.isStandalone() && context.now().isBefore(note.at().plus(STANDALONE_QUIET_TIME))
                ? GroupMove.pending("commits without members, so its offsets in " + fromName
                        + " must stay unchanged for " + STANDALONE_QUIET_TIME.toSeconds() + " s")
                : note.toMove();
    }

    private GroupMove stillReads() {
        return GroupMove.pending("still reads in " + fromName);
    }

    /** Only a translation rewinds the source, and not if Convoy did not set the offsets: they may be MirrorMaker's estimates. */
    private Map<PartitionId, OffsetAndMetadata> selectOffsets(
            String name, GroupTranslation translation, Group joining) {
        Map<PartitionId, OffsetAndMetadata> offsets = new HashMap<>(translation.offsets());
        boolean mayBeEstimates =
                !isForward && MovedGroup.find(context.notes(), name).isEmpty();
        joining.offsets().forEach((partition, present) -> {
            if (mayBeEstimates || translation.restarts(partition)) {
                offsets.computeIfPresent(
                        partition, (key, offset) -> offset.offset() > present.offset() ? offset : present);
            }
        });
        if (isWaived(name) && MovedGroup.find(context.notes(), name).isEmpty()) {
            // The operator may have set these by hand.
            offsets.keySet().removeAll(joining.offsets().keySet());
        }
        return offsets;
    }

    private Map<PartitionId, OffsetAndMetadata> listPositions(String name, Group group) {
        return isForward ? EmptyPartitions.addTo(group.offsets(), context.notes(), name) : group.offsets();
    }

    private Map<String, GroupTranslation> translate(
            Map<String, Group> groups, BiFunction<String, Group, Map<PartitionId, OffsetAndMetadata>> toOffsets) {
        Map<String, GroupTranslation> translations = new TreeMap<>();
        if (groups.isEmpty()) {
            return translations;
        }
        Map<String, Set<String>> topicsByGroup = new HashMap<>();
        groups.forEach((name, group) -> topicsByGroup.put(
                name,
                Stream.concat(
                                group.assignedTopics().stream(),
                                toOffsets.apply(name, group).keySet().stream().map(PartitionId::topic))
                        .collect(Collectors.toSet())));
        Set<String> topics = topicsByGroup.values().stream()
                .flatMap(Set::stream)
                .flatMap(topic -> isForward ? Stream.of(topic) : route.findOriginal(topic).stream())
                .collect(Collectors.toSet());
        OffsetTranslator translator =
                new OffsetTranslator(route, new LiveTopicLogs(source), new LiveTopicLogs(destination), isForward);
        OffsetTranslator.Partitions partitions = translator.readPartitions(topics);
        groups.forEach((name, group) -> translations.put(
                name,
                new GroupTranslation(
                        toOffsets.apply(name, group),
                        requireNonNull(topicsByGroup.get(name)),
                        partitions,
                        brokenCopies)));
        Map<LogPosition, TranslatedOffset> results = translator.translate(translations.values().stream()
                .flatMap(group -> group.positions().stream())
                .toList());
        Set<LogPosition> interleaved = new HashSet<>(translator.findInterleaved(results));
        if (isForward) {
            interleaved.addAll(findPastOwnRecords(results, topics));
        }
        translations.values().forEach(group -> group.complete(results, interleaved));
        return translations;
    }

    /** Where all groups move at once, none has used the destination yet, so their pause is not prolonged by a scan. */
    private List<LogPosition> findPastOwnRecords(Map<LogPosition, TranslatedOffset> results, Set<String> topics) {
        TopicOwnership known = TopicOwnership.load(context.notes());
        TopicOwnership ownership = known.ofApplications().isEmpty()
                ? known
                : new OwnRecordScanner(
                                route, new LiveTopicLogs(source), new LiveTopicLogs(destination), context.notes())
                        .refresh(topics::contains);
        return results.entrySet().stream()
                .filter(result -> ownership.hasOwnRecordBefore(
                        result.getKey().partition().copy().id(),
                        result.getValue().offset()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** A waived group gets the offsets that can be found, which is better than leaving it to auto.offset.reset. */
    private boolean isWaived(String group) {
        return StepObjections.isWaived(context, "group:" + group);
    }

    private void refuse(String group, String reason) {
        moves.put(group, GroupMove.refused(reason));
    }
}
