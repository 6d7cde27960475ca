package io.convoy.hooks.freeze;

import io.convoy.hooks.freeze.NodeGuard.Setting;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Determines the settings that each node gets back after a schema freeze. */
final class OwnSettings {

    private OwnSettings() {}

    /**
     * Returns the stored original settings. A frozen node without any gets those of the other nodes; it joined or came
     * back between reading the originals and enforcing the freeze.
     */
    static List<Setting> forNodes(List<Setting> remembered, List<NodeGuard> present) {
        Set<String> known = remembered.stream().map(Setting::node).collect(Collectors.toSet());
        Map<String, String> usual = usual(remembered);
        List<Setting> all = new ArrayList<>(remembered);
        present.stream()
                .filter(node -> node.enforced() && !known.contains(node.node()))
                .forEach(node -> usual.forEach((name, value) -> all.add(new Setting(node.node(), name, value))));
        return List.copyOf(all);
    }

    private static Map<String, String> usual(List<Setting> remembered) {
        Map<String, String> usual = new LinkedHashMap<>();
        remembered.forEach(setting -> usual.putIfAbsent(setting.name(), setting.value()));
        return usual;
    }
}
