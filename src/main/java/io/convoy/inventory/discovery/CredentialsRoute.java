package io.convoy.inventory.discovery;

import io.convoy.base.SecretReference;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.ConfigProvider;

/**
 * Where credentials may go. Whoever names an address could own it, and would be told the credentials.
 *
 * <p>The ranges of {@code convoy.secrets.addresses} hold for every cluster. Where there are none, the inventory's clusters get their
 * credentials wherever they are, and a discovery sends some only into the private network, and never those of a known cluster to
 * another address.
 */
public record CredentialsRoute(List<AddressRange> ranges) {

    private static final List<AddressRange> PRIVATE = Stream.of(
                    "127.0.0.0/8", "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "::1", "fc00::/7")
            .map(AddressRange::parse)
            .toList();

    private static final String REMEDY =
            ": an administrator names the range of its addresses in convoy.secrets.addresses of the server's configuration";

    public CredentialsRoute {
        ranges = List.copyOf(ranges);
    }

    public static CredentialsRoute configured() {
        return new CredentialsRoute(
                ConfigProvider.getConfig()
                        .getOptionalValues("convoy.secrets.addresses", String.class)
                        .orElse(List.of())
                        .stream()
                        .map(AddressRange::parse)
                        .toList());
    }

    /** Why a cluster of the inventory gets no credentials at an address. */
    public Optional<String> objection(String host) {
        return ranges.isEmpty() || isWithin(ranges, host)
                ? Optional.empty()
                : Optional.of("Credentials are not sent to " + host + REMEDY);
    }

    /** Why credentials are not sent to an address that the same caller has named. */
    Optional<String> objection(Endpoint address, SecretReference credentials, List<Cluster> known) {
        List<Cluster> owners = known.stream()
                .filter(cluster ->
                        cluster.access().stream().flatMap(Access::logins).anyMatch(credentials::equals))
                .toList();
        return owners.isEmpty() || owners.stream().anyMatch(owner -> isOf(owner, address.host()))
                ? objectionToNew(address.host())
                : objectionToFurther(address.host());
    }

    /** Why credentials that no cluster has yet are not sent to a host. */
    private Optional<String> objectionToNew(String host) {
        return new CredentialsRoute(ranges.isEmpty() ? PRIVATE : ranges).objection(host);
    }

    /** Why credentials are not sent to a host that no administrator has named for them. */
    Optional<String> objectionToFurther(String host) {
        return ranges.isEmpty() ? Optional.of("These credentials are not sent to " + host + REMEDY) : objection(host);
    }

    /** Whether the host leads to a cloud's metadata service, or its like. */
    static boolean isOfCloud(String host) {
        try {
            return Arrays.stream(InetAddress.getAllByName(host)).anyMatch(AddressRange::isPrivileged);
        } catch (UnknownHostException e) {
            return false;
        }
    }

    private static boolean isOf(Cluster cluster, String host) {
        Stream<String> doors = cluster.access().map(Access::contactPoints).orElse(List.of()).stream()
                .map(Endpoint::host);
        Stream<String> nodes = cluster.datacenters().stream()
                .flatMap(datacenter -> datacenter.nodes(cluster.name()).stream())
                .flatMap(node -> node.address().stream());
        return Stream.concat(doors, nodes).anyMatch(host::equalsIgnoreCase);
    }

    private static boolean isWithin(List<AddressRange> ranges, String host) {
        try {
            return Arrays.stream(InetAddress.getAllByName(host))
                    .allMatch(address -> ranges.stream().anyMatch(range -> range.contains(address)));
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
