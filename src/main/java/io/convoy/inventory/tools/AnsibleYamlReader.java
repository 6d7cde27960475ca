package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.foreign.DocumentNode;
import io.convoy.inventory.gathering.FactCollector;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/** Reads Ansible inventories in YAML format and the output of {@code ansible-inventory --list}. */
final class AnsibleYamlReader implements DocumentFormatReader {

    private static final String META = "_meta";

    /** A group that has been encountered but not read yet. */
    private record PendingGroup(String name, DocumentNode content) {}

    @Override
    public ImportFormat format() {
        return ImportFormat.ANSIBLE;
    }

    @Override
    public boolean canRead(DocumentNode document) {
        return document.has(META)
                || document.entries().values().stream()
                        .anyMatch(group -> group.get("hosts").entries().size() > 0
                                || group.get("children").entries().values().stream()
                                        .anyMatch(child -> child.has("hosts", "children")));
    }

    @Override
    public void read(DocumentNode document, FactCollector collector) {
        AnsibleHosts hosts = new AnsibleHosts(collector);
        DocumentNode hostVariables = document.getPath(META, "hostvars");
        Deque<PendingGroup> queue = new ArrayDeque<>();
        Set<String> visited = new HashSet<>();
        document.entries().forEach((name, group) -> queue.add(new PendingGroup(name, group)));
        while (!queue.isEmpty()) {
            PendingGroup pending = queue.remove();
            AnsibleGroup group = hosts.getOrCreateGroup(pending.name());
            AnsibleVariablesReader.flattenVariables(pending.content().get("vars"))
                    .forEach(group::setVariable);
            pending.content()
                    .get("hosts")
                    .entries()
                    .forEach((host, variables) -> hosts.addHosts(
                            host, group, variables.location(), AnsibleVariablesReader.flattenVariables(variables)));
            pending.content()
                    .get("hosts")
                    .texts()
                    .forEach(host -> hosts.addHosts(
                            host,
                            group,
                            pending.content().location(),
                            AnsibleVariablesReader.flattenVariables(hostVariables.get(host))));
            pending.content().get("children").texts().forEach(child -> hosts.getOrCreateGroup(child)
                    .addParent(group));
            pending.content().get("children").entries().forEach((name, child) -> {
                hosts.getOrCreateGroup(name).addParent(group);
                // Read each group definition only once, because YAML aliases may refer to the same definition from many
                // places.
                if (visited.add(name + " " + child.location().line() + ":"
                        + child.location().column())) {
                    queue.add(new PendingGroup(name, child));
                }
            });
        }
        hosts.addAllRows();
    }
}
