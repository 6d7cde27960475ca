package io.convoy.cassandra.ring;

import io.convoy.base.ByteSize;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.NodeRefusedException;
import io.convoy.cassandra.link.StorageService;
import io.convoy.cassandra.link.UnreachableException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One node's gossip view of the cluster: which nodes are up, and how much data each stores. Nodes are identified by
 * address.
 */
public record GossipView(Set<String> live, Map<String, ByteSize> loads) {

    static final GossipView BLIND = new GossipView(Set.of(), Map.of());

    public GossipView {
        live = Set.copyOf(live);
        loads = Map.copyOf(loads);
    }

    static GossipView of(StorageService node) {
        Map<String, ByteSize> loads = new HashMap<>();
        node.loads().forEach((address, load) -> loads.put(address, size(load)));
        return new GossipView(Set.copyOf(node.liveNodes()), loads);
    }

    /** Reads the view of the first of these nodes that answers over JMX. The view is empty if none answers. */
    public static GossipView ofAny(List<String> addresses, ClusterConnections link) {
        for (String address : addresses) {
            Optional<GossipView> view = tryOf(address, link);
            if (view.isPresent()) {
                return view.get();
            }
        }
        return BLIND;
    }

    private static Optional<GossipView> tryOf(String address, ClusterConnections link) {
        try {
            return Optional.of(of(link.jmx(address)));
        } catch (UnreachableException | NodeRefusedException e) {
            return Optional.empty();
        }
    }

    /** Returns whether any node answered over JMX. If none did, the empty view does not mean that nodes are down. */
    public boolean isKnown() {
        return !live.isEmpty();
    }

    public ByteSize load(String address) {
        return loads.getOrDefault(address, new ByteSize(0));
    }

    // Parses a size as Cassandra prints it, such as "114.43 KiB" or "512 bytes".
    private static ByteSize size(String text) {
        try {
            return ByteSize.parse(text.replace("bytes", "B"));
        } catch (IllegalArgumentException e) {
            return new ByteSize(0);
        }
    }
}
