package io.convoy.migration.plan.review;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.common.base.Digest;
import io.convoy.common.base.Json;
import io.convoy.inventory.document.ClusterDocument;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.plan.model.Fact;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Turns a cluster's whole resolved target into facts, so that any change of it makes a plan stale. The facts come from the
 * stored form of the entry, and therefore include every key that can be stored.
 */
final class TargetFacts {

    private static final String PREFIX = Fact.TARGET_PREFIX;
    private static final int DEPTH = 2;
    private static final int MAX_JSON_LENGTH = 200;

    private TargetFacts() {}

    static List<Fact> of(Cluster cluster) {
        List<Fact> facts = new ArrayList<>();
        collect(PREFIX, Json.parse(ClusterDocument.of(cluster).json()).path("target"), DEPTH, facts);
        return facts;
    }

    /** Returns the facts that describe the target. */
    static List<Fact> select(List<Fact> facts) {
        return facts.stream()
                .filter(fact -> fact.name().startsWith(PREFIX + "."))
                .toList();
    }

    /**
     * Returns the facts to compare with a plan's. Plans of 0.3.0 and earlier record only a part of the target, so the target's
     * history decides for them.
     */
    static List<Fact> readCurrent(List<Fact> planned, Cluster cluster, BooleanSupplier wasEditedSincePlanning) {
        boolean isComplete = planned.stream().anyMatch(fact -> fact.name().equals(PREFIX + ".strategy"));
        if (isComplete) {
            return of(cluster);
        }
        List<Fact> facts = new ArrayList<>(select(planned));
        if (wasEditedSincePlanning.getAsBoolean()) {
            facts.add(new Fact(PREFIX + ".edit", "later than the plan", Fact.Weight.BINDING));
        }
        return facts;
    }

    private static void collect(String name, JsonNode node, int depth, List<Fact> facts) {
        if (node.isObject() && depth > 0) {
            node.properties()
                    .forEach(child -> collect(name + "." + child.getKey(), child.getValue(), depth - 1, facts));
        } else if (!node.isMissingNode()) {
            facts.add(new Fact(
                    name, node.isValueNode() ? node.asText() : abbreviate(node.toString()), Fact.Weight.BINDING));
        }
    }

    private static String abbreviate(String json) {
        return json.length() <= MAX_JSON_LENGTH ? json : Digest.of(json).value();
    }
}
