package io.convoy.engine.cassandra.simulation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** Follows NetworkTopologyStrategy in one datacenter: the next nodes on the ring, with as few repeated racks as possible. */
final class Placement {
    private final long[] tokens;
    private final List<List<Server>> replicasByToken = new ArrayList<>();
    private final Map<Server, Double> shares = new HashMap<>();

    Placement(List<Server> servers, int factor) {
        NavigableMap<Long, Server> byToken = indexByToken(factor == 0 ? List.of() : servers);
        List<Server> owners = List.copyOf(byToken.values());
        tokens = byToken.keySet().stream().mapToLong(Long::longValue).toArray();
        long racks = servers.stream().map(server -> server.rack).distinct().count();
        for (int first = 0; first < tokens.length; first++) {
            List<Server> replicas = new ArrayList<>();
            Set<String> usedRacks = new HashSet<>();
            long repeats = factor - racks;
            for (int next = first; replicas.size() < Math.min(factor, servers.size()); next++) {
                Server server = owners.get(next % owners.size());
                if (!replicas.contains(server) && (usedRacks.add(server.rack) || repeats-- > 0)) {
                    replicas.add(server);
                }
            }
            replicasByToken.add(replicas);
            double share = new Span(tokens[Math.floorMod(first - 1, tokens.length)], tokens[first]).share();
            replicas.forEach(replica -> shares.merge(replica, share, Double::sum));
        }
    }

    static NavigableMap<Long, Server> indexByToken(List<Server> servers) {
        NavigableMap<Long, Server> owners = new TreeMap<>();
        servers.forEach(server -> server.tokens.forEach(token -> owners.put(Long.valueOf(token), server)));
        return owners;
    }

    List<Server> listReplicas(long token) {
        int found = Arrays.binarySearch(tokens, token);
        return tokens.length == 0 ? List.of() : replicasByToken.get((found < 0 ? -found - 1 : found) % tokens.length);
    }

    double shareOf(Server server) {
        return shares.getOrDefault(server, 0.0);
    }
}
