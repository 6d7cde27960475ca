package io.convoy.lab.kafkaclients;

import io.convoy.lab.witness.RecordFaults;
import java.util.List;
import java.util.Locale;

/**
 * The results of a {@link TransactionWitness}, the test client that commits and aborts Kafka transactions during a
 * migration and then checks which records are readable.
 *
 * @param committed the number of committed transactions
 * @param aborted the number of transactions that were aborted after their records had reached the log
 * @param acknowledged the number of records in committed transactions
 * @param readable the number of records that a {@code read_committed} consumer receives
 * @param faults the faults found; a readable aborted record counts as a duplicate, because it was sent again
 * @param errors the failures that remained after the client's own retries
 */
public record TransactionReport(
        long committed, long aborted, long acknowledged, long readable, RecordFaults faults, List<String> errors) {

    public TransactionReport {
        errors = List.copyOf(errors);
    }

    /** Returns true if exactly the committed records are readable, once each and in order, and no request failed. */
    public boolean isFlawless() {
        return faults.hasNoFaults() && readable == acknowledged && errors.isEmpty();
    }

    /** Returns a human-readable summary. */
    public String describe() {
        return String.format(
                Locale.ROOT,
                "Transactions: %d committed with %d records, %d aborted; %d records can be read, %d lost, %d duplicated or"
                        + " visible although aborted, %d out of order%s",
                committed,
                acknowledged,
                aborted,
                readable,
                faults.lost(),
                faults.duplicated() + Math.max(0, readable - acknowledged - faults.duplicated()),
                faults.outOfOrder(),
                errors.isEmpty() ? "" : "; errors: " + errors);
    }
}
