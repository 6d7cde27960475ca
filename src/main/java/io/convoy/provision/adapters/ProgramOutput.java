package io.convoy.provision.adapters;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads what an external program has printed, and prepares it for display. */
public final class ProgramOutput {

    private static final int MAX_BYTES_READ = 65_536;
    private static final int MAX_CHARACTERS_SHOWN = 2000;

    private ProgramOutput() {}

    public static String readTail(Path file) throws IOException {
        try (SeekableByteChannel channel = Files.newByteChannel(file)) {
            channel.position(Math.max(0, channel.size() - MAX_BYTES_READ));
            return new String(Channels.newInputStream(channel).readNBytes(MAX_BYTES_READ), StandardCharsets.UTF_8);
        }
    }

    /**
     * Removes control characters and keeps the end of the text. The caller must have masked secrets before, because a
     * secret that truncation cuts in half would no longer be recognised.
     */
    public static String sanitize(String maskedText) {
        String plain = maskedText
                .replaceAll("\\e\\[[0-9;]*[A-Za-z]|[\\p{Cntrl}&&[^\\n\\t]]", "")
                .strip();
        return plain.length() <= MAX_CHARACTERS_SHOWN
                ? plain
                : "…" + plain.substring(plain.length() - MAX_CHARACTERS_SHOWN);
    }
}
