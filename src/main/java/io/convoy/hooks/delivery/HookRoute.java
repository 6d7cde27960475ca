package io.convoy.hooks.delivery;

import io.convoy.inventory.discovery.AddressRange;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import org.apache.hc.client5.http.DnsResolver;

/**
 * Where messages may go. A URL comes from a secret of the server's, yet its host's name is whatever its owner makes of it today: so
 * none reaches the addresses at which clouds tell a machine's own credentials, nor this machine itself unless that is allowed. With {@code convoy.hooks.addresses} only the ranges
 * that it names are reached.
 */
record HookRoute(List<AddressRange> ranges, boolean loopback) implements DnsResolver {

    /**
     * The addresses of a host, to which the connection is then made without asking for its name again.
     *
     * @throws IllegalStateException if one of them is not allowed; the host is not in its message
     */
    @Override
    public InetAddress[] resolve(String host) {
        try {
            InetAddress[] addresses = InetAddress.getAllByName(host);
            if (!Arrays.stream(addresses).allMatch(this::allows)) {
                throw new IllegalStateException("not sent: its URL leads to an address that convoy.hooks.addresses or"
                        + " convoy.hooks.loopback does not allow, or that is never allowed (see docs/security.md)");
            }
            return addresses;
        } catch (UnknownHostException e) {
            throw new IllegalStateException("no answer: the host of its URL has no address");
        }
    }

    @Override
    public String resolveCanonicalHostname(String host) {
        return host;
    }

    boolean allows(InetAddress address) {
        return ranges.isEmpty()
                ? !AddressRange.isPrivileged(address) && (loopback || !address.isLoopbackAddress())
                : isIn(ranges, address);
    }

    private static boolean isIn(List<AddressRange> ranges, InetAddress address) {
        return ranges.stream().anyMatch(range -> range.contains(address));
    }
}
