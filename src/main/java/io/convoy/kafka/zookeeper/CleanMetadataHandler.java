package io.convoy.kafka.zookeeper;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Endpoint;
import io.convoy.plan.model.KafkaStep.CleanMetadata;
import io.convoy.plan.model.PlannedServer;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;

/**
 * Deletes the data of other clusters from a forked ensemble. Every poll first proves again that writes do not reach the
 * original ensemble.
 */
@Singleton
class CleanMetadataHandler implements StatelessHandler<CleanMetadata> {

    private static final Duration SOON = Duration.ofSeconds(3);

    @Override
    public Class<CleanMetadata> stepType() {
        return CleanMetadata.class;
    }

    @Override
    public Outcome advance(CleanMetadata step, StepContext context) {
        List<Endpoint> own = step.servers().stream().map(PlannedServer::parsedEndpoint).toList();
        List<Endpoint> others = step.others().stream().map(Endpoint::parse).toList();
        List<String> doubts = new SeparationProof(step.servers(), others, context.run())
                .look()
                .doubts();
        if (!doubts.isEmpty()) {
            return new Outcome.Failed(
                    "Nothing was deleted, because Convoy could not prove that the two ensembles are separate: "
                            + String.join("; ", doubts),
                    false);
        }
        try (MetadataTree tree = MetadataTree.of(own)) {
            return clean(tree, step.chroot());
        }
    }

    private static Outcome clean(MetadataTree tree, String chroot) {
        List<String> foreign = ForeignZnodes.of(tree, chroot);
        int before = foreign.stream().mapToInt(tree::count).sum();
        List<String> left = foreign.stream().filter(path -> !tree.delete(path)).toList();
        return left.isEmpty()
                ? Outcome.done(
                        "The two ensembles are separate: no write in one reaches the other, each reports that it"
                                + " consists of its own servers only, and no other server follows its leader",
                        foreign.isEmpty()
                                ? "No data of other clusters was left to delete"
                                : before + " znodes of other clusters deleted, under " + foreign,
                        tree.count(chroot) + " znodes of the cluster are under " + chroot)
                : Outcome.waiting("Waiting for sessions of other clusters to expire under " + left, SOON);
    }
}
