package io.convoy.inventory.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A host and a TCP port, written {@code 10.2.0.1:9042}, {@code db.example.com:9042} or {@code [2001:db8::1]:9042}. */
public record Endpoint(String host, int port) {

    private static final Pattern IPV6 = Pattern.compile("[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*(%[A-Za-z0-9._-]+)?");
    private static final Pattern SYNTAX = Pattern.compile("(?:\\[([^\\[\\]]+)]|([^:\\[\\]]+)):(\\d{1,5})");
    private static final int MAX_PORT = 65_535;
    private static final int MAX_HOST_LENGTH = 254;
    private static final int IPV6_GROUPS = 8;

    public Endpoint {
        host = normalizeHost(host);
        requireValidPort(port);
    }

    public static Endpoint parse(String text) {
        Matcher matcher = SYNTAX.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException(quoteSafely(text)
                    + " is not a host and a port: write 10.2.0.1:9042, name:9042 or [2001:db8::1]:9042");
        }
        String host = matcher.group(1) == null ? matcher.group(2) : matcher.group(1);
        return new Endpoint(host, Integer.parseInt(matcher.group(3)));
    }

    /**
     * Validates a host name or IP address. An IPv6 address is expanded to the notation that Java, and therefore
     * Cassandra, uses.
     */
    public static String normalizeHost(String text) {
        if (ValueSyntax.isName(text, MAX_HOST_LENGTH)) {
            return text;
        }
        if (!IPV6.matcher(text).matches()) {
            throw new IllegalArgumentException(quoteSafely(text) + " is neither an IP address nor a host name");
        }
        return text.indexOf('.') < 0 && text.indexOf('%') < 0 ? expandIpv6(text.toLowerCase(Locale.ROOT)) : text;
    }

    private static String expandIpv6(String ipv6) {
        int gapIndex = ipv6.indexOf("::");
        List<String> groups = new ArrayList<>(splitGroups(gapIndex < 0 ? ipv6 : ipv6.substring(0, gapIndex)));
        List<String> trailingGroups = gapIndex < 0 ? List.of() : splitGroups(ipv6.substring(gapIndex + 2));
        if (gapIndex >= 0) {
            groups.addAll(Collections.nCopies(Math.max(0, IPV6_GROUPS - groups.size() - trailingGroups.size()), "0"));
        }
        groups.addAll(trailingGroups);
        return groups.stream().map(group -> group.replaceFirst("^0+(?=.)", "")).collect(Collectors.joining(":"));
    }

    private static List<String> splitGroups(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(":", -1));
    }

    public static int requireValidPort(int number) {
        if (number < 1 || number > MAX_PORT) {
            throw new IllegalArgumentException(number + " is not a port: write a number from 1 to " + MAX_PORT);
        }
        return number;
    }

    @Override
    public String toString() {
        return host.indexOf(':') < 0 ? host + ":" + port : "[" + host + "]:" + port;
    }

    /**
     * Quotes the text for a message, unless it might be {@code user:password@host}, whose password must not reach a
     * log.
     */
    private static String quoteSafely(String text) {
        return text.indexOf('@') < 0 ? Quoted.of(text) : "A text with '@'";
    }
}
