package io.convoy.migration.schema.freeze;

import io.convoy.migration.schema.permits.FreezeProtection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The state of the schema guardrails on one node.
 *
 * @param node the node's address
 * @param enforced whether the node refuses all that its {@code protection} can refuse
 * @param settings each guardrail with its current value; empty if the node is unreachable
 * @param unreachableReason why the node could not be read; empty if it was read
 */
public record NodeGuardrails(
        String node,
        boolean enforced,
        List<GuardrailSetting> settings,
        Optional<String> unreachableReason,
        FreezeProtection protection) {

    public NodeGuardrails {
        settings = List.copyOf(settings);
    }

    /** Creates the state of a node that has guardrails or is unreachable. */
    public NodeGuardrails(
            String node, boolean enforced, List<GuardrailSetting> settings, Optional<String> unreachableReason) {
        this(node, enforced, settings, unreachableReason, FreezeProtection.GUARDRAILS);
    }

    static FreezeProtection findWeakestProtection(List<NodeGuardrails> nodes) {
        return nodes.stream()
                .map(NodeGuardrails::protection)
                .max(Comparator.naturalOrder())
                .orElse(FreezeProtection.GUARDRAILS);
    }

    /** Returns whether the node is reachable and does not refuse drops. */
    boolean allowsDrops() {
        return !enforced && unreachableReason.isEmpty();
    }

    /** Returns whether at least one guardrail is set. They change one by one, so a broken connection can leave only some. */
    boolean isPartlyEnforced() {
        return enforced || settings.stream().anyMatch(setting -> setting.value().equals("false"));
    }

    /** One guardrail of one node, for example {@code DropTruncateTableEnabled=true}. */
    public record GuardrailSetting(String node, String name, String value) {}
}
