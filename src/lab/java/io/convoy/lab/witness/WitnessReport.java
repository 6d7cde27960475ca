package io.convoy.lab.witness;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.convoy.lab.files.LabFiles;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The results of a witness, which is a test client that writes and reads Cassandra rows during a migration to detect
 * data loss.
 *
 * @param acknowledged the number of rows whose write the cluster acknowledged
 * @param lost the number of acknowledged rows that were missing or had other content in the final verification
 * @param unreadable the number of acknowledged rows that the final verification could not read
 * @param missedReads the number of reads during the migration that missed an acknowledged row
 * @param errors the number of requests that failed despite the driver's own retries
 * @param messages up to five distinct error messages
 * @param missingByNode the number of acknowledged rows that each node lacks, for the nodes that were checked
 */
public record WitnessReport(
        long acknowledged,
        long lost,
        long unreadable,
        long missedReads,
        long errors,
        List<String> messages,
        double slowestMillis,
        List<Phase> phases,
        Map<String, Long> missingByNode) {

    public WitnessReport {
        messages = List.copyOf(messages);
        phases = List.copyOf(phases);
        missingByNode = java.util.Collections.unmodifiableMap(new TreeMap<>(missingByNode));
    }

    /** The latencies of all requests that began in one phase of the migration, including failed requests. */
    public record Phase(String name, long requests, long errors, double p50Millis, double p99Millis, double maxMillis) {

        boolean hasRequests() {
            return requests > 0;
        }

        public String describe() {
            return String.format(
                    Locale.ROOT,
                    "  %-28s %8d requests %5d errors   p50 %8.1f ms   p99 %8.1f ms   max %8.1f ms%n",
                    name,
                    requests,
                    errors,
                    p50Millis,
                    p99Millis,
                    maxMillis);
        }
    }

    /** Returns true if every acknowledged row was found and no request failed. */
    @JsonProperty
    public boolean flawless() {
        return lost == 0 && unreadable == 0 && missedReads == 0 && errors == 0;
    }

    public String toJson() {
        return LabFiles.toJson(this);
    }

    /** Returns a human-readable summary. */
    public String describe() {
        StringBuilder text = new StringBuilder(String.format(
                Locale.ROOT,
                "Witness: %d rows acknowledged, %d lost, %d unreadable, %d missed reads, %d errors, slowest request %.1f ms%n",
                acknowledged,
                lost,
                unreadable,
                missedReads,
                errors,
                slowestMillis));
        phases.forEach(phase -> text.append(phase.describe()));
        missingByNode.forEach((node, missing) ->
                text.append(String.format(Locale.ROOT, "  %-28s lacks %d rows of its own%n", node, missing)));
        messages.forEach(message -> text.append("  error: ").append(message).append(System.lineSeparator()));
        return text.toString();
    }
}
