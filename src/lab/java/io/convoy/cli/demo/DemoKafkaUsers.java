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
 * transactional producer.
 */
final class DemoKafkaUsers implements DemoUsers {

    private static final int RECORDS_PER_SECOND = 25;
    private static final Duration BETWEEN_TRANSACTIONS = Duration.ofMillis(500);

    private final KafkaWitness witness;
    private final TransactionWitness transactions;
    private final String oldServers;
    private final String newServers;

    private DemoKafkaUsers(
            KafkaWitness witness, TransactionWitness transactions, String oldServers, String newServers) {
        this.witness = witness;
        this.transactions = transactions;
        this.oldServers = oldServers;
        this.newServers = newServers;
    }

    static DemoKafkaUsers start(String oldServers, String newServers) {
        KafkaWitness witness = KafkaWitness.start(oldServers, RECORDS_PER_SECOND);
        witness.phase(ClientTimes.BEFORE);
        return new DemoKafkaUsers(
                witness, TransactionWitness.start(oldServers, BETWEEN_TRANSACTIONS), oldServers, newServers);
    }

    @Override
    public void phase(String name) {
        witness.phase(name);
    }

    @Override
    public void cutOver() {
        witness.cutOver(newServers);
        transactions.cutOver(newServers);
    }

    @Override
    public void cutBack() {
        witness.cutOver(oldServers);
        transactions.cutOver(oldServers);
    }

    @Override
    public Verdict verdict(boolean rolledBack) {
        KafkaWitnessReport report = witness.report();
        TransactionReport committed = transactions.report();
        ClientTimes times = new ClientTimes(
                "Kafka", report.faults().all() + committed.faults().all(), report.phases());
        return new Verdict(
                List.of(
                        "All " + report.acknowledged()
                                + " records that the cluster acknowledged are there, once and in order,"
                                + " and were delivered once",
                        times.pace(),
                        committed.committed() + " transactions were committed completely, " + committed.withdrawn()
                                + " were aborted and never visible"),
                report.text() + committed.text(),
                times.fault().or(() -> failed(report, committed)));
    }

    private static Optional<String> failed(KafkaWitnessReport report, TransactionReport committed) {
        return report.flawless() && committed.flawless()
                ? Optional.empty()
                : Optional.of("Kafka's clients saw errors: " + report.errors().messages() + " " + committed.errors());
    }

    @Override
    public void close() {
        transactions.close();
        witness.close();
    }
}
