package io.convoy.engine.kafka.acls;

import io.convoy.engine.kafka.acls.TopicVisibility.BrokerLogs;
import io.convoy.engine.kafka.connection.ClusterStateReader;
import io.convoy.engine.kafka.connection.ExistingTopics;
import io.convoy.engine.kafka.connection.OptionalCall;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.inventory.model.NameFilter;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Determines which topics Convoy's Kafka user can see in a cluster, and which operations the ACLs allow it. It changes
 * nothing in the cluster.
 */
public final class AclReader {

    /**
     * A topic name that no specific ACL is expected to match. Describing it shows whether Convoy's Kafka user may see
     * arbitrary topics.
     */
    private static final String PROBE_TOPIC = "convoy-visibility-probe";

    private static final String WILDCARD = "*";

    /**
     * The timeout for reading the brokers' log directories. It is short because Kafka lists a dead broker as live for
     * some seconds, and a request to that broker gets no response.
     */
    private static final int LOG_DIRS_TIMEOUT_MILLIS = 4_000;

    private final Admin admin;
    private final ClusterStateReader.FutureAwaiter awaiter;

    public AclReader(Admin admin, ClusterStateReader.FutureAwaiter awaiter) {
        this.admin = admin;
        this.awaiter = awaiter;
    }

    /**
     * Finds the topics that ACLs hide from Convoy's Kafka user, by comparing the topic listing with the log directories
     * of all live brokers.
     */
    public TopicVisibility readVisibility() {
        Set<Integer> liveBrokers = listLiveBrokers();
        return readVisibility(liveBrokers, liveBrokers, Set.of());
    }

    /**
     * Finds the topics that ACLs hide from Convoy's Kafka user, by comparing the topic listing with the log directories
     * of the given brokers. A broker that is down is reported as not read.
     *
     * @param previouslyHidden topics that an earlier call found to be hidden; they are checked again even if no log
     *     directory shows them now
     */
    public TopicVisibility readVisibility(Collection<Integer> brokers, Set<String> previouslyHidden) {
        return readVisibility(brokers, listLiveBrokers(), previouslyHidden);
    }

    private TopicVisibility readVisibility(
            Collection<Integer> requestedBrokers, Set<Integer> liveBrokers, Set<String> previouslyHidden) {
        List<BrokerLogs> brokers = readLogDirectories(requestedBrokers, liveBrokers);
        Set<String> listed = listTopics();
        Set<String> unlisted = new HashSet<>(previouslyHidden);
        brokers.forEach(broker -> unlisted.addAll(broker.bytesByTopic().keySet()));
        unlisted.removeAll(listed);
        return new TopicVisibility(brokers, findDenied(unlisted), findDeniedPatterns(listed));
    }

    /** Reads the operations that Convoy's Kafka user may perform on the cluster and on each topic that it can list. */
    public LoginRights readRights() {
        return readRights(topic -> true, readVisibility());
    }

    /** Reads the rights on these topics of a cluster that is left for another, and that may refuse to show its log directories. */
    public LoginRights readSourceRights(NameFilter topics) {
        return readRights(
                topics::matches,
                OptionalCall.attempt(this::readVisibility)
                        .orElseGet(() -> readVisibility(List.of(), Set.of()))
                        .select(topics));
    }

    private LoginRights readRights(Predicate<String> isSelected, TopicVisibility visibility) {
        Set<AclOperation> onCluster = awaiter.await(
                admin.describeCluster(new DescribeClusterOptions().includeAuthorizedOperations(true))
                        .authorizedOperations(),
                "describing the login's rights on the cluster");
        Map<String, Set<AclOperation>> onTopics = new HashMap<>();
        new ExistingTopics(admin, awaiter)
                .awaitTopics(
                        admin.describeTopics(
                                        listTopics().stream().filter(isSelected).toList(),
                                        new DescribeTopicsOptions().includeAuthorizedOperations(true))
                                .topicNameValues(),
                        name -> name,
                        "describing the login's rights on topics")
                .forEach((name, topic) -> Optional.ofNullable(topic.authorizedOperations())
                        .filter(operations -> !operations.isEmpty())
                        .ifPresent(operations -> onTopics.put(name, operations)));
        return new LoginRights(
                Optional.ofNullable(onCluster).filter(operations -> !operations.isEmpty()), onTopics, visibility);
    }

    private Set<Integer> listLiveBrokers() {
        return awaiter.await(admin.describeCluster().nodes(), "describing the cluster").stream()
                .map(Node::id)
                .collect(Collectors.toSet());
    }

    private Set<String> listTopics() {
        return awaiter.await(
                admin.listTopics(new ListTopicsOptions().listInternal(true)).names(), "listing topics");
    }

    private List<BrokerLogs> readLogDirectories(Collection<Integer> requestedBrokers, Set<Integer> liveBrokers) {
        Map<Integer, KafkaFuture<Map<String, LogDirDescription>>> futures = admin.describeLogDirs(
                        requestedBrokers.stream().filter(liveBrokers::contains).toList(),
                        new DescribeLogDirsOptions().timeoutMs(LOG_DIRS_TIMEOUT_MILLIS))
                .descriptions();
        return requestedBrokers.stream()
                .sorted()
                .map(id -> Optional.ofNullable(futures.get(id))
                        .map(future -> toBrokerLogs(id, future))
                        .orElseGet(() -> new BrokerLogs(id, Map.of(), Optional.of("the broker is down"))))
                .toList();
    }

    private BrokerLogs toBrokerLogs(int id, KafkaFuture<Map<String, LogDirDescription>> future) {
        String action = "describing the log directories of broker " + id;
        if (awaitError(future, action, RetriableException.class::isInstance).isPresent()) {
            return new BrokerLogs(id, Map.of(), Optional.of("the broker did not answer"));
        }
        Map<String, Long> bytes = new HashMap<>();
        Set<String> offline = new TreeSet<>();
        awaiter.await(future, action).forEach((path, directory) -> {
            directory
                    .replicaInfos()
                    .forEach((partition, replica) -> bytes.merge(partition.topic(), replica.size(), Long::sum));
            if (directory.error() != null) {
                offline.add(path);
            }
        });
        return new BrokerLogs(
                id,
                bytes,
                offline.isEmpty() ? Optional.empty() : Optional.of("offline: " + String.join(", ", offline)));
    }

    /**
     * Returns the topic patterns that Convoy's Kafka user may not describe. The candidates are the wildcard and every
     * topic pattern in the cluster's ACLs. Each is tested by describing one matching topic name. That topic need not
     * exist, because Kafka checks the authorization first.
     */
    private Set<String> findDeniedPatterns(Set<String> listed) {
        KafkaFuture<Collection<AclBinding>> acls =
                admin.describeAcls(AclBindingFilter.ANY).values();
        Optional<Throwable> error = awaitError(
                acls,
                "listing ACLs",
                cause -> cause instanceof SecurityDisabledException
                        || cause instanceof UnknownServerException
                        || cause instanceof ClusterAuthorizationException
                        || cause instanceof InvalidRequestException
                        || cause instanceof UnsupportedVersionException);
        if (error.isPresent()) {
            // If security is disabled, no topic is hidden. Any other error means that the authorizer cannot list its
            // ACLs, so any topic may be hidden.
            return error.get() instanceof SecurityDisabledException ? Set.of() : Set.of(WILDCARD);
        }
        Map<String, String> patternByProbe = new HashMap<>(Map.of(PROBE_TOPIC, WILDCARD));
        for (AclBinding acl : awaiter.await(acls, "listing ACLs")) {
            ResourcePattern pattern = acl.pattern();
            if (pattern.resourceType() == ResourceType.TOPIC && pattern.patternType() == PatternType.PREFIXED) {
                patternByProbe.put(pattern.name() + PROBE_TOPIC, pattern.name() + WILDCARD);
            } else if (pattern.resourceType() == ResourceType.TOPIC
                    && !pattern.name().equals(WILDCARD)) {
                patternByProbe.put(pattern.name(), pattern.name());
            }
        }
        patternByProbe.keySet().removeAll(listed);
        patternByProbe.keySet().retainAll(findDenied(patternByProbe.keySet()));
        return new HashSet<>(patternByProbe.values());
    }

    private Set<String> findDenied(Set<String> topics) {
        Set<String> denied = new HashSet<>();
        admin.describeTopics(List.copyOf(topics)).topicNameValues().forEach((topic, future) -> awaitError(
                        future,
                        "describing topic " + topic,
                        cause -> cause instanceof TopicAuthorizationException
                                || cause instanceof UnknownTopicOrPartitionException
                                || cause instanceof InvalidTopicException)
                .filter(TopicAuthorizationException.class::isInstance)
                .ifPresent(cause -> denied.add(topic)));
        return denied;
    }

    /** Waits for the future and returns its error if that is an expected one. Any other error is thrown. */
    private Optional<Throwable> awaitError(KafkaFuture<?> future, String action, Predicate<Throwable> isExpected) {
        try {
            awaiter.await(future, action);
            return Optional.empty();
        } catch (UnreachableKafkaException e) {
            return Optional.of(future.toCompletionStage()
                    .toCompletableFuture()
                    .handle((value, thrown) ->
                            Optional.ofNullable(thrown instanceof CompletionException ? thrown.getCause() : thrown))
                    .getNow(Optional.empty())
                    .filter(isExpected)
                    .orElseThrow(() -> e));
        }
    }
}
