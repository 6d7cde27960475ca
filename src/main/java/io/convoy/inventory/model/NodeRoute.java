package io.convoy.inventory.model;

import io.convoy.inventory.model.KafkaSecurity.Store;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The TLS settings and address translation with which Convoy connects to the nodes of a Cassandra cluster.
 *
 * @param tls the TLS settings for CQL; empty if CQL is not encrypted
 * @param translated maps an address that the nodes use among themselves to the one that Convoy can reach; an entry may
 *     also map a prefix, such as {@code 10.1.}
 */
public record NodeRoute(Optional<Tls> tls, Map<String, String> translated) {

    /** Unencrypted connections to the addresses that the nodes advertise. */
    public static final NodeRoute DIRECT = new NodeRoute(Optional.empty(), Map.of());

    public NodeRoute {
        Map<String, String> normalized = new LinkedHashMap<>();
        translated.forEach((nodeAddress, reachableAddress) -> normalized.put(
                normalizeAddress(nodeAddress, reachableAddress), normalizeAddress(reachableAddress, nodeAddress)));
        translated = Collections.unmodifiableMap(normalized);
    }

    /**
     * The TLS settings for one kind of connection, CQL or JMX.
     *
     * @param trustStore the certificates for verifying nodes; if empty, Java's default trust store is used
     * @param keyStore Convoy's client certificate, for nodes that require one
     * @param checksNames whether a node's certificate must match the node's address
     */
    public record Tls(Optional<Store> trustStore, Optional<Store> keyStore, boolean checksNames) {

        /**
         * Returns these settings with each missing store taken from the settings of another connection to the same
         * nodes.
         */
        public Tls withFallbackStores(Optional<Tls> fallback) {
            return new Tls(
                    trustStore.or(() -> fallback.flatMap(Tls::trustStore)),
                    keyStore.or(() -> fallback.flatMap(Tls::keyStore)),
                    checksNames);
        }
    }

    /** Returns the address at which Convoy reaches the node that advertises the given address. */
    public String translateAddress(String address) {
        String exactMatch = translated.get(address);
        return exactMatch != null
                ? exactMatch
                : translated.entrySet().stream()
                        .filter(entry -> isPrefix(entry.getKey()) && address.startsWith(entry.getKey()))
                        .findFirst()
                        .map(entry -> entry.getValue()
                                + address.substring(entry.getKey().length()))
                        .orElse(address);
    }

    private static String normalizeAddress(String address, String counterpart) {
        if (isPrefix(address) != isPrefix(counterpart)) {
            throw new IllegalArgumentException("An address is translated into an address, and a prefix such as '10.1.'"
                    + " into another prefix: correct " + Quoted.of(address + ": " + counterpart));
        }
        return isPrefix(address) ? address : Endpoint.normalizeHost(address);
    }

    private static boolean isPrefix(String address) {
        return address.endsWith(".") || (address.endsWith(":") && !address.endsWith("::"));
    }
}
