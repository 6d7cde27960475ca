package io.convoy.kafka.guards;

import io.convoy.execution.guard.DeletionGuard;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Position;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.store.JsonStepMemory;
import io.convoy.inventory.model.Cluster;
import io.convoy.kafka.client.DestinationInUse;
import io.convoy.kafka.guards.SimulatedKafka.Topic;
import io.convoy.kafka.twoclusters.EndOffsets;
import io.convoy.kafka.twoclusters.MirrorSettings;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.plan.model.GeneralStep.RetireNodes;
import io.convoy.plan.model.Step;
import io.convoy.plan.model.TwoClusterStep.AwaitQuiet;
import io.convoy.plan.model.TwoClusterStep.DrainTopics;
import io.convoy.plan.model.TwoClusterStep.DropTopics;
import io.convoy.plan.model.TwoClusterStep.MakeTopics;
import io.convoy.plan.model.TwoClusterStep.MirrorTopics;
import io.convoy.provision.NodeOrder;
import io.convoy.provision.ProvisionState;
import io.convoy.provision.ProvisionerSelector;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * Simulates a source and a destination cluster. In a drain-out, a record must be consumed before it is deleted; with
 * MirrorMaker, it must be in the other cluster. The waiting steps catch up once and then end, so that only the guards
 * can stop a deletion after a later fault.
 */
final class TwoClusterWorld extends KafkaWorld {

    private static final List<Integer> BROKERS = List.of(1, 2, 3);

    private final TwoClusterRun run;
    private final SimulatedKafka source = new SimulatedKafka();
    private final SimulatedKafka destination = new SimulatedKafka();

    /** The number of polls for which the order to delete brokers still waits for the operator. */
    private int pollsUntilStop;

    private boolean isOrdered;
    private boolean isMirroring;

    TwoClusterWorld(ChangePlan plan, Cluster cluster, Random random) {
        super(plan, cluster);
        run = TwoClusterRun.of(plan).orElseThrow();
        pollsUntilStop = random.nextInt(3);
        source.up.addAll(BROKERS);
        source.write(source.create("payments", BROKERS));
    }

    @Override
    public List<DeletionGuard> guards() {
        ProvisionerSelector provisioners = new ProvisionerSelector(() -> new ObservingProvisioner(this::look));
        if (!run.isMirrored()) {
            return List.of(new DrainedClusterGuard(this, provisioners));
        }
        return List.of(
                new MirrorRollbackGuard(this, provisioners),
                new MirroredSourceGuard(this, provisioners, (cluster, now) -> {
                    copy();
                    return Optional.empty();
                }));
    }

    @Override
    public Outcome advance(Step step, StepContext context, JsonStepMemory memory) {
        if (step instanceof ProvisionNodes provision) {
            isMirroring = provision.software().equals(MirrorSettings.SOFTWARE);
            if (!isMirroring) {
                destination.up.addAll(BROKERS);
            }
        } else if (step instanceof MakeTopics) {
            DestinationInUse.recordIn(context.notes());
            source.listVisible().forEach(topic -> destination.create(topic.name, BROKERS));
        } else if (step instanceof MirrorTopics) {
            copy();
        } else if (step instanceof DrainTopics drain) {
            consume(side(drain.datacenter()));
        } else if (step instanceof AwaitQuiet) {
            EndOffsets.observe(run.source(), source.readLogs(), Set.of(), context);
        } else if (step instanceof DropTopics) {
            destination.listVisible().stream()
                    .filter(topic -> source.topics.containsKey(topic.name))
                    .forEach(topic -> {
                        destination.topics.remove(topic.name);
                        destroy(topic, run.destination());
                    });
        } else if (TwoClusterRun.stopsMirror(step)) {
            isMirroring = false;
        } else {
            return step instanceof RetireNodes retire ? retire(retire.datacenter()) : advanceWithoutEffect(step);
        }
        return DONE;
    }

    /** Stops all brokers in one poll, and then deletes one disk per poll. */
    private Outcome retire(String datacenter) {
        SimulatedKafka side = side(datacenter);
        isOrdered = true;
        if (pollsUntilStop-- > 0) {
            return UNDER_WAY;
        }
        side.stop(BROKERS);
        side.down.stream().findFirst().ifPresent(broker -> side.delete(broker)
                .forEach(topic -> destroy(topic, datacenter)));
        return side.down.isEmpty() ? DONE : UNDER_WAY;
    }

    private void destroy(Topic topic, String datacenter) {
        boolean isOnlyCopy = datacenter.equals(run.source()) ? topic.copied < topic.end : topic.hasOwnRecords;
        if (run.isMirrored() ? isOnlyCopy : topic.committed < topic.end) {
            recordLoss(topic, "cluster:" + datacenter);
        }
    }

    private void copy() {
        if (!isMirroring || destination.up.isEmpty()) {
            return;
        }
        source.listVisible().stream()
                .filter(topic -> source.hasLeader(topic) && topic.copied < topic.end)
                .forEach(topic -> {
                    destination.create(topic.name, BROKERS).end += topic.end - topic.copied;
                    topic.copied = topic.end;
                    destination.mirrorOffsets.put(topic.partition(), topic.end);
                });
    }

    private static void consume(SimulatedKafka side) {
        side.listVisible().stream().filter(side::hasLeader).forEach(topic -> topic.committed = topic.end);
    }

    @Override
    public String injectFault(Random random, Position position) {
        // Clients learn of the destination only after its topics exist.
        String datacenter = !destination.topics.isEmpty() && random.nextBoolean() ? run.destination() : run.source();
        SimulatedKafka side = side(datacenter);
        // This is a documented limit: once the deletion is ordered and a broker has stopped, a failed read no longer
        // blocks it.
        if (isOrdered && !side.down.isEmpty()) {
            return "none";
        }
        return datacenter + ": "
                + switch (random.nextInt(5)) {
                    case 0 -> side.killBroker(random);
                    case 1 -> side.createOnOneBroker(false, random);
                    case 2 -> side.createOnOneBroker(true, random);
                    default -> {
                        side.topics.values().forEach(side::write);
                        yield "late write";
                    }
                };
    }

    @Override
    public void repair(Random random) {
        for (SimulatedKafka side : List.of(source, destination)) {
            side.hasHidingAcl &= random.nextBoolean();
            if (random.nextBoolean()) {
                side.restartBrokers();
            }
            if (random.nextBoolean()) {
                consume(side);
            }
        }
    }

    @Override
    public boolean canBeSkipped(Step step) {
        return step instanceof AwaitQuiet
                || step instanceof DrainTopics
                || step instanceof MirrorTopics
                || step instanceof DropTopics;
    }

    @Override
    public ClusterContents openShared(Cluster cluster) {
        throw new AssertionError("Two clusters are read one at a time");
    }

    @Override
    public ClusterContents openSide(Cluster cluster, String datacenter) {
        return side(datacenter);
    }

    private SimulatedKafka side(String datacenter) {
        return datacenter.equals(run.source()) ? source : destination;
    }

    /** Returns the state of the ordered node. The inventory's node names end with the broker id. */
    private ProvisionState look(NodeOrder order) {
        SimulatedKafka side = side(order.placement().datacenter());
        int broker = Integer.parseInt(order.node().replaceFirst(".*-", ""));
        if (side.up.contains(broker)) {
            return new ProvisionState.Present("");
        }
        return side.down.contains(broker) ? new ProvisionState.Stopped("") : new ProvisionState.Absent();
    }
}
