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
public record Route(Optional<Tls> tls, Map<String, String> translated) {

    /** Unencrypted connections to the addresses that the nodes advertise. */
    public static final Route PLAIN = new Route(Optional.empty(), Map.of());

    public Route {
        Map<String, String> checked = new LinkedHashMap<>();
        translated.forEach((theirs, ours) -> checked.put(address(theirs, ours), address(ours, theirs)));
        translated = Collections.unmodifiableMap(checked);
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
        public Tls orStoresOf(Optional<Tls> others) {
            return new Tls(
                    trustStore.or(() -> others.flatMap(Tls::trustStore)),
                    keyStore.or(() -> others.flatMap(Tls::keyStore)),
                    checksNames);
        }
    }

    /** Returns the address at which Convoy reaches the node that advertises the given address. */
    public String to(String address) {
        String whole = translated.get(address);
        return whole != null
                ? whole
                : translated.entrySet().stream()
                        .filter(entry -> isBeginning(entry.getKey()) && address.startsWith(entry.getKey()))
                        .findFirst()
                        .map(entry -> entry.getValue()
                                + address.substring(entry.getKey().length()))
                        .orElse(address);
    }

    private static String address(String address, String other) {
        if (isBeginning(address) != isBeginning(other)) {
            throw new IllegalArgumentException(
                    "An address is translated into an address, and a prefix such as '10.1.'"
                            + " into another prefix: correct " + Quoted.of(address + ": " + other));
        }
        return isBeginning(address) ? address : Endpoint.host(address);
    }

    private static boolean isBeginning(String address) {
        return address.endsWith(".") || (address.endsWith(":") && !address.endsWith("::"));
    }
}
