package io.convoy.lab.kafkaclients;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.convoy.lab.files.LabFiles;
import io.convoy.lab.witness.RecordFaults;
import io.convoy.lab.witness.WitnessReport;
import java.util.List;
import java.util.Locale;

/**
 * The results of a {@link KafkaWitness}, the test client that produces and consumes numbered records during a migration
 * to detect loss, duplication and reordering.
 *
 * @param acknowledged the number of records that the cluster acknowledged
 * @param slowestCommitMillis the duration of the consumer group's slowest offset commit
 * @param phases the latencies from send to acknowledgement, per phase
 */
public record KafkaWitnessReport(
        long acknowledged,
        RecordFaults faults,
        Errors errors,
        double slowestCommitMillis,
        List<WitnessReport.Phase> phases) {

    public KafkaWitnessReport {
        phases = List.copyOf(phases);
    }

    /**
     * The requests that failed despite the clients' own retries.
     *
     * @param messages up to five distinct error messages
     */
    public record Errors(long count, List<String> messages) {

        public Errors {
            messages = List.copyOf(messages);
        }
    }

    /**
     * Returns true if every acknowledged record was stored and delivered exactly once and in order, and no request
     * failed.
     */
    @JsonProperty
    public boolean flawless() {
        return faults.hasNoFaults() && errors.count() == 0;
    }

    /** Returns the longest time that the producer waited for an acknowledgement. */
    @JsonProperty
    public double slowestMillis() {
        return phases.stream().mapToDouble(WitnessReport.Phase::maxMillis).max().orElse(0);
    }

    public String toJson() {
        return LabFiles.toJson(this);
    }

    /** Returns a human-readable summary. */
    public String describe() {
        StringBuilder text = new StringBuilder(String.format(
                Locale.ROOT,
                "Witness: %d records acknowledged, %d lost, %d undelivered, %d duplicated, %d out of order, %d redelivered,"
                        + " %d errors, slowest acknowledgement %.1f ms, slowest commit %.1f ms%n",
                acknowledged,
                faults.lost(),
                faults.undelivered(),
                faults.duplicated(),
                faults.outOfOrder(),
                faults.redelivered(),
                errors.count(),
                slowestMillis(),
                slowestCommitMillis));
        phases.forEach(phase -> text.append(phase.describe()));
        errors.messages()
                .forEach(message -> text.append("  error: ").append(message).append(System.lineSeparator()));
        return text.toString();
    }
}
