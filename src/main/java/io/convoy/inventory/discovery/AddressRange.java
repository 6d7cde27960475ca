package io.convoy.inventory.discovery;

import io.convoy.inventory.model.Quoted;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** An IP address range in CIDR notation, such as {@code 10.2.0.0/16}. Without a slash, it is a single address. */
public record AddressRange(InetAddress network, int prefixLength) {

    public static AddressRange parse(String text) {
        int slash = text.indexOf('/');
        String address = slash < 0 ? text : text.substring(0, slash);
        // Reject host names, because DNS could resolve them to a different address later.
        if (!address.matches("[0-9.]+|[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*")) {
            throw new IllegalArgumentException(Quoted.of(text) + " is not an address range: write 10.2.0.0/16");
        }
        try {
            InetAddress network = InetAddress.getByName(address);
            int maxPrefixLength = network.getAddress().length * Byte.SIZE;
            int prefixLength = slash < 0 ? maxPrefixLength : Integer.parseInt(text.substring(slash + 1));
            if (prefixLength < 0 || prefixLength > maxPrefixLength) {
                throw new IllegalArgumentException(Quoted.of(text) + " has more bits than an address");
            }
            return new AddressRange(network, prefixLength);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(Quoted.of(text) + " is not an address range: write 10.2.0.0/16", e);
        }
    }

    public boolean contains(InetAddress address) {
        byte[] networkBytes = network.getAddress();
        byte[] addressBytes = address.getAddress();
        return networkBytes.length == addressBytes.length
                && IntStream.range(0, prefixLength)
                        .allMatch(bit -> isBitSet(networkBytes, bit) == isBitSet(addressBytes, bit));
    }

    private static boolean isBitSet(byte[] address, int bit) {
        return (address[bit / Byte.SIZE] & (0x80 >> (bit % Byte.SIZE))) != 0;
    }

    /**
     * Returns whether the address cannot belong to a cluster node but may be a cloud's instance metadata service, which
     * hands out the machine's credentials.
     */
    public static boolean mayBeMetadataService(InetAddress address) {
        // The metadata service of most clouds has a link-local address. The listed addresses are the exceptions: AWS
        // over IPv6, Azure, Alibaba and Oracle.
        return address.isLinkLocalAddress()
                || address.isAnyLocalAddress()
                || address.isMulticastAddress()
                || Stream.of("fd00:ec2::/32", "168.63.129.16", "100.100.100.200", "192.0.0.192")
                        .anyMatch(range -> parse(range).contains(address));
    }
}
