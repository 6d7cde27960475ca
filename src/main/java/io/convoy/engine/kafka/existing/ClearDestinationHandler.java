package io.convoy.engine.kafka.existing;

import io.convoy.common.base.Plurals;
import io.convoy.engine.kafka.connection.Acls;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.OwnedTopics;
import io.convoy.engine.kafka.connection.TenantAdmin;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.connection.TopicDeleter;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.model.InternalTopics;
import io.convoy.engine.kafka.twoclusters.OwnedAcls;
import io.convoy.engine.kafka.twoclusters.TenantAcls;
import io.convoy.engine.kafka.twoclusters.WithheldGrants;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep.ClearDestination;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Deletes what a run has created in an existing destination. MirrorMaker's topics go after the copies, because the
 * guard needs them to tell copies from other records. ACLs go last, so that no topic is ever without them. */
@Singleton
public final class ClearDestinationHandler implements StatelessHandler<ClearDestination> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final KafkaConnections connections;

    public ClearDestinationHandler(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public Outcome advance(ClearDestination step, StepContext context) {
        TopicAndGroupAdmin destination = connections.getTopicAdminForSide(context, step.datacenter());
        OwnedTopics owned = OwnedTopics.load(context.notes());
        return deleteOwnedTopics(connections, context, step.datacenter(), InternalTopics::isUserTopic)
                .or(() -> deleteOwnedTopics(
                        connections, context, step.datacenter(), topic -> !InternalTopics.isUserTopic(topic)))
                .or(() -> deleteAcls(destination, context.notes(), owned.borrowed()))
                .orElseGet(() -> buildEvidence(step, destination, owned, context));
    }

    static Optional<Outcome> deleteOwnedTopics(
            KafkaConnections connections, StepContext context, String datacenter, Predicate<String> isSelected) {
        OwnedTopics owned = OwnedTopics.load(context.notes());
        TenantAdmin admin =
                connections.getTopicAdminForSide(context, datacenter).withAdmin(TenantAdmin::new);
        List<TopicDescription> topics = admin
                .describeTopics(owned.ids().keySet().stream()
                        .filter(isSelected)
                        .filter(name -> !owned.borrowed().contains(name))
                        .toList())
                .values()
                .stream()
                .filter(owned::contains)
                .filter(topic -> !topic.topicId().equals(Uuid.ZERO_UUID))
                .toList();
        if (topics.isEmpty()) {
            return Optional.empty();
        }
        new TopicDeleter(connections, context.cluster(), datacenter)
                .deleteById(
                        topics.stream().limit(TenantAdmin.TOPICS_PER_REQUEST).toList(), context.proof());
        return Optional.of(Outcome.waiting("Deleting " + Plurals.format(topics.size(), "topic"), POLL_INTERVAL));
    }

    private static Optional<Outcome> deleteAcls(TopicAndGroupAdmin destination, RunNotes notes, Set<String> borrowed) {
        OwnedAcls owned = OwnedAcls.load(notes);
        if (owned.names().isEmpty()) {
            return Optional.empty();
        }
        List<AclBinding> acls = destination
                .readAccessRules()
                .acls()
                .orElseThrow(
                        () -> new UnreachableKafkaException("The cluster no longer lists its ACLs to Convoy's login"))
                .stream()
                .filter(WithheldGrants.load(notes).toPartFilter().or(owned::contains))
                .filter(acl -> !protectsAny(acl, borrowed))
                .toList();
        if (acls.isEmpty()) {
            return Optional.empty();
        }
        destination.accessAdmin().removeAcls(acls);
        return Optional.of(Outcome.waiting("Deleting " + Plurals.format(acls.size(), "ACL"), POLL_INTERVAL));
    }

    /** A topic that the run did not create stays with its copies, which other grants may cover. */
    private static boolean protectsAny(AclBinding acl, Set<String> topics) {
        return !Acls.isGrant(acl)
                && topics.stream()
                        .anyMatch(topic -> Acls.covers(
                                acl.pattern(), new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL)));
    }

    private static List<String> listUnrecordedAcls(TopicAndGroupAdmin destination, StepContext context) {
        return destination.readAccessRules().allAcls().stream()
                .filter(OwnedAcls.loadPossibleFilter(Set.of(), context))
                .filter(Predicate.not(OwnedAcls.load(context.notes())::contains))
                .map(TenantAcls::describe)
                .sorted()
                .toList();
    }

    private static Outcome buildEvidence(
            ClearDestination step, TopicAndGroupAdmin destination, OwnedTopics owned, StepContext context) {
        Set<String> names = new TreeSet<>(owned.ids().keySet());
        names.addAll(owned.pending());
        List<String> left = new ArrayList<>(
                destination.withAdmin(TenantAdmin::new).describeTopics(names).keySet());
        if (!context.notes().isComplete()) {
            left.addAll(listUnrecordedAcls(destination, context));
        }
        String deleted = "The topics and ACLs that this run created are gone from " + step.datacenter()
                + (owned.borrowed().isEmpty() ? "" : ", except for denials on the topics that it took over");
        return left.isEmpty()
                ? Outcome.done(deleted)
                : Outcome.done(
                        deleted,
                        "Left alone, because the run has no record of creating them: " + String.join(", ", left));
    }
}
