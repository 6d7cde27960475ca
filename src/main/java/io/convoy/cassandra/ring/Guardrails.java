package io.convoy.cassandra.ring;

import io.convoy.cassandra.link.JmxNode;
import io.convoy.cassandra.link.StorageService;
import io.convoy.hooks.freeze.NodeGuardrails;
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
 * Reads and sets, over JMX, the guardrails that prevent dropping, truncating or altering tables on one node. Cassandra
 * 4.1 supports only the first of the three; 5.0 supports all.
 *
 * <p>Guardrails do not apply to superusers or to requests that other nodes coordinate, and they are reset when the node
 * restarts.
 */
public final class Guardrails {

    private static final ObjectName GUARDRAILS = StorageService.bean("org.apache.cassandra.db:type=Guardrails");
    private static final List<String> KEEPING_TABLES =
            List.of("DropTruncateTableEnabled", "DropKeyspaceEnabled", "AlterTableEnabled");

    private final JmxNode node;

    public Guardrails(JmxNode node) {
        this.node = node;
    }

    public NodeGuardrails look() {
        return node.ask(this::look);
    }

    /** Disables every supported schema operation on the node and returns the resulting state. */
    public NodeGuardrails enforce() {
        return node.ask(beans -> {
            for (String name : known(beans)) {
                set(beans, name, false);
            }
            return look(beans);
        });
    }

    public NodeGuardrails restore(List<NodeGuardrails.GuardrailSetting> originals) {
        return node.ask(beans -> {
            List<String> known = known(beans);
            for (NodeGuardrails.GuardrailSetting original : originals) {
                if (known.contains(original.name())) {
                    set(beans, original.name(), Boolean.parseBoolean(original.value()));
                }
            }
            return look(beans);
        });
    }

    private NodeGuardrails look(MBeanServerConnection beans) throws IOException, JMException {
        List<String> known = known(beans);
        if (known.isEmpty()) {
            String why = "its version has no guardrail against drops";
            return new NodeGuardrails(node.address(), false, List.of(), Optional.of(why));
        }
        List<NodeGuardrails.GuardrailSetting> settings =
                beans.getAttributes(GUARDRAILS, known.toArray(String[]::new)).asList().stream()
                        .map(attribute -> new NodeGuardrails.GuardrailSetting(
                                node.address(), attribute.getName(), String.valueOf(attribute.getValue())))
                        .toList();
        boolean enforced = settings.stream().allMatch(setting -> setting.value().equals("false"));
        return new NodeGuardrails(node.address(), enforced, settings, Optional.empty());
    }

    private static void set(MBeanServerConnection beans, String name, boolean value) throws IOException, JMException {
        beans.setAttribute(GUARDRAILS, new Attribute(name, value));
    }

    private static List<String> known(MBeanServerConnection beans) throws IOException, JMException {
        if (!beans.isRegistered(GUARDRAILS)) {
            return List.of();
        }
        List<String> writable = Arrays.stream(beans.getMBeanInfo(GUARDRAILS).getAttributes())
                .filter(MBeanAttributeInfo::isWritable)
                .map(MBeanAttributeInfo::getName)
                .toList();
        return KEEPING_TABLES.stream().filter(writable::contains).toList();
    }
}
