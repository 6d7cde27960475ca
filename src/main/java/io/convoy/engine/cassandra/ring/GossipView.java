package io.convoy.engine.cassandra.ring;

import io.convoy.common.base.ByteSize;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.NodeRefusedException;
import io.convoy.engine.cassandra.connection.StorageService;
import io.convoy.engine.cassandra.connection.UnreachableException;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One node's gossip view of the cluster: which nodes are up, and how much data each stores. Nodes are identified by
 * address.
 *
 * @param loads the sizes as Cassandra prints them
 */
public record GossipView(Set<String> liveNodes, Map<String, String> loads) {

    static final GossipView UNKNOWN = new GossipView(Set.of(), Map.of());

    public GossipView {
        // Consecutive addresses collide in the tables of Set.copyOf and Map.copyOf.
        liveNodes = Collections.unmodifiableSet(new HashSet<>(liveNodes));
        loads = Collections.unmodifiableMap(new HashMap<>(loads));
    }

    static GossipView of(StorageService node) {
        StorageService.NodeState state = node.readNodeState();
        return StorageService.NodeState.hasCurrentView(state.mode())
                ? new GossipView(state.liveNodes(), node.loadByAddress())
                : UNKNOWN;
    }

    /**
     * Reads the view of the first of these nodes that answers over JMX and has finished starting. A node that sees only itself
     * counts only if no other sees more. The view is empty if no node counts.
     */
    public static GossipView readFromFirstReachable(List<String> addresses, ClusterConnections clusterConnections) {
        GossipView isolated = UNKNOWN;
        for (String address : addresses) {
            GossipView view = tryRead(address, clusterConnections);
            if (view.liveNodes.size() > 1) {
                return view;
            }
            isolated = isolated.isKnown() ? isolated : view;
        }
        return isolated;
    }

    private static GossipView tryRead(String address, ClusterConnections clusterConnections) {
        try {
            return of(clusterConnections.storageService(address));
        } catch (UnreachableException | NodeRefusedException e) {
            return UNKNOWN;
        }
    }

    /** Returns whether any node answered over JMX. If none did, the empty view does not mean that nodes are down. */
    public boolean isKnown() {
        return !liveNodes.isEmpty();
    }

    /** Returns this view, for a caller that would take an empty one for a cluster whose nodes are all down. */
    public GossipView requireKnown() {
        if (!isKnown()) {
            throw new UnreachableException(
                    "No node answers JMX and has finished starting, so Convoy cannot tell which nodes are down");
        }
        return this;
    }

    /** Returns whether the node is known to be down. */
    public boolean isDown(String address) {
        return isKnown() && !liveNodes.contains(address);
    }

    public List<Peer> selectDown(Collection<Peer> peers) {
        return peers.stream().filter(peer -> isDown(peer.address())).toList();
    }

    public ByteSize loadOf(String address) {
        return parseSize(loads.getOrDefault(address, "0 bytes"));
    }

    // Parses a size as Cassandra prints it, such as "114.43 KiB" or "512 bytes".
    private static ByteSize parseSize(String text) {
        try {
            return ByteSize.parse(text.replace("bytes", "B"));
        } catch (IllegalArgumentException e) {
            return new ByteSize(0);
        }
    }
}
