package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.engine.kafka.twoclusters.SettingAlignment.Extent;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep.MakeTopics;
import java.util.List;

/** Replaces MirrorMaker's synchronisation of topic settings into a new cluster, which would also copy those that delete records. */
public final class SettingsSync {

    private SettingsSync() {}

    /** Makes the allowed changes. The next gate raises the objections to the others. */
    public static void followSource(KafkaConnections connections, MakeTopics step, StepContext context) {
        TopicAndGroupAdmin destination = connections.getTopicAdminForSide(context, step.destination());
        List<TopicDefinition> desired = TopicDiff.listDesiredTopics(
                connections
                        .getTopicAdminForSide(context, step.source())
                        .useSnapshot()
                        .listTopics(),
                step);

        new SettingAlignment(step, Extent.BETWEEN_STEPS, context, destination)
                .compare(desired, destination.listTopics(), destination.countBrokersFor(desired))
                .updateTopics();
    }
}
