package io.convoy.engine.kafka.cutover;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.ReadFaults;
import io.convoy.engine.kafka.clients.FakeBrokerMetrics;
import io.convoy.engine.kafka.clients.ProducerReader;
import io.convoy.engine.kafka.clients.ProducerSample;
import io.convoy.engine.kafka.clients.ProducerTrace;
import io.convoy.engine.kafka.connection.FakeKafka;
import io.convoy.engine.kafka.connection.FakeKafkaConnections;
import io.convoy.engine.kafka.model.PaymentsClusterFixture;
import io.convoy.engine.kafka.sharedcluster.SharedClusterPlanBuilder;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.guard.CoversGuards;
import io.convoy.migration.execution.guard.GuardedStep;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ChangePlan;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Injects faults into the admin and JMX reads that look for clients before the old brokers stop. */
class BootstrapClientsReadFaultsTest {

    private static final Cluster CLUSTER = PaymentsClusterFixture.cluster();
    private static final ChangePlan PLAN = SharedClusterPlanBuilder.build("fleet", PaymentsClusterFixture.healthy());

    @Test
    @CoversGuards(ReturnedClientsGuard.class)
    void theOldBrokersKeepRunningWhileAProducerFromBeforeTheCutoverWrites() {
        assertThat(isAllowed(false, ReadFaults.none())).isTrue();
        assertThat(ReadFaults.listFaultsThatAllow(faults -> isAllowed(true, faults)))
                .as("only an answer without producers is believed, because brokers forget stopped ones")
                .allMatch(fault -> fault.startsWith(ReadFaults.Fault.EMPTY.name()));
    }

    private static boolean isAllowed(boolean isFromBefore, ReadFaults faults) {
        FakeKafka kafka = new FakeKafka();
        kafka.addTopic("payments", 5, 1).producer = Optional.of("ledger");
        FakeBrokerMetrics metrics = new FakeBrokerMetrics("127.21.1.2", List.of(), faults);
        GuardedStep step = new GuardedStep(PLAN, CLUSTER, "retire-dc_old", Direction.FORWARD, Duration.ofMinutes(1));
        if (isFromBefore) {
            recordProducers(kafka, step.nextContext());
        }
        try {
            return step.isAllowedWithin(
                    1,
                    List.of(new ReturnedClientsGuard(FakeKafkaConnections.forSharedCluster(kafka, faults), metrics)));
        } finally {
            metrics.close();
        }
    }

    private static void recordProducers(FakeKafka kafka, StepContext context) {
        ProducerSample sample = FakeKafkaConnections.forSharedCluster(kafka, ReadFaults.none())
                .getCluster(CLUSTER)
                .withAdmin(ProducerReader::new)
                .sampleProducers(topic -> true);
        ClientWatch watch = ClientWatch.beginEmpty(context.now());
        watch.withProducers(watch.producers()
                        .withEarlier(sample.traces().stream()
                                .map(ProducerTrace::identity)
                                .toList()))
                .saveTo(context.notes());
    }
}
