package io.convoy.migration.plan.model;

import io.convoy.inventory.model.KafkaService;
import io.convoy.migration.plan.model.StepTrait.Flag;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The steps that migrate an Apache Kafka cluster to a second, separate cluster. Each cluster is identified by the name
 * of its datacenter.
 */
public sealed interface TwoClusterStep extends Step {

    /**
     * Waits until exactly these brokers form a separate cluster with the given id, and checks that their effective
     * settings match those of the source cluster.
     *
     * @param settings the values that the plan sets instead of the source's; absent in plans that earlier Convoy
     *     releases stored
     */
    record FoundCluster(
            String datacenter, String clusterId, List<PlannedBroker> brokers, Optional<Map<String, String>> settings)
            implements TwoClusterStep {

        public FoundCluster {
            brokers = List.copyOf(brokers);
            settings = settings.map(values -> Collections.unmodifiableMap(new TreeMap<>(values)));
        }

        @Override
        public StepTraits traits() {
            return StepTraits.of(StepTrait.LossIfSkipped.ofBrokerSettings(datacenter))
                    .withIf(settings.isPresent(), Flag.VERIFIES);
        }
    }

    /**
     * Checks that the existing cluster with this id answers, and repeats the planning checks: no name collides, and the
     * cluster would accept every topic.
     *
     * @param adoptedTopics the ids, by name, of the empty topics there that the run fills
     */
    record CheckExistingCluster(
            String datacenter, String clusterId, MakeTopics topics, Optional<Map<String, String>> adoptedTopics)
            implements TwoClusterStep {
        public CheckExistingCluster {
            adoptedTopics = adoptedTopics.map(ids -> Collections.unmodifiableMap(new TreeMap<>(ids)));
        }

        @Override
        public StepTraits traits() {
            return StepTraits.of(Flag.VERIFIES);
        }
    }

    /** Deletes from an existing cluster the topics, by their ids, and the ACLs that this run has created there. */
    @DestroysData
    record ClearDestination(String datacenter) implements TwoClusterStep {
        @Override
        public StepTraits traits() {
            return StepTraits.NONE;
        }
    }

    /** Deletes from an existing cluster the topics that this run has created for MirrorMaker's own state. */
    record DropMirrorTopics(String datacenter) implements TwoClusterStep {
        @Override
        public StepTraits traits() {
            return StepTraits.NONE;
        }
    }

    /**
     * Creates every non-internal topic of the source in the destination, with the same partition count and
     * configuration.
     *
     * @param forCopies settings that replace the source's while MirrorMaker copies to a topic
     * @param prefix the name prefix of the topics to which MirrorMaker copies, or empty if topics keep their names
     */
    record MakeTopics(
            String source, String destination, Optional<Map<String, String>> forCopies, Optional<String> prefix)
            implements TwoClusterStep {

        public MakeTopics {
            forCopies = forCopies.map(values -> Collections.unmodifiableMap(new TreeMap<>(values)));
        }

        /** Creates a step that copies all topic settings unchanged. */
        public MakeTopics(String source, String destination) {
            this(source, destination, Optional.empty(), Optional.empty());
        }

        @Override
        public StepTraits traits() {
            return StepTraits.NONE;
        }
    }

    /**
     * Copies the source's ACLs, quotas and users to the destination. An operator must confirm that any which Convoy
     * cannot copy are not needed.
     *
     * @param export present if Convoy creates no ACLs, but lists them for the destination's owner
     */
    record CopyAccess(String source, String destination, Optional<Export> export) implements TwoClusterStep {

        /** What the destination's owner makes of the listed rules. */
        public enum Export {
            /** ACLs, which Convoy compares with the list. */
            ACLS,
            /** Policies outside Kafka, which Convoy cannot read. */
            POLICIES
        }

        public CopyAccess(String source, String destination) {
            this(source, destination, Optional.empty());
        }

        @Override
        public boolean waitsForOperator() {
            return true;
        }

        @Override
        public StepTraits traits() {
            return StepTraits.NONE;
        }
    }

    /**
     * Deletes from the destination cluster the topics that also exist in the source cluster, provided that they hold no
     * unread records in the destination.
     */
    @DestroysData
    record DropTopics(String source, String destination) implements TwoClusterStep {
        @Override
        public StepTraits traits() {
            return StepTraits.NONE;
        }
    }

    /**
     * Waits until every consumer group that is active in the source also consumes the same topics in the destination.
     */
    record ReadBoth(String source, String destination) implements TwoClusterStep {
        @Override
        public StepTraits traits() {
            return StepTraits.NONE;
        }
    }

    /**
     * Waits until no record is written to the cluster between two polls, which are separated by the duration {@code
     * apart}.
     */
    record AwaitQuiet(String datacenter, Duration apart) implements TwoClusterStep {
        @Override
        public Optional<Duration> findQuietTime() {
            return Optional.of(apart);
        }

        @Override
        public StepTraits traits() {
            return StepTraits.of(Flag.VERIFIES);
        }
    }

    /**
     * Waits until records arrive in the cluster, or until an operator confirms that the producers are currently idle.
     */
    record AwaitWrites(String datacenter) implements TwoClusterStep {
        @Override
        public boolean waitsForOperator() {
            return true;
        }

        @Override
        public StepTraits traits() {
            return StepTraits.of(Flag.VERIFIES);
        }
    }

    /**
     * Waits until every consumer group has committed the end offsets of its partitions, and no record was written for
     * the duration {@code apart}.
     */
    record DrainTopics(String datacenter, Duration apart) implements TwoClusterStep {
        @Override
        public Optional<Duration> findQuietTime() {
            return Optional.of(apart);
        }

        @Override
        public StepTraits traits() {
            return StepTraits.NONE;
        }
    }

    /** Ends the move from a cluster that keeps running. It needs the same proofs as the deletion of its brokers. */
    record LeaveSource(String datacenter) implements TwoClusterStep {
        @Override
        public StepTraits traits() {
            return StepTraits.of(Flag.VERIFIES, Flag.KEEPS_SOURCE);
        }
    }

    /** Waits until no consumer group and no Kafka Connect cluster has a live member in the cluster. */
    record LeaveGroups(String datacenter) implements TwoClusterStep {
        @Override
        public StepTraits traits() {
            return StepTraits.NONE;
        }
    }

    /**
     * Waits until MirrorMaker has copied every partition of the source to the destination.
     *
     * @param behind 0 to require a complete copy, or {@link #NOTED_ENDS}. Older plans have a number of records, which now means the same.
     */
    record MirrorTopics(String source, String destination, long behind) implements TwoClusterStep {

        /** The copy must pass end offsets that were noted shortly before. */
        public static final long NOTED_ENDS = 1;

        @Override
        public StepTraits traits() {
            return StepTraits.of(Flag.RELIES_ON_MIRROR, new StepTrait.Throttled(Optional.empty()));
        }
    }

    /**
     * Gives the source's stopped consumer groups the offsets of their next records in the destination. As an undo, it
     * moves them back.
     *
     * @param prefix the name prefix of copied topics, or an empty string if topics keep their names
     * @param apart zero for a rehearsal, which commits nothing; otherwise the time between two attempts
     * @param groupPrefix limits the step to the groups whose names start with it; only Convoy 0.3.0 planned that
     */
    record TranslateGroups(
            String source, String destination, String prefix, Duration apart, Optional<String> groupPrefix)
            implements TwoClusterStep {
        /** Creates a step for all groups. */
        public TranslateGroups(String source, String destination, String prefix, Duration apart) {
            this(source, destination, prefix, apart, Optional.empty());
        }

        @Override
        public StepTraits traits() {
            return StepTraits.NONE;
        }

        /** Returns false for a trial, and for the step that moves only a service's groups. */
        public boolean movesAllGroups() {
            return !apart.isZero() && groupPrefix.isEmpty();
        }
    }

    /**
     * Waits until these consumer groups consume, in the destination, the copies of the topics that they read in the
     * source.
     */
    record ReadThere(String source, String destination, String prefix, List<String> groups) implements TwoClusterStep {
        public ReadThere {
            groups = List.copyOf(groups);
        }

        @Override
        public StepTraits traits() {
            return StepTraits.NONE;
        }
    }

    /**
     * Waits until the topics have stopped growing in the cluster {@code from}, and their last records have arrived.
     *
     * @param mirrored whether records arrive when MirrorMaker has copied them, rather than when every group has read them
     */
    record AwaitLastRecords(String from, String to, TopicSelection topics, boolean mirrored) implements TwoClusterStep {
        @Override
        public StepTraits traits() {
            return StepTraits.of(Flag.VERIFIES);
        }
    }

    /**
     * Asks and proves each of the cluster's applications separately, in the order that their topics demand.
     *
     * @param prefix the name prefix of MirrorMaker's copies, which may be an empty string; absent in a drain-out
     * @param ordered the topics whose order is kept, besides those of Kafka Streams and those that an application names
     * @param sinkGroupPrefix the beginning of the names of the groups that move with Kafka Connect
     * @param connectClusters the Connect clusters that move as applications; absent if they have steps of their own
     * @param deadLetterTopics the topics in which only each writer's own records stay in order
     */
    record MoveApplications(
            String source,
            String destination,
            Optional<String> prefix,
            Scope scope,
            TopicSelection ordered,
            Optional<String> sinkGroupPrefix,
            Optional<List<PlannedService>> connectClusters,
            Optional<List<String>> deadLetterTopics)
            implements TwoClusterStep {

        /** Which applications move, and where. */
        public enum Scope {
            /** Those that only read may move to the destination, until an operator confirms the step. */
            READERS,
            ALL,
            /** All return to the source. */
            BACK
        }

        @Override
        public WorkInFlight workToWindDown() {
            return WorkInFlight.STOPPED_CLIENTS;
        }

        /** An application must be able to go back under a hold, and after the end of a window. */
        @Override
        public boolean canBeInterrupted() {
            return false;
        }

        @Override
        public boolean waitsForOperator() {
            return scope == Scope.READERS;
        }

        @Override
        public StepTraits traits() {
            return StepTraits.of(Flag.VERIFIES, Flag.ASKS_CLIENTS, Flag.MOVES_APPLICATIONS);
        }
    }

    /**
     * Records a service's connectors or schemas, and waits until its owner has stopped it in the cluster.
     *
     * @param copiedTo the cluster to which MirrorMaker must then have copied the service's last records; empty if nothing is copied
     */
    record StopService(PlannedService service, String datacenter, Optional<String> copiedTo) implements TwoClusterStep {
        @Override
        public StepTraits traits() {
            return StepTraits.of(Flag.ASKS_CLIENTS, new StepTrait.SwitchesService(service.kind(), service.name()));
        }
    }

    /**
     * Waits until a service runs in the cluster, with the connectors or the schema ids that it had in the source.
     *
     * @param prefix the name prefix of the topics that hold the service's state in this cluster, which may be an empty string; absent if its state was not copied
     */
    record StartService(PlannedService service, String datacenter, Optional<String> prefix) implements TwoClusterStep {
        @Override
        public StepTraits traits() {
            return StepTraits.of(
                            Flag.VERIFIES,
                            Flag.ASKS_CLIENTS,
                            new StepTrait.SwitchesService(service.kind(), service.name()))
                    .withIf(
                            service.kind() == KafkaService.Kind.SCHEMA_REGISTRY,
                            new StepTrait.LossIfSkipped(
                                    "schemas",
                                    service.name(),
                                    "Records whose schema id is unknown to the moved registry, or names another schema there"));
        }
    }
}
