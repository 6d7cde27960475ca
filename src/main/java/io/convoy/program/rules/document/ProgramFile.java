package io.convoy.program.rules.document;

import io.convoy.program.rules.model.Program;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A program as it is downloaded or applied. A file removes only the {@link ProgramEntry entries} that it once had.
 *
 * @param knownEntries the digests of the entries that commands or the console had set when the file was downloaded
 */
public record ProgramFile(Program program, Set<String> knownEntries) {

    /** Returns this file's program with the entries that were set outside files, and that this file has never had. */
    public Program applyTo(ProgramFile current) {
        Set<String> ownKeys =
                ProgramEntry.listIn(program).stream().map(ProgramEntry::key).collect(Collectors.toSet());
        Program result = program;
        for (ProgramEntry entry : ProgramEntry.listIn(current.program)) {
            String digest = entry.digest();
            if (current.knownEntries.contains(digest)
                    && !knownEntries.contains(digest)
                    && !ownKeys.contains(entry.key())) {
                result = entry.addTo(result);
            }
        }
        return result;
    }

    /**
     * Returns the digests of the entries that come from this file, and so end with a file that omits them. An entry that
     * was set elsewhere is not among them, even if a downloaded copy has changed it.
     */
    public Set<String> listOwnEntries(ProgramFile current) {
        Set<String> foreignKeys = ProgramEntry.listIn(current.program).stream()
                .filter(entry -> current.knownEntries.contains(entry.digest()))
                .map(ProgramEntry::key)
                .collect(Collectors.toSet());
        return ProgramEntry.listIn(program).stream()
                .filter(entry -> !foreignKeys.contains(entry.key()))
                .map(ProgramEntry::digest)
                .filter(digest -> !knownEntries.contains(digest))
                .collect(Collectors.toSet());
    }
}
