package io.convoy.inventory.discovery;

import io.convoy.inventory.model.Quoted;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** An IP address range in CIDR notation, such as {@code 10.2.0.0/16}. Without a slash, it is a single address. */
public record AddressRange(InetAddress first, int bits) {

    public static AddressRange parse(String text) {
        int slash = text.indexOf('/');
        String address = slash < 0 ? text : text.substring(0, slash);
        // Reject host names, because DNS could resolve them to a different address later.
        if (!address.matches("[0-9.]+|[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*")) {
            throw new IllegalArgumentException(Quoted.of(text) + " is not an address range: write 10.2.0.0/16");
        }
        try {
            InetAddress first = InetAddress.getByName(address);
            int longest = first.getAddress().length * Byte.SIZE;
            int bits = slash < 0 ? longest : Integer.parseInt(text.substring(slash + 1));
            if (bits < 0 || bits > longest) {
                throw new IllegalArgumentException(Quoted.of(text) + " has more bits than an address");
            }
            return new AddressRange(first, bits);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(Quoted.of(text) + " is not an address range: write 10.2.0.0/16", e);
        }
    }

    public boolean contains(InetAddress address) {
        byte[] mine = first.getAddress();
        byte[] other = address.getAddress();
        return mine.length == other.length
                && IntStream.range(0, bits).allMatch(bit -> isSet(mine, bit) == isSet(other, bit));
    }

    private static boolean isSet(byte[] address, int bit) {
        return (address[bit / Byte.SIZE] & (0x80 >> (bit % Byte.SIZE))) != 0;
    }

    /**
     * Returns whether the address cannot belong to a cluster node but may be a cloud's instance metadata service, which
     * hands out the machine's credentials.
     */
    public static boolean isPrivileged(InetAddress address) {
        // Most clouds use a link-local address. The exceptions listed here are AWS over IPv6, Azure, Alibaba and
        // Oracle.
        return address.isLinkLocalAddress()
                || address.isAnyLocalAddress()
                || address.isMulticastAddress()
                || Stream.of("fd00:ec2::/32", "168.63.129.16", "100.100.100.200", "192.0.0.192")
                        .anyMatch(range -> parse(range).contains(address));
    }
}
