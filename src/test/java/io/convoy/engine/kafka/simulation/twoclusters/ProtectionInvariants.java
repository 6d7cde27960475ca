package io.convoy.engine.kafka.simulation.twoclusters;

import io.convoy.engine.kafka.twoclusters.RecordSizeLimit;
import io.convoy.simulation.search.Invariant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;

/** Judges who may read the destination, and what a run leaves behind there. */
final class ProtectionInvariants {

    private static final List<String> PRINCIPALS = List.of(Client.PRINCIPAL, Estate.ANALYST, Estate.INTERN);

    private record Access(String principal, String topic) {}

    private final Estate estate;
    private final int initialTopicCount;

    /** A revocation may take until the source's retirement to arrive. */
    private final Set<Access> everGranted = new HashSet<>();

    private Set<Access> granted = Set.of();
    private Optional<Access> gained = Optional.empty();

    ProtectionInvariants(Estate estate) {
        this.estate = estate;
        this.initialTopicCount = estate.destination.topics.size();
        compareAccess();
    }

    /** Must follow each change of topics or ACLs, also within a call of Convoy. */
    void compareAccess() {
        granted = listAccess(estate.source).collect(Collectors.toSet());
        everGranted.addAll(granted);
        gained = gained.or(() -> findAccessBeyond(everGranted));
    }

    void throwIfBroken() {
        if (gained.isPresent()) {
            throw Invariant.PROTECTION.violated(
                    "access",
                    gained.get().principal() + " may read " + gained.get().topic() + " only in the destination");
        }
    }

    /** Checks a rollback that has had no step to undo. */
    void requireUntouchedDestination() {
        require(
                estate.options.isIntoExisting()
                        ? estate.destination.topics.size() == initialTopicCount
                        : !estate.destination.isAvailable(),
                "the rollback has undone nothing, although the destination was set up");
    }

    void checkEnd(boolean hasSucceeded) {
        RecordCluster destination = estate.destination;
        require(estate.worker.findMachine().filter(Machine::isRunning).isEmpty(), "MirrorMaker still runs");
        require((hasSucceeded ? destination : estate.source).quotas.isEmpty(), "MirrorMaker's quotas are left");
        require(
                estate.source.isRetired()
                        == (hasSucceeded && !estate.options.setup().keepsSource()),
                "the source is not as the run reports");
        requireOtherTenant();
        if (hasSucceeded) {
            gained = gained.or(() -> findAccessBeyond(granted));
            require(
                    estate.source.isRetired() || estate.source.quotas.isEmpty(),
                    "MirrorMaker's quotas are left in the source");
            estate.listMovedTopics().forEach(this::checkCopy);
        } else {
            require(estate.options.isIntoExisting() || !destination.isAvailable(), "the new cluster still runs");
        }
    }

    void requireOtherTenant() {
        require(
                !estate.options.isIntoExisting() || estate.destination.topics.containsKey(Estate.OTHER_TENANT),
                "another tenant's topic is gone");
    }

    private void checkCopy(RecordTopic original) {
        RecordTopic copy = estate.destination.topics.get(original.name);
        if (copy == null
                || copy.replicas < original.replicas
                || copy.isCompacted() != original.isCompacted()
                || !estate.destination.authorizer.allows(Client.PRINCIPAL, AclOperation.WRITE, original.name)) {
            throw Invariant.PROTECTION.violated(
                    "worse-topic",
                    original.name
                            + " lacks its replicas, its cleanup policy or its clients' rights in the destination");
        }
        require(
                copy.getNumber(RecordSizeLimit.KEY) == original.getNumber(RecordSizeLimit.KEY),
                original.name + " has not got its size limit back");
    }

    private Optional<Access> findAccessBeyond(Set<Access> allowed) {
        return listAccess(estate.destination)
                .filter(access -> !allowed.contains(access))
                .findFirst();
    }

    private static Stream<Access> listAccess(RecordCluster cluster) {
        return cluster.topics.keySet().stream()
                .filter(topic -> !topic.endsWith(".internal"))
                .flatMap(topic -> PRINCIPALS.stream()
                        .filter(principal -> cluster.authorizer.allows(principal, AclOperation.READ, topic))
                        .map(principal -> new Access(principal, topic)));
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw Invariant.LIVENESS.violated("wrong-end", problem);
        }
    }
}
