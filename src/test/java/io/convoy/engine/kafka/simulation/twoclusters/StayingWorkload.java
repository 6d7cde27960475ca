package io.convoy.engine.kafka.simulation.twoclusters;

import io.convoy.simulation.ConvoyLink;
import io.convoy.simulation.VirtualTime;
import io.convoy.simulation.search.Choice;
import io.convoy.simulation.search.Fault;
import io.convoy.simulation.search.Invariant;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;

/** The busy topics and groups that a move must leave alone: another team's, and those of the source's service. */
final class StayingWorkload {
    private static final String GROUP = "accounting";
    private static final String LEDGER = "ledger";
    private static final String SPANNING_GROUP = "explorer";
    private static final Choice READ_TIME = Choice.of("for", "1m", "40m", "4h");
    private static final Duration WRITE_INTERVAL = Duration.ofMinutes(4);

    private final Estate estate;
    private final RecordCluster source;
    private final Map<String, List<RecordLog>> logsByGroup = new TreeMap<>();
    private Optional<String> forbiddenChange = Optional.empty();

    StayingWorkload(Estate estate) {
        this.estate = estate;
        this.source = estate.source;
        if (estate.options.setup().isPartial()) {
            addReader(GROUP, List.of(createTopic(LEDGER), createTopic("orders.legacy")));
            source.authorizer.acls.add(
                    Authorizer.createAcl("User:" + GROUP, AclPermissionType.ALLOW, AclOperation.ALL, LEDGER + "*"));
        }
        source.service
                .findOwnTopic()
                .map(this::createTopic)
                .filter(log -> source.service == ImitatedService.MSK)
                .ifPresent(canary -> {
                    addReader(ImitatedService.CANARY_GROUP, List.of(canary));
                    if (estate.options.isIntoExisting()) {
                        estate.destination.getOrCreateGroup(ImitatedService.CANARY_GROUP).assignment =
                                Optional.of(Set.of());
                    }
                });
        work();
    }

    private RecordLog createTopic(String name) {
        return estate.stayingTopics
                .computeIfAbsent(name, key -> source.createTopic(name, 1, estate.options.brokers(), Map.of()))
                .logs
                .get(0);
    }

    private void addReader(String group, List<RecordLog> logs) {
        logsByGroup.put(group, logs);
        source.getOrCreateGroup(group).assignment =
                Optional.of(logs.stream().map(log -> log.id).collect(Collectors.toSet()));
    }

    void begin(ConvoyLink link) {
        if (!estate.options.setup().equals(Setup.SELF_RUN)) {
            VirtualTime.every(WRITE_INTERVAL, this::work);
            link.observeChanges(change -> forbiddenChange =
                    forbiddenChange.or(() -> Optional.of(change).filter(this::isForbidden)));
        }
    }

    /** In the source, Convoy may only throttle MirrorMaker and give the moved groups their offsets back. */
    private boolean isForbidden(String change) {
        return change.contains(" in " + source)
                && !change.startsWith("limits ")
                && !change.startsWith("calls the webhook")
                && !(change.startsWith("commits ")
                        && estate.stayingTopics.keySet().stream().noneMatch(change::contains));
    }

    /** The groups always lag by one record, so a drain-out that waited for them would never end. */
    private void work() {
        if (source.isAvailable()) {
            logsByGroup.forEach((group, logs) ->
                    logs.forEach(log -> source.getOrCreateGroup(group).commit(log.id, log.end)));
            estate.stayingTopics
                    .values()
                    .forEach(topic -> topic.logs.get(0).append(Payload.of("key", "stays"), RecordLog.NO_PRODUCER_ID));
        }
    }

    List<Fault> listFaults() {
        return estate.options.setup().isPartial()
                ? List.of(
                        Fault.of("create-staying-topic", chosen -> createTopic(LEDGER + "-2")),
                        Fault.of("read-across", chosen -> readAcross(chosen.duration(READ_TIME)), READ_TIME))
                : List.of();
    }

    private void readAcross(Duration time) {
        source.getOrCreateGroup(SPANNING_GROUP).assignment =
                Optional.of(Set.of(new TopicPartition(LEDGER, 0), new TopicPartition(Estate.ORDERS, 0)));
        VirtualTime.after(time, () -> source.groups.remove(SPANNING_GROUP));
    }

    /** Checks the moment at which the run leaves the source. */
    void checkDeparture() {
        require(!source.groups.containsKey(SPANNING_GROUP), "a group that stays still reads a moved topic");
    }

    void throwIfTouched() {
        forbiddenChange.ifPresent(change -> require(false, "Convoy " + change));
        require(
                !estate.options.setup().keepsSource()
                        || source.brokers.values().stream().noneMatch(broker -> broker.isStopped),
                "a broker of the source is stopped");
        require(
                Collections.disjoint(estate.stayingTopics.keySet(), estate.destination.topics.keySet()),
                "a staying topic is in the destination");
        require(!estate.destination.groups.containsKey(GROUP), "a staying group is in the destination");
        require(
                estate.destination.authorizer.acls.stream()
                        .noneMatch(acl -> acl.entry().principal().endsWith(GROUP)),
                "a staying principal has rights in the destination");
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw Invariant.PROTECTION.violated("rest-touched", problem);
        }
    }
}
