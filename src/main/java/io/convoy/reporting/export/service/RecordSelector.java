package io.convoy.reporting.export.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.convoy.audit.log.AuditAction;
import io.convoy.audit.log.AuditCheckpointWriter;
import io.convoy.audit.log.AuditEntry;
import io.convoy.common.base.Json;
import io.convoy.common.base.StoredReasons;
import io.convoy.inventory.store.TenantHistory;
import io.convoy.inventory.store.TenantTimeline;
import io.convoy.migration.execution.store.RunLog;
import io.convoy.migration.execution.store.RunLogLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides which audit entries and log lines belong in an export, and formats them as JSON lines. A tenant's export gets
 * the records about a cluster from the time in which the cluster belonged to that tenant, and the entries about the
 * tenant's own exports.
 */
final class RecordSelector {

    static final String EXPORT_SUBJECT_PREFIX = "export:";

    private static final String CLUSTER_PREFIX = "cluster:";
    private static final String REDACTED = "(A reason that concerns other clusters)";

    private final Optional<String> tenant;
    private final Optional<TenantTimeline> timeline;

    /**
     * Create the selector after reading the records, so that the history it loads includes every change of a cluster's
     * tenant that precedes those records.
     */
    RecordSelector(Optional<String> tenant, TenantHistory history) {
        this.tenant = tenant;
        this.timeline = tenant.map(history::loadTimeline);
    }

    List<String> selectLines(AuditEntry entry) {
        List<String> lines = new ArrayList<>();
        if (tenant.isEmpty() || belongsToTenant(entry)) {
            lines.add(formatEntry(entry));
        }
        if (entry.act().act().equals(AuditCheckpointWriter.CHECKPOINT_ACTION)) {
            lines.add(createLine("checkpoint")
                    .put("checkpoint", entry.parseDetails().path("checkpoint").asText())
                    .toString());
        }
        return lines;
    }

    Optional<String> selectLine(RunLog.Entry entry) {
        RunLogLine line = entry.line();
        if (tenant.isPresent() && !ownsCluster(line.cluster().value(), entry.auditSequence() + 1)) {
            return Optional.empty();
        }
        ObjectNode exported = createLine("log")
                .put("position", entry.position())
                .put("at", line.at().toString())
                .put("level", line.isWarning() ? "WARN" : "INFO")
                .put("cluster", line.cluster().value())
                .put("run", line.run().toString())
                .put("step", line.step().value())
                .put("message", mustRedact(line.message()) ? REDACTED : line.message());
        return Optional.of((entry.isRehearsal() ? exported.put("rehearsal", true) : exported).toString());
    }

    private boolean belongsToTenant(AuditEntry entry) {
        String subject = entry.act().subject();
        if (subject.startsWith(CLUSTER_PREFIX)) {
            return ownsCluster(subject.substring(CLUSTER_PREFIX.length()), entry.sequence());
        }
        if (subject.startsWith("evidence:")) {
            return ownsCluster(entry.parseDetails().path("cluster").asText(), entry.sequence());
        }
        if (subject.startsWith(EXPORT_SUBJECT_PREFIX)) {
            return tenant.equals(
                    Optional.ofNullable(entry.parseDetails().path("tenant").textValue()));
        }
        return ownsCluster(subject, entry.sequence()) && isAboutCluster(entry);
    }

    /**
     * Returns whether the entry is about a cluster, judging by its action and details. The subject alone cannot tell:
     * one without a prefix can also be a wave's name, {@code program}, {@code audit} or {@code access}, and a cluster
     * can have any of these names.
     */
    private static boolean isAboutCluster(AuditEntry entry) {
        String action = entry.act().act();
        return action.startsWith("cluster.")
                || action.startsWith("aftercare.")
                || action.equals("inventory.moved")
                || entry.parseDetails().has("run");
    }

    private boolean ownsCluster(String cluster, long sequence) {
        return timeline.flatMap(known -> known.findTenant(cluster, sequence)).equals(tenant);
    }

    private String formatEntry(AuditEntry entry) {
        AuditAction action = entry.act();
        ObjectNode line = createLine("audit")
                .put("sequence", entry.sequence())
                .put("at", action.at().toString())
                .put("actor", action.actor().name())
                .put("act", action.act())
                .put("subject", action.subject());
        if (mustRedact(action.details())) {
            line.put("redacted", true).set("details", redact(entry.parseDetails()));
        } else {
            // The entry's hash covers the exact text of its details.
            line.putRawValue("details", new RawValue(action.details()));
        }
        return line.put("previous", entry.previous().value())
                .put("hash", entry.hash().value())
                .toString();
    }

    /**
     * Returns whether the text must be hidden from the tenant, because it gives a reason for waiting that reveals other
     * clusters. The API applies the same rule.
     */
    private boolean mustRedact(String text) {
        return tenant.isPresent() && StoredReasons.revealsOtherClusters(text);
    }

    private JsonNode redact(JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.properties().forEach(property -> property.setValue(redact(property.getValue())));
        } else if (node instanceof ArrayNode array) {
            return Json.MAPPER
                    .createArrayNode()
                    .addAll(array.valueStream().map(this::redact).toList());
        }
        return node.isTextual() && mustRedact(node.asText()) ? TextNode.valueOf(REDACTED) : node;
    }

    private static ObjectNode createLine(String type) {
        return Json.MAPPER.createObjectNode().put("type", type);
    }
}
