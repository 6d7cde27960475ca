package io.convoy.engine.cassandra.ring;

import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.cassandra.connection.JmxNode;
import io.convoy.engine.cassandra.connection.StorageService;
import io.convoy.migration.schema.freeze.NodeGuardrails;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.management.Attribute;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;

/**
 * Reads and sets, over JMX, three guardrails of one node: against dropping or truncating tables, against dropping
 * keyspaces, and against altering tables. Cassandra 4.1 supports only the first; 5.0 supports all three.
 *
 * <p>Guardrails do not apply to superusers or to requests that other nodes coordinate, and they are reset when the node
 * restarts.
 */
public final class Guardrails {

    private static final ObjectName GUARDRAILS = StorageService.toObjectName("org.apache.cassandra.db:type=Guardrails");
    private static final List<String> SCHEMA_GUARDRAILS =
            List.of("DropTruncateTableEnabled", "DropKeyspaceEnabled", "AlterTableEnabled");

    private final JmxNode node;

    public Guardrails(JmxNode node) {
        this.node = node;
    }

    public NodeGuardrails readState() {
        return node.call(this::readState);
    }

    /**
     * Makes the node refuse DROP, TRUNCATE and ALTER TABLE, as far as its Cassandra version has guardrails for them,
     * and returns the resulting guardrail values.
     */
    public NodeGuardrails enforce() {
        return node.call(beans -> {
            for (String name : listSupportedGuardrails(beans)) {
                setGuardrail(beans, name, false);
            }
            return readState(beans);
        });
    }

    public NodeGuardrails restoreOriginals(List<NodeGuardrails.GuardrailSetting> originals) {
        return node.call(beans -> {
            List<String> supported = listSupportedGuardrails(beans);
            for (NodeGuardrails.GuardrailSetting original : originals) {
                if (supported.contains(original.name())) {
                    setGuardrail(beans, original.name(), Boolean.parseBoolean(original.value()));
                }
            }
            return readState(beans);
        });
    }

    private NodeGuardrails readState(MBeanServerConnection beans) throws IOException, JMException {
        List<String> supported = listSupportedGuardrails(beans);
        if (supported.isEmpty()) {
            String reason = "its version has no guardrail against drops";
            return new NodeGuardrails(node.address(), false, List.of(), Optional.of(reason));
        }
        List<NodeGuardrails.GuardrailSetting> settings =
                beans.getAttributes(GUARDRAILS, supported.toArray(String[]::new)).asList().stream()
                        .map(attribute -> new NodeGuardrails.GuardrailSetting(
                                node.address(), attribute.getName(), String.valueOf(attribute.getValue())))
                        .toList();
        boolean enforced = settings.stream().allMatch(setting -> setting.value().equals("false"));
        return new NodeGuardrails(node.address(), enforced, settings, Optional.empty());
    }

    @NeedsNoProof("A guardrail only allows or refuses statements.")
    private static void setGuardrail(MBeanServerConnection beans, String name, boolean value)
            throws IOException, JMException {
        beans.setAttribute(GUARDRAILS, new Attribute(name, value));
    }

    private static List<String> listSupportedGuardrails(MBeanServerConnection beans) throws IOException, JMException {
        if (!beans.isRegistered(GUARDRAILS)) {
            return List.of();
        }
        List<String> writable = Arrays.stream(beans.getMBeanInfo(GUARDRAILS).getAttributes())
                .filter(MBeanAttributeInfo::isWritable)
                .map(MBeanAttributeInfo::getName)
                .toList();
        return SCHEMA_GUARDRAILS.stream().filter(writable::contains).toList();
    }
}
