package io.convoy.engine.kafka.simulation.twoclusters;

import io.convoy.engine.kafka.planning.MirrorMakerPlanBuilder;
import io.convoy.inventory.importer.binding.InventorySnippets;
import io.convoy.inventory.model.Cluster;
import io.convoy.simulation.search.Choice;
import io.convoy.simulation.search.Chosen;
import io.convoy.simulation.search.GateOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** What the seed chooses about the clusters, the clients and the target. */
record MoveOptions(String strategy, Chosen chosen, Setup setup) {

    static final String SOURCE_SUBNET = "127.48.1.";
    static final String DESTINATION_SUBNET = "127.48.2.";

    static final Choice TARGET = Choice.of("target", "existing", "new");
    private static final Choice APPLICATIONS = Choice.of("applications", "all", "all", "some", "none", "none");
    private static final Choice BROKERS = Choice.of("brokers", 1, 1, 3);
    private static final Choice LIBRARY = Choice.of("library", "java", "java", "librdkafka", "kafkajs");
    private static final Choice TRANSACTIONS = Choice.of("transactions", "no", "yes");
    private static final Choice EXTRA_CLIENT = Choice.of("extra-client", "none", "processor", "cache");
    private static final Choice ORDER_MATTERS = Choice.of("orderMatters", "none", "true", "false");
    private static final Choice KEEP_OLD_DATA = Choice.of("keepOldData", "none", "7d");
    private static final Choice TOMBSTONE_RETENTION = Choice.of("tombstone-retention", "1d", "1h", "10m");
    private static final Choice OFFSETS_RETENTION = Choice.of("offsets-retention", "7d", "1d", "2h");
    private static final Choice MIRROR_LAG = Choice.of("mirror-lag", "2s", "2s", "20s", "2m");

    /** A Connect cluster and a registry that Convoy cannot see, so that their owners confirm each step. */
    private static final Choice SERVICES = Choice.ofRare("services", "no", "yes", 6);

    static final List<Choice> CHOICES = List.of(
            TARGET,
            APPLICATIONS,
            BROKERS,
            LIBRARY,
            TRANSACTIONS,
            EXTRA_CLIENT,
            ORDER_MATTERS,
            KEEP_OLD_DATA,
            TOMBSTONE_RETENTION,
            OFFSETS_RETENTION,
            MIRROR_LAG,
            SERVICES);

    /** Its addresses are never dialled. */
    private static final String ENTRY = """
            kind: kafka
            version: 4.3.1
            environment: production
            metadata: {mode: kraft}
            datacenters: [{name: old, nodes: %s}]
            access: {contactPoints: ["%s1:9092"]}
            target: {%s}
            """;

    MoveOptions(String strategy, Chosen chosen) {
        this(strategy, chosen, Setup.SELF_RUN);
    }

    boolean isMirrored() {
        return strategy.equals(MirrorMakerPlanBuilder.STRATEGY);
    }

    boolean isIntoExisting() {
        return chosen.is(TARGET, "existing");
    }

    boolean hasApplications() {
        return !chosen.is(APPLICATIONS, "none");
    }

    boolean hasWebhook() {
        return GateOptions.hasWebhook(chosen);
    }

    boolean declaresAll() {
        return chosen.is(APPLICATIONS, "all");
    }

    int brokers() {
        return chosen.number(BROKERS);
    }

    ClientLibrary library() {
        return ClientLibrary.valueOf(chosen.text(LIBRARY).toUpperCase(Locale.ROOT));
    }

    boolean usesTransactions() {
        return chosen.is(TRANSACTIONS, "yes");
    }

    boolean hasProcessor() {
        return chosen.is(EXTRA_CLIENT, "processor") || hasConnect();
    }

    /** In written scenarios, the processor can be a Connect cluster without an API, whose workers Convoy does not see. */
    private boolean hasConnect() {
        return chosen.is(EXTRA_CLIENT, "connect");
    }

    /** In written scenarios, a reader can keep its own checkpoints. */
    boolean hasCheckpoints() {
        return chosen.is(EXTRA_CLIENT, "checkpoints");
    }

    /** In written scenarios, a topic can have two writers. */
    boolean hasSecondWriter() {
        return chosen.is(EXTRA_CLIENT, "second-writer");
    }

    /** Only written scenarios have a shared dead-letter topic. */
    boolean hasDeadLetters() {
        return chosen.is(EXTRA_CLIENT, "dead-letters");
    }

    /** The plan of a drain-out warns that it leaves a cache's data behind. */
    boolean hasCache() {
        return chosen.is(EXTRA_CLIENT, "cache") && isMirrored();
    }

    /** Returns what the manual promises. Compacted topics are always ordered. */
    boolean ordersAllTopics() {
        return chosen.is(ORDER_MATTERS, "true") || (chosen.is(ORDER_MATTERS, "none") && hasApplications());
    }

    Duration tombstoneRetention() {
        return chosen.duration(TOMBSTONE_RETENTION);
    }

    /** Returns the destination's {@code offsets.retention.minutes}, which a new cluster inherits. */
    Duration offsetsRetention() {
        return isIntoExisting() ? chosen.duration(OFFSETS_RETENTION) : Duration.ofDays(7);
    }

    Duration mirrorLag() {
        return chosen.duration(MIRROR_LAG);
    }

    Cluster createEntry(int workers) {
        List<String> target = new ArrayList<>(List.of("strategy: " + strategy));
        if (isIntoExisting()) {
            target.add("existing: true, datacenters: [{name: new}]");
            target.add("access: {contactPoints: [\"" + DESTINATION_SUBNET + "1:9092\"]"
                    + (setup.destination() == Setup.Manager.IAM
                            ? ", securityProtocol: SASL_SSL, saslMechanism: AWS_MSK_IAM}"
                            : "}"));
            if (isMirrored()) {
                target.add("workers: "
                        + IntStream.rangeClosed(1, workers)
                                .mapToObj("{name: mirror-%d, address: 127.48.3.%1$d}"::formatted)
                                .toList());
            }
        } else {
            target.add(
                    "datacenters: [{name: new, replaces: old, nodes: " + listNodes("new", DESTINATION_SUBNET) + "}]");
            if (setup.source() == ImitatedService.SERVERLESS) {
                target.add(
                        "settings: {authorizer.class.name: org.apache.kafka.metadata.authorizer.StandardAuthorizer}");
            }
            if (workers > 1) {
                target.add("mirrorWorkers: " + workers);
            }
        }
        if (setup.isPartial()) {
            target.add(setup.selection().yaml);
        }
        if (hasConnect()) {
            target.add("services: [{name: billing, kind: connect}]");
        } else if (chosen.is(SERVICES, "yes")) {
            target.add("services: [{name: sync, kind: connect}, {name: registry, kind: schema-registry}]");
        }
        target.addAll(GateOptions.listTargetKeys(chosen, ORDER_MATTERS, KEEP_OLD_DATA));
        return InventorySnippets.readCluster(
                ENTRY.formatted(listNodes("old", SOURCE_SUBNET), SOURCE_SUBNET, String.join(", ", target)));
    }

    private List<String> listNodes(String datacenter, String subnet) {
        return IntStream.rangeClosed(1, brokers())
                .mapToObj(id -> "{name: %s-%d, address: %s%2$d, rack: r%2$d}".formatted(datacenter, id, subnet))
                .toList();
    }
}
