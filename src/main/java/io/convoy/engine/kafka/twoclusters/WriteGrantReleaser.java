package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.LiveTopicLogs;
import io.convoy.engine.kafka.connection.TenantAdmin;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.offsets.TopicOwnership;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.StepPreparation;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.acl.AclBinding;

/** Gives the destination the {@link WithheldGrants} of released topics. It is no gate's proof, because a waiver must not lock writers out. */
@Singleton
public final class WriteGrantReleaser implements StepPreparation {
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);

    private final KafkaConnections connections;

    public WriteGrantReleaser(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {

        PositionRecorder.record(position, context.notes());
        try {
            release(context);
            return Optional.empty();
        } catch (UnreachableKafkaException e) {
            return Optional.of(new Outcome.Blocked(
                    e.isRefusal() ? KafkaCode.RIGHTS_MISSING : RunCode.NODES_UNREADABLE,
                    "Convoy cannot give the released producers their ACLs: " + e.getMessage(),
                    RETRY_INTERVAL));
        }
    }

    /** Reads the cluster only if the ownership or the grants have changed. */
    public void release(StepContext context) {
        WithheldGrants withheld = WithheldGrants.load(context.notes());
        TopicOwnership ownership = TopicOwnership.load(context.notes());
        if (context.direction() == RunState.Direction.BACK || withheld.isUpToDate(ownership)) {
            return;
        }
        TopicAndGroupAdmin destination = connections.getTopicAdminForSide(
                context, MigrationNodes.of(context.cluster()).destination().name());
        Set<AclBinding> present = destination.readAccessRules().allAcls();
        Set<String> topics = new LiveTopicLogs(destination).readTopicIds().keySet();
        WithheldGrants.Changes changes = withheld.planRelease(
                ownership,
                ownership.mayClientsUseAnyTopic() || isLoginRestricted(destination, topics),
                topics,
                present);
        destination.accessAdmin().addAcls(changes.additions());
        destination.accessAdmin().removeAcls(changes.removals());
        changes.remaining().save(context.notes());
    }

    /** MirrorMaker uses Convoy's login, which may depend on a copied grant. Kafka does not tell a client its principal. */
    private static boolean isLoginRestricted(TopicAndGroupAdmin destination, Set<String> topics) {
        return destination.withAdmin(TenantAdmin::new).describeTopics(topics).values().stream()
                .map(TopicDescription::authorizedOperations)
                .anyMatch(rights -> rights != null && !rights.isEmpty() && !rights.containsAll(TenantTopics.RIGHTS));
    }
}
