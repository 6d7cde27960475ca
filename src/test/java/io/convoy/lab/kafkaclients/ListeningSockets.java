package io.convoy.lab.kafkaclients;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the addresses on which a process listens, according to Linux's {@code /proc}. */
public final class ListeningSockets {

    private ListeningSockets() {}

    /** Returns the process's listening sockets as {@code address:port}. An IPv6 address stays in hexadecimal digits. */
    public static List<String> listFor(long pid) throws IOException {
        Set<String> openFiles;
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/" + pid + "/fd"))) {
            openFiles = descriptors.map(ListeningSockets::readLinkTarget).collect(Collectors.toSet());
        }
        return Stream.of("/proc/net/tcp", "/proc/net/tcp6")
                .flatMap(ListeningSockets::readSocketTable)
                .map(line -> line.strip().split("\\s+", -1))
                .filter(columns -> columns[3].equals("0A") && openFiles.contains("socket:[" + columns[9] + "]"))
                .map(columns -> formatAddress(columns[1]))
                .toList();
    }

    private static Stream<String> readSocketTable(String file) {
        try {
            return Files.readAllLines(Path.of(file)).stream().skip(1);
        } catch (IOException e) {
            return Stream.of();
        }
    }

    private static String readLinkTarget(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException e) {
            return "closed meanwhile";
        }
    }

    private static String formatAddress(String hexAddress) {
        String[] parts = hexAddress.split(":", -1);
        int port = Integer.parseInt(parts[1], 16);
        if (parts[0].length() != 8) {
            return parts[0] + ":" + port;
        }
        long addressBits = Long.parseLong(parts[0], 16);
        return "%d.%d.%d.%d:%d"
                .formatted(addressBits & 255, addressBits >> 8 & 255, addressBits >> 16 & 255, addressBits >> 24, port);
    }
}
