package io.convoy.inventory.table;

import io.convoy.inventory.file.Problems;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** The XML files inside an XLSX workbook. The unpacked size is limited to guard against ZIP bombs. */
record ZipParts(Map<String, byte[]> parts) {

    /** The limit for the unpacked size, which is enough for at least half a million filled cells. */
    private static final int MOST_BYTES = 48 << 20;

    private static final int MOST_PARTS = 2000;
    private static final int LOOKED_AT = 1 << 16;
    private static final int BUFFER = 1 << 14;

    /** Recognises a workbook by the names of its first entries, which a ZIP archive stores uncompressed. */
    static boolean isWorkbook(byte[] file) {
        String head = new String(file, 0, Math.min(file.length, LOOKED_AT), StandardCharsets.ISO_8859_1);
        return head.startsWith("PK\u0003\u0004")
                && Stream.of("[Content_Types].xml", "xl/", "_rels/.rels").anyMatch(head::contains);
    }

    static ZipParts read(byte[] file, Problems problems) {
        Map<String, byte[]> parts = new HashMap<>();
        long unpacked = 0;
        int seen = 0;
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(file))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                ByteArrayOutputStream content = new ByteArrayOutputStream();
                OutputStream to = isRead(entry.getName()) ? content : OutputStream.nullOutputStream();
                unpacked += copy(zip, to, MOST_BYTES - unpacked);
                seen++;
                if (unpacked >= MOST_BYTES || seen > MOST_PARTS) {
                    throw problems.refusal(
                            problems.root(1, 1),
                            "The workbook holds more than " + (MOST_BYTES >> 20)
                                    + " MiB when it is unpacked: save the sheet of the clusters alone, or as CSV");
                }
                if (isRead(entry.getName())) {
                    problems.take(content.size());
                    parts.put(entry.getName(), content.toByteArray());
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            throw problems.refusal(problems.root(1, 1), "The workbook is damaged: save it again, or as CSV");
        }
        return new ZipParts(parts);
    }

    private static boolean isRead(String name) {
        return name.startsWith("xl/")
                && (name.endsWith(".xml") || name.endsWith(".rels"))
                && !name.contains("theme")
                && !name.contains("drawing");
    }

    private static long copy(InputStream from, OutputStream to, long most) throws IOException {
        byte[] buffer = new byte[BUFFER];
        long copied = 0;
        for (int count = from.read(buffer); count >= 0 && copied < most; count = from.read(buffer)) {
            copied += count;
            to.write(buffer, 0, count);
        }
        return copied;
    }

    Optional<XmlFile> part(String name) {
        return Optional.ofNullable(parts.get(name)).map(XmlFile::new);
    }
}
