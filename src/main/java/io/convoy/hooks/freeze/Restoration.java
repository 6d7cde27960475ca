package io.convoy.hooks.freeze;

import io.convoy.hooks.freeze.NodeGuard.Setting;
import java.util.List;
import java.util.Set;

/**
 * The result of restoring the nodes' original settings.
 *
 * @param unrestored the nodes that responded but still have other settings
 * @param unreachable the nodes that did not respond
 */
record Restoration(List<NodeGuard> unrestored, List<NodeGuard> unreachable) {

    static final Restoration NOTHING = new Restoration(List.of(), List.of());

    Restoration {
        unrestored = List.copyOf(unrestored);
        unreachable = List.copyOf(unreachable);
    }

    static Restoration of(List<Setting> wanted, List<NodeGuard> seen) {
        Set<Setting> expected = Set.copyOf(wanted);
        return new Restoration(
                seen.stream().filter(node -> differs(node, expected)).toList(),
                seen.stream().filter(node -> node.unreachable().isPresent()).toList());
    }

    private static boolean differs(NodeGuard node, Set<Setting> expected) {
        return node.unreachable().isEmpty()
                && expected.stream()
                        .filter(setting -> setting.node().equals(node.node()))
                        .anyMatch(setting -> !node.settings().contains(setting));
    }

    List<String> unreachableNames() {
        return unreachable.stream().map(NodeGuard::node).toList();
    }
}
