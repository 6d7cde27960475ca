package io.convoy.engine.kafka.connection;

import io.convoy.engine.kafka.model.NonConsumerGroup;
import io.convoy.engine.kafka.model.NonConsumerGroup.GroupKind;
import io.convoy.engine.kafka.model.ServiceGroup;
import io.convoy.inventory.model.KafkaService;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/**
 * Reads a cluster's groups: consumer groups of both the classic and the newer protocol, share groups and streams
 * groups.
 */
public final class GroupReader {

    private static final Set<GroupState> INACTIVE_STATES = Set.of(GroupState.EMPTY, GroupState.DEAD);

    /** The brokers of Amazon MSK and of Confluent run consumers of their own. */
    private static final List<String> VENDOR_PREFIXES =
            List.of("amazon.msk.canary.group.", "ConfluentTelemetryReporterSampler-");

    private GroupReader() {}

    static boolean isUserGroup(String name) {
        return VENDOR_PREFIXES.stream().noneMatch(name::startsWith);
    }

    public static List<String> listConsumerGroupNames(Admin admin, ClusterStateReader.FutureAwaiter awaiter) {
        return awaiter
                .await(admin.listGroups(ListGroupsOptions.forConsumerGroups()).all(), "listing groups")
                .stream()
                .map(GroupListing::groupId)
                .filter(GroupReader::isUserGroup)
                .toList();
    }

    public static Map<String, ConsumerGroupDescription> describeConsumerGroups(
            Admin admin, ClusterStateReader.FutureAwaiter awaiter) {
        return describeNamedGroups(listConsumerGroupNames(admin, awaiter), admin, awaiter);
    }

    static Map<String, ConsumerGroupDescription> describeNamedGroups(
            List<String> names, Admin admin, ClusterStateReader.FutureAwaiter awaiter) {
        // Convoy's Kafka user may be able to list a group that it is not authorized to describe. Await each description
        // separately, so that the error names that group.
        Map<String, ConsumerGroupDescription> descriptions = new TreeMap<>();
        new TreeMap<>(admin.describeConsumerGroups(names).describedGroups())
                .forEach((name, group) -> descriptions.put(name, awaiter.await(group, "describing group " + name)));
        return descriptions;
    }

    /** Lists the groups of Kafka Connect clusters and schema registries that have live members. */
    static List<ServiceGroup> listServiceGroups(
            Admin admin, ClusterStateReader.FutureAwaiter awaiter, Predicate<String> isRelevant) {
        Map<String, KafkaService.Kind> kinds = new TreeMap<>();
        awaiter.await(admin.listGroups().all(), "listing groups")
                .forEach(group -> KafkaService.Kind.ofGroupProtocol(group.protocol())
                        .ifPresent(kind -> kinds.put(group.groupId(), kind)));
        kinds.keySet().removeIf(isRelevant.negate());
        List<ServiceGroup> groups = new ArrayList<>();
        kinds.forEach((name, kind) -> {
            List<String> hosts = readMemberHosts(name, admin, awaiter);
            if (!hosts.isEmpty()) {
                groups.add(new ServiceGroup(kind, name, hosts));
            }
        });
        return groups;
    }

    private static List<String> readMemberHosts(String group, Admin admin, ClusterStateReader.FutureAwaiter awaiter) {
        try {
            return awaiter
                    .await(admin.describeClassicGroups(List.of(group)).all(), "describing group " + group)
                    .values()
                    .stream()
                    .flatMap(description -> description.members().stream())
                    .map(member -> member.host().replaceFirst("^/", ""))
                    .sorted()
                    .toList();
        } catch (UnreachableKafkaException e) {
            // The broker deletes an empty group without offsets, possibly between the listing and this request.
            if (e.getCause() instanceof GroupIdNotFoundException) {
                return List.of();
            }
            throw e;
        }
    }

    /** Lists the share and streams groups; empty before Kafka 4, which has none. */
    static List<NonConsumerGroup> listNonConsumerGroups(Admin admin, ClusterStateReader.FutureAwaiter awaiter) {
        ListGroupsOptions options = new ListGroupsOptions().withTypes(Set.of(GroupType.SHARE, GroupType.STREAMS));
        try {
            return awaiter.await(admin.listGroups(options).all(), "listing share and streams groups").stream()
                    .map(GroupReader::toNonConsumerGroup)
                    .sorted(Comparator.comparing(NonConsumerGroup::name))
                    .toList();
        } catch (UnreachableKafkaException e) {
            if (e.getCause() instanceof UnsupportedVersionException) {
                return List.of();
            }
            throw e;
        }
    }

    private static NonConsumerGroup toNonConsumerGroup(GroupListing group) {
        boolean isShareGroup = group.type().equals(Optional.of(GroupType.SHARE));

        return new NonConsumerGroup(
                group.groupId(), isShareGroup ? GroupKind.SHARE : GroupKind.STREAMS, hasMembers(group));
    }

    static boolean hasMembers(GroupListing group) {
        return group.groupState().filter(INACTIVE_STATES::contains).isEmpty();
    }
}
