package io.convoy.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.api.audit.AuditVerificationBody;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.output.AuditVerdict;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Verifies the result of the demo with the clients' records, the clusters' own tools and the audit record. After a
 * rollback it also plans again to confirm that the source is unchanged.
 */
final class DemoProof {

    private final ConvoyClient convoy;
    private final DemoOrder order;
    private final DemoPlace place;

    DemoProof(ConvoyClient convoy, DemoOrder order, DemoPlace place) {
        this.convoy = convoy;
        this.order = order;
        this.place = place;
    }

    /** Prints the evidence, writes all measurements to the report file, and returns the faults found. */
    List<String> of(List<DemoReport> reports, Map<String, JsonNode> plans, Consumer<String> say) throws IOException {
        List<String> faults = new ArrayList<>();
        StringBuilder details = new StringBuilder();
        say.accept("");
        for (DemoReport report : reports) {
            say.accept(report.headline());
            report.verdict().evidence().stream()
                    .filter(line -> report.verdict().fault().isEmpty())
                    .forEach(line -> say.accept("  " + line));
            faults.addAll(report.faults());
            details.append(report.details()).append(System.lineSeparator());
        }
        if (order.rollback()) {
            plans.forEach((cluster, plan) -> faults.addAll(changed(cluster, plan, say)));
        }
        AuditVerificationBody verdict = convoy.get("/audit/verification", AuditVerificationBody.class);
        AuditVerdict.lines(verdict).forEach(say);
        if (!AuditVerdict.isFine(verdict)) {
            faults.add("Convoy's audit record has violations: see above");
        }
        Files.writeString(place.report(), details);
        return faults;
    }

    /** Plans the cluster again and checks that every fact on which the first plan relied is unchanged. */
    private List<String> changed(String cluster, JsonNode before, Consumer<String> say) {
        JsonNode again = convoy.post("/clusters/" + cluster + "/plans", Map.of());
        List<String> changed = SourceFacts.changed(before, again);
        if (changed.isEmpty()) {
            say.accept("The source of " + cluster + " is as it was: planning again finds every fact unchanged");
            return List.of();
        }
        return List.of("The source of " + cluster + " is not as it was: " + changed);
    }
}
