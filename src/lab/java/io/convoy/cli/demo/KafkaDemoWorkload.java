package io.convoy.cli.demo;

import io.convoy.lab.kafkaclients.KafkaWitness;
import io.convoy.lab.kafkaclients.KafkaWitnessReport;
import io.convoy.lab.kafkaclients.TransactionReport;
import io.convoy.lab.kafkaclients.TransactionWitness;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The clients of a demo Kafka cluster: an idempotent producer, a consumer group that commits its offsets, and a
 * transactional producer. They are called <em>witnesses</em>, because they number their records and report at the end
 * whether each acknowledged record exists exactly once and in order.
 */
final class KafkaDemoWorkload implements DemoWorkload {

    private static final int RECORDS_PER_SECOND = 25;
    private static final Duration TRANSACTION_INTERVAL = Duration.ofMillis(500);

    private final KafkaWitness witness;
    private final TransactionWitness transactionWitness;
    private final String oldServers;
    private final String newServers;

    private KafkaDemoWorkload(
            KafkaWitness witness, TransactionWitness transactionWitness, String oldServers, String newServers) {
        this.witness = witness;
        this.transactionWitness = transactionWitness;
        this.oldServers = oldServers;
        this.newServers = newServers;
    }

    static KafkaDemoWorkload start(String oldServers, String newServers) {
        KafkaWitness witness = KafkaWitness.start(oldServers, RECORDS_PER_SECOND);
        witness.beginPhase(ClientImpact.BASELINE_PHASE);
        return new KafkaDemoWorkload(
                witness, TransactionWitness.start(oldServers, TRANSACTION_INTERVAL), oldServers, newServers);
    }

    @Override
    public void startPhase(String name) {
        witness.beginPhase(name);
    }

    @Override
    public void cutOver() {
        witness.cutOver(newServers);
        transactionWitness.cutOver(newServers);
    }

    @Override
    public void cutBack() {
        witness.cutOver(oldServers);
        transactionWitness.cutOver(oldServers);
    }

    @Override
    public WorkloadResult verifyAndReport(boolean rolledBack) {
        KafkaWitnessReport report = witness.stopAndReport();
        TransactionReport transactionReport = transactionWitness.stopAndReport();
        ClientImpact impact = new ClientImpact(
                "Kafka", report.faults().total() + transactionReport.faults().total(), report.phases());
        return new WorkloadResult(
                List.of(
                        "All " + report.acknowledged()
                                + " records that the cluster acknowledged are there, once and in order,"
                                + " and were delivered once",
                        impact.describeLatency(),
                        transactionReport.committed() + " transactions were committed completely, "
                                + transactionReport.aborted() + " were aborted and never visible"),
                report.describe() + transactionReport.describe(),
                impact.diagnoseFault().or(() -> findClientErrors(report, transactionReport)));
    }

    private static Optional<String> findClientErrors(KafkaWitnessReport report, TransactionReport transactionReport) {
        return report.flawless() && transactionReport.isFlawless()
                ? Optional.empty()
                : Optional.of(
                        "Kafka's clients saw errors: " + report.errors().messages() + " " + transactionReport.errors());
    }

    @Override
    public void close() {
        transactionWitness.close();
        witness.close();
    }
}
