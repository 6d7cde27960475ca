package io.convoy.kafka.clients;

import io.convoy.kafka.client.KafkaLook;
import io.convoy.kafka.client.LiveGroups;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;

/** Reads the brokers and the group members of a cluster. */
final class LiveClients {

    private final Admin admin;
    private final KafkaLook.Answers answers;

    LiveClients(Admin admin, KafkaLook.Answers answers) {
        this.admin = admin;
        this.answers = answers;
    }

    /** Returns the host of each live broker, by broker id. */
    Map<Integer, String> brokers() {
        return answers.of(admin.describeCluster().nodes(), "describing the cluster").stream()
                .collect(Collectors.toMap(Node::id, Node::host));
    }

    /**
     * Sends a request that only this broker can answer, so that Convoy itself appears in the broker's request metrics.
     */
    void ask(int broker) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker));
        answers.of(admin.describeConfigs(List.of(resource)).all(), "asking broker " + broker);
    }

    List<GroupMember> listMembers() {
        return listMembers(LiveGroups.described(admin, answers).values());
    }

    static List<GroupMember> listMembers(Collection<ConsumerGroupDescription> groups) {
        return groups.stream()
                .flatMap(group -> group.members().stream()
                        .map(member -> new GroupMember(
                                member.consumerId(),
                                group.groupId(),
                                member.clientId(),
                                member.host().replaceFirst("^/", ""))))
                .toList();
    }
}
