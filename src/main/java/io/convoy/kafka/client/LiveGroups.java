package io.convoy.kafka.client;

import io.convoy.kafka.model.OtherGroup;
import io.convoy.kafka.model.OtherGroup.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/**
 * Reads a cluster's groups: consumer groups of both the classic and the newer protocol, share groups and streams
 * groups.
 */
public final class LiveGroups {

    private static final Set<GroupState> EMPTY = Set.of(GroupState.EMPTY, GroupState.DEAD);

    private LiveGroups() {}

    public static Map<String, ConsumerGroupDescription> described(Admin admin, KafkaLook.Answers answers) {
        var listing = admin.listGroups(ListGroupsOptions.forConsumerGroups()).all();
        List<String> names = answers.of(listing, "listing groups").stream()
                .map(GroupListing::groupId)
                .toList();
        // A login with Describe on the cluster can list all groups. Awaiting each group separately lets the error name
        // the one that it may not describe.
        Map<String, ConsumerGroupDescription> described = new TreeMap<>();
        new TreeMap<>(admin.describeConsumerGroups(names).describedGroups())
                .forEach((name, group) -> described.put(name, answers.of(group, "describing group " + name)));
        return described;
    }

    /** Lists the share and streams groups; empty before Kafka 4, which has none. */
    static List<OtherGroup> others(Admin admin, KafkaLook.Answers answers) {
        ListGroupsOptions others = new ListGroupsOptions().withTypes(Set.of(GroupType.SHARE, GroupType.STREAMS));
        try {
            return answers.of(admin.listGroups(others).all(), "listing share and streams groups").stream()
                    .map(LiveGroups::other)
                    .sorted(Comparator.comparing(OtherGroup::name))
                    .toList();
        } catch (UnreachableKafkaException e) {
            if (e.getCause() instanceof UnsupportedVersionException) {
                return List.of();
            }
            throw e;
        }
    }

    private static OtherGroup other(GroupListing group) {
        boolean isShared = group.type().equals(Optional.of(GroupType.SHARE));
        boolean isEmpty = group.groupState().filter(EMPTY::contains).isPresent();
        return new OtherGroup(group.groupId(), isShared ? Kind.SHARE : Kind.STREAMS, !isEmpty);
    }
}
