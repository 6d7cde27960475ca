package io.convoy.engine.kafka.simulation.twoclusters;

import static io.convoy.simulation.search.Fault.DURATION;

import com.google.common.collect.Maps;
import io.convoy.simulation.VirtualTime;
import io.convoy.simulation.search.Choice;
import io.convoy.simulation.search.Chosen;
import io.convoy.simulation.search.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.zookeeper.data.ACL;

/** What owners change in the source's topics and ACLs during a move. */
record TopicFaults(Estate estate, ProtectionInvariants protection) {

    private static final Choice TOPIC = Choice.of("topic", Estate.AUDIT, Estate.ORDERS);
    private static final Choice NEW_TOPIC = Choice.of("topic", "payslips", "clicks");
    private static final Choice ACL = Choice.of("acl", "deny", "revoke", "grant");
    private static final long PURGING_RETENTION_MILLIS = 1_000;

    List<Fault> list() {
        return List.of(
                define("create-topic", chosen -> createTopic(chosen.text(NEW_TOPIC)), NEW_TOPIC),
                define("recreate-topic", chosen -> recreateTopic(getTopic(chosen)), TOPIC),
                define("add-partition", chosen -> addPartition(getTopic(chosen)), TOPIC),
                define("purge-topic", chosen -> purge(getTopic(chosen), chosen.duration(DURATION)), TOPIC, DURATION),
                define("change-acl", this::changeAcl, ACL, TOPIC));
    }

    private Fault define(String name, Consumer<Chosen> change, Choice... parameters) {
        return Fault.of(
                name,
                chosen -> {
                    if (estate.source.isAvailable() && !estate.hasLeftSource) {
                        change.accept(chosen);
                        protection.compareAccess();
                    }
                },
                parameters);
    }

    private RecordTopic getTopic(Chosen chosen) {
        return estate.source.getTopic(chosen.text(TOPIC));
    }

    /** A producer that still uses the source gets another topic there. */
    private void createTopic(String name) {
        Client writer = estate.findClient("gateway").orElseThrow();
        if (writer.writesTo.containsValue(estate.source) && !estate.source.topics.containsKey(name)) {
            estate.source.createTopic(name, 1, estate.options.brokers(), Map.of());
            writer.writes.add(name);
            writer.writesTo.put(name, estate.source);
            estate.findClient("archive").orElseThrow().reads.add(name);
        }
    }

    /** The owner gives up the old records, and has the consumers start again at the beginning. */
    private void recreateTopic(RecordTopic topic) {
        topic.logs.forEach(log -> log.listWrites().forEach(write -> write.isExpired = true));
        estate.recreatedTopics.add(topic.name);
        estate.source.deleteTopic(topic.name);
        estate.source.createTopic(
                topic.name,
                topic.logs.size(),
                topic.replicas,
                Maps.filterKeys(topic.overrides, key -> !key.equals(RecordTopic.RETENTION)));
        for (Client client : estate.clients) {
            Optional.ofNullable(client.consumers.get(estate.source)).ifPresent(consumer -> consumer.forget(topic.name));
            if (client.hasGroup() && client.reads.contains(topic.name)) {
                topic.logs.forEach(
                        log -> estate.source.getOrCreateGroup(client.name).commit(log.id, 0));
            }
        }
    }

    private static void addPartition(RecordTopic topic) {
        topic.growTo(topic.logs.size() + 1);
    }

    /** Lowers the retention for a while, to free disk space. */
    private static void purge(RecordTopic topic, Duration time) {
        long original = topic.ownersRetentionMillis;
        if (original != PURGING_RETENTION_MILLIS) {
            topic.setOwnersRetention(PURGING_RETENTION_MILLIS);
            VirtualTime.after(time, () -> topic.setOwnersRetention(original));
        }
    }

    private void changeAcl(Chosen chosen) {
        Set<AclBinding> acls = estate.source.authorizer.acls;
        switch (chosen.text(ACL)) {
            case "deny" ->
                acls.add(Authorizer.createAcl(
                        Estate.ANALYST, AclPermissionType.DENY, AclOperation.READ, chosen.text(TOPIC)));
            case "grant" ->
                acls.add(Authorizer.createAcl(
                        Estate.INTERN, AclPermissionType.ALLOW, AclOperation.READ, chosen.text(TOPIC)));
            default -> acls.removeIf(acl -> acl.entry().principal().equals(Estate.ANALYST));
        }
    }
}
