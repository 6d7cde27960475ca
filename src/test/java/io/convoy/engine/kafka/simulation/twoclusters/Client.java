package io.convoy.engine.kafka.simulation.twoclusters;

import io.convoy.common.base.SecretReference;
import io.convoy.inventory.applications.Application;
import io.convoy.inventory.applications.ClientPatterns;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.Owner;
import io.convoy.simulation.SimulatedWebhook;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;

/** One application: where its owner has pointed it, and what it has received. */
final class Client {

    static final String PRINCIPAL = "User:apps";

    final String name;
    final List<String> reads;
    final List<String> writes;

    /** The clusters that it is to read, even while it is idle. */
    final Set<RecordCluster> readsFrom = new LinkedHashSet<>();

    /** The cluster to which it is to write each topic. A topic whose producer is stopped is absent. */
    final Map<String, RecordCluster> writesTo = new TreeMap<>();

    final Map<RecordCluster, GroupConsumer> consumers = new LinkedHashMap<>();
    final Map<RecordCluster, Long> producerIds = new HashMap<>();
    final BitSet received = new BitSet();
    final Set<TopicPartition> receivedPartitions = new HashSet<>();
    final Outage idleness = new Outage();
    final Outage cutFromDestination = new Outage();

    /** Its consumers keep reading and committing, but stay behind the end. */
    final Outage lag = new Outage();

    /** Its consumer joins its group in the destination, but fails at the first record. */
    final Outage crashLoop = new Outage();

    /** The clusters in which it has polled or written successfully. */
    final Set<RecordCluster> workedIn = new HashSet<>();

    /** A topic that it writes in the cluster that it reads, although it is taken for a reader. */
    Optional<String> undeclaredOutput = Optional.empty();

    Optional<Checkpoints> checkpoints = Optional.empty();

    /** A cache has no group, and reads its topics from the beginning at each start. */
    boolean isCache;

    boolean isTransactional;
    boolean hasWebhook;
    int nextRecordBytes;

    /** Whether its owner has copied {@code auto.offset.reset=earliest} into its settings for the destination. */
    boolean resetsToEarliest;

    /** Its owner changes only the addresses. */
    boolean keepsDefaults;

    /** No ACL keeps it from writing. */
    boolean isSuperUser;

    Client(String name, List<String> reads, List<String> writes) {
        this.name = name;
        this.reads = new ArrayList<>(reads);
        this.writes = new ArrayList<>(writes);
    }

    boolean hasGroup() {
        return !reads.isEmpty() && !isCache;
    }

    void copySettings(String request) {
        checkpoints.ifPresent(stored -> stored.copyOfferedOffsets(request));
        resetsToEarliest |= !keepsDefaults && request.contains("auto.offset.reset=earliest");
    }

    void readOnly(List<RecordCluster> clusters) {
        readsFrom.clear();
        if (!reads.isEmpty()) {
            readsFrom.addAll(clusters);
        }
    }

    void startProducers(RecordCluster cluster, Predicate<String> isSelected) {
        writes.stream().filter(isSelected).forEach(topic -> writesTo.put(topic, cluster));
    }

    void stopProducers(RecordCluster cluster, Predicate<String> isSelected) {
        writes.stream().filter(isSelected).forEach(topic -> writesTo.remove(topic, cluster));
    }

    Application toDeclaration() {
        return new Application(
                name,
                Owner.UNKNOWN,
                hasWebhook
                        ? Optional.of(new MigrationTarget.Webhook(
                                new SecretReference(SimulatedWebhook.URL), Optional.empty()))
                        : Optional.empty(),
                List.of("*"),
                new ClientPatterns(
                        hasGroup() ? List.of(name) : List.of(),
                        List.of(),
                        List.of(),
                        isCache ? reads : List.of(),
                        writes,
                        List.of(),
                        List.of()));
    }

    @Override
    public String toString() {
        return name;
    }
}
