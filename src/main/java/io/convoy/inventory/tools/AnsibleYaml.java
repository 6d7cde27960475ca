package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.foreign.Part;
import io.convoy.inventory.gathering.Gathering;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/** Reads Ansible inventories in YAML format and the output of {@code ansible-inventory --list}. */
final class AnsibleYaml implements DocumentTool {

    private static final String META = "_meta";

    /** A group that has been encountered but not read yet. */
    private record Found(String name, Part content) {}

    @Override
    public ImportFormat format() {
        return ImportFormat.ANSIBLE;
    }

    @Override
    public boolean knows(Part document) {
        return document.has(META)
                || document.entries().values().stream()
                        .anyMatch(group -> group.at("hosts").entries().size() > 0
                                || group.at("children").entries().values().stream()
                                        .anyMatch(child -> child.has("hosts", "children")));
    }

    @Override
    public void read(Part document, Gathering gathering) {
        AnsibleHosts hosts = new AnsibleHosts(gathering);
        Part known = document.in(META, "hostvars");
        Deque<Found> groups = new ArrayDeque<>();
        Set<String> seen = new HashSet<>();
        document.entries().forEach((name, group) -> groups.add(new Found(name, group)));
        while (!groups.isEmpty()) {
            Found found = groups.remove();
            AnsibleGroup group = hosts.group(found.name());
            AnsibleVariables.of(found.content().at("vars")).forEach(group::variable);
            found.content()
                    .at("hosts")
                    .entries()
                    .forEach((host, variables) ->
                            hosts.add(host, group, variables.place(), AnsibleVariables.of(variables)));
            found.content()
                    .at("hosts")
                    .texts()
                    .forEach(host ->
                            hosts.add(host, group, found.content().place(), AnsibleVariables.of(known.at(host))));
            found.content().at("children").texts().forEach(child -> hosts.group(child)
                    .childOf(group));
            found.content().at("children").entries().forEach((name, child) -> {
                hosts.group(name).childOf(group);
                // Visit each group only once, because an alias may refer to the same group from many places.
                if (seen.add(
                        name + " " + child.place().line() + ":" + child.place().column())) {
                    groups.add(new Found(name, child));
                }
            });
        }
        hosts.finish();
    }
}
