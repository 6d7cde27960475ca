package io.convoy.inventory.model;

import java.util.Optional;

/**
 * One node of a cluster in the inventory.
 *
 * @param name the node's name, unique within its cluster
 * @param address the IP address or host name, if it is already known
 * @param rack the rack or availability zone
 * @param nodeSize the machine type, for example {@code r6g.xlarge}
 */
public record Node(String name, Optional<String> address, String rack, Optional<String> nodeSize) {

    public Node {
        ValueSyntax.requireIdentifier(name);
        address = address.map(Endpoint::normalizeHost);
        ValueSyntax.requireIdentifier(rack);
        nodeSize.ifPresent(ValueSyntax::requireIdentifier);
    }
}
