package io.convoy.identity.tokens;

import io.convoy.base.Actor;
import io.convoy.identity.roles.Grants;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.security.MessageDigest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The tokens of the tokens file. They are held and compared as hashes, so that neither a heap dump nor a timing attack
 * reveals one.
 */
final class TokensFile {

    private static final int SHORTEST = 16;

    private final Map<Holder, byte[]> hashes;

    private TokensFile(Map<Holder, byte[]> hashes) {
        this.hashes = hashes;
    }

    static TokensFile read(Path file) {
        try {
            refuseReadable(file);
            return of(Files.readAllLines(file), file.toString());
        } catch (IOException e) {
            throw new UncheckedIOException("The tokens file " + file + " cannot be read", e);
        }
    }

    private static void refuseReadable(Path file) throws IOException {
        if (Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ)) {
            throw new IllegalStateException("Every user of this machine can read the tokens in " + file
                    + ": run chmod 600 " + file + ", then rotate the tokens");
        }
    }

    static TokensFile of(List<String> lines, String source) {
        Map<Holder, byte[]> hashes = new LinkedHashMap<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            if (!line.isEmpty() && !line.startsWith("#")) {
                add(hashes, line, source + ", line " + (i + 1));
            }
        }
        if (hashes.isEmpty()) {
            throw new IllegalArgumentException(source + " contains no token: write name:token on each line");
        }
        return new TokensFile(hashes);
    }

    /** Parses one line and adds its token. Error messages never quote the line, because it contains the token. */
    private static void add(Map<Holder, byte[]> hashes, String line, String place) {
        int colon = line.indexOf(':');
        String name = colon < 0 ? "" : line.substring(0, colon);
        String[] words = line.substring(colon + 1).split("\\s+");
        if (!ActorNames.isValid(name) || words[0].length() < SHORTEST) {
            throw new IllegalArgumentException(place + ": write name:token, the name of " + ActorNames.FORM
                    + ", the token of at least " + SHORTEST + " characters");
        }
        Actor actor = new Actor(name);
        if (hashes.keySet().stream().anyMatch(known -> known.actor().equals(actor))) {
            throw new IllegalArgumentException(place + ": the name " + name + " is already used");
        }
        hashes.put(new Holder(actor, grants(List.of(words).subList(1, words.length), place)), TokenText.hash(words[0]));
    }

    /**
     * Parses a line's roles. A line without roles grants full access, for compatibility with files that predate roles.
     */
    private static Grants grants(List<String> roles, String place) {
        try {
            return roles.isEmpty() ? Grants.EVERYTHING : Grants.parse(roles);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(place + ", behind the token: " + e.getMessage(), e);
        }
    }

    Set<Holder> holders() {
        return hashes.keySet();
    }

    /**
     * Returns the token's holder. All entries are compared even after a match, so that the time taken reveals nothing.
     */
    Optional<Holder> holderOf(String token) {
        return holderOfHash(TokenText.hash(token));
    }

    Optional<Holder> holderOfHash(byte[] hash) {
        Optional<Holder> holder = Optional.empty();
        for (Map.Entry<Holder, byte[]> known : hashes.entrySet()) {
            if (MessageDigest.isEqual(known.getValue(), hash)) {
                holder = Optional.of(known.getKey());
            }
        }
        return holder;
    }
}
