package io.convoy.engine.kafka.connection;

import io.convoy.engine.kafka.model.Batches;
import io.convoy.engine.kafka.model.TopicDefinition;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsResult;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** The admin operations on a cluster in which Convoy is one tenant, so that a refusal is an expected answer. */
public record TenantAdmin(Admin admin, ClusterStateReader.FutureAwaiter awaiter) {

    /** A single request for thousands of topics would exceed the request timeout. */
    public static final int TOPICS_PER_REQUEST = 200;

    /**
     * The cluster's answer to a trial creation of topics.
     *
     * @param settings the effective settings that each accepted topic would have
     */
    public record Validation(Map<String, Map<String, String>> settings, Map<String, ApiException> refusals) {}

    /** Describes those of the topics that exist, with the login's rights. It fails if one may not be described. */
    public Map<String, TopicDescription> describeTopics(Collection<String> names) {
        Map<String, TopicDescription> topics = new TreeMap<>();
        admin.describeTopics(names, new DescribeTopicsOptions().includeAuthorizedOperations(true))
                .topicNameValues()
                .forEach((name, result) -> {
                    String action = "describing topic " + name;
                    if (!(findRefusal(result, action).orElse(null) instanceof UnknownTopicOrPartitionException)) {
                        topics.put(name, awaiter.await(result, action));
                    }
                });
        return topics;
    }

    public Set<String> listTopicNames() {
        return new TopicNameReader(admin, awaiter).listNames();
    }

    /** Asks whether the cluster would create the topics with exactly these settings. It changes nothing. */
    public Validation validateTopics(List<TopicDefinition> topics) {
        Validation validation = new Validation(new TreeMap<>(), new TreeMap<>());
        for (List<TopicDefinition> batch : Batches.split(topics, TOPICS_PER_REQUEST)) {
            CreateTopicsResult result =
                    admin.createTopics(toNewTopics(batch), new CreateTopicsOptions().validateOnly(true));
            for (TopicDefinition topic : batch) {
                String action = "validating topic " + topic.name();
                KafkaFuture<Config> config = result.config(topic.name());
                findRefusal(config, action)
                        .ifPresentOrElse(refusal -> validation.refusals().put(topic.name(), refusal), () -> validation
                                .settings()
                                .put(
                                        topic.name(),
                                        awaiter.await(config, action).entries().stream()
                                                .filter(entry -> entry.value() != null)
                                                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value))));
            }
        }
        return validation;
    }

    /** Creates the topics, and reports the id of each one that the cluster has not refused. */
    public void createTopics(List<TopicDefinition> topics, BiConsumer<String, Uuid> onCreated) {
        CreateTopicsResult result = admin.createTopics(toNewTopics(topics));
        result.values().forEach((name, creation) -> {
            String action = "creating topic " + name;
            if (findRefusal(creation, action).isEmpty()) {
                onCreated.accept(name, awaiter.await(result.topicId(name), action));
            }
        });
    }

    private static List<NewTopic> toNewTopics(List<TopicDefinition> topics) {
        return topics.stream()
                .map(topic -> new NewTopic(topic.name(), topic.partitions(), (short) topic.replicationFactor())
                        .configs(topic.settings()))
                .toList();
    }

    /** Returns whether the topic has never been written to, and has the request's partitions and, as its own, the request's settings. */
    public boolean isUnusedResultOf(TopicDefinition request, TopicDescription topic) {
        Set<Map.Entry<String, String>> settings = new ExistingTopics(admin, awaiter)
                .describeConfigs(List.of(topic.name())).values().stream()
                        .flatMap(config -> config.entries().stream())
                        .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG
                                && entry.value() != null)
                        .map(entry -> Map.entry(entry.name(), entry.value()))
                        .collect(Collectors.toSet());
        return topic.partitions().size() == request.partitions()
                && settings.containsAll(request.settings().entrySet())
                && isUnused(topic);
    }

    /** Returns whether the topic has never been written to. */
    public boolean isUnused(TopicDescription topic) {
        Map<TopicPartition, OffsetSpec> request = topic.partitions().stream()
                .collect(Collectors.toMap(
                        info -> new TopicPartition(topic.name(), info.partition()), info -> OffsetSpec.latest()));
        return awaiter.await(admin.listOffsets(request).all(), "asking for offsets").values().stream()
                .allMatch(end -> end.offset() == 0);
    }

    /** Lists the groups of all kinds, each with whether it has members. */
    public Map<String, Boolean> listGroups() {
        Map<String, Boolean> groups = new TreeMap<>();
        awaiter.await(admin.listGroups().all(), "listing groups")
                .forEach(group -> groups.put(group.groupId(), GroupReader.hasMembers(group)));
        groups.keySet().removeIf(name -> !GroupReader.isUserGroup(name));
        return groups;
    }

    /** Describes the consumer groups that the login may describe. */
    Map<String, ConsumerGroupDescription> describeVisibleGroups(List<String> names) {
        Map<String, ConsumerGroupDescription> groups = new TreeMap<>();
        admin.describeConsumerGroups(names).describedGroups().forEach((name, result) -> {
            String action = "describing group " + name;
            if (findRefusal(result, action)
                    .filter(refusal ->
                            refusal instanceof AuthorizationException || refusal instanceof GroupIdNotFoundException)
                    .isEmpty()) {
                groups.put(name, awaiter.await(result, action));
            }
        });
        return groups;
    }

    /** Returns the topics for which each group has committed offsets. It omits the groups that the login may not describe. */
    public Map<String, Set<String>> readCommittedTopics(Collection<String> groups) {
        ListConsumerGroupOffsetsResult result = admin.listConsumerGroupOffsets(
                groups.stream().collect(Collectors.toMap(group -> group, group -> new ListConsumerGroupOffsetsSpec())));
        Map<String, Set<String>> topics = new TreeMap<>();
        groups.forEach(group -> readIfAllowed(
                        result.partitionsToOffsetAndMetadata(group), "reading the offsets of group " + group)
                .ifPresent(offsets -> topics.put(
                        group,
                        offsets.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet()))));
        return topics;
    }

    /** Lists the transactional ids that the login may describe; none before Kafka 3.0. */
    public Set<String> listTransactionalIds() {
        return readIfAllowed(admin.listTransactions().all(), "listing transactions").stream()
                .flatMap(Collection::stream)
                .map(TransactionListing::transactionalId)
                .collect(Collectors.toSet());
    }

    /** Returns the login's rights on the cluster; empty if the brokers do not report them. */
    public Optional<Set<AclOperation>> readClusterRights() {
        return readIfAllowed(
                admin.describeCluster(new DescribeClusterOptions().includeAuthorizedOperations(true))
                        .authorizedOperations(),
                "describing the login's rights");
    }

    /** Reads the ACLs and SCRAM users, as far as the cluster lists them to this login. Quotas are left to its owner. */
    public AccessRules readRules() {
        return new AccessRules(
                readIfAllowed(admin.describeAcls(AclBindingFilter.ANY).values(), "asking for ACLs")
                        .map(Set::copyOf),
                Map.of(),
                readIfAllowed(admin.describeUserScramCredentials().users(), "asking for users")
                        .map(Set::copyOf)
                        .orElse(Set.of()));
    }

    private <T> Optional<T> readIfAllowed(KafkaFuture<T> result, String action) {
        return findRefusal(result, action).isPresent()
                ? Optional.empty()
                : Optional.ofNullable(awaiter.await(result, action));
    }

    /** Returns the cluster's definite refusal of a request. Other failures, such as a timeout or a failed login, are thrown. */
    Optional<ApiException> findRefusal(KafkaFuture<?> result, String action) {
        try {
            awaiter.await(result, action);
            return Optional.empty();
        } catch (UnreachableKafkaException e) {
            Throwable cause = result.toCompletionStage()
                    .toCompletableFuture()
                    .handle((value, thrown) -> thrown == null ? e : ExceptionUtils.getRootCause(thrown))
                    .getNow(e);
            boolean isUnknownTopic =
                    cause instanceof UnknownTopicOrPartitionException || cause instanceof UnknownTopicIdException;
            if (cause instanceof ApiException refusal
                    && !(cause instanceof AuthenticationException)
                    && (isUnknownTopic || !(cause instanceof RetriableException))) {
                return Optional.of(refusal);
            }
            throw e;
        }
    }
}
