package io.convoy.wave.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.convoy.audit.AuditEntry;
import io.convoy.audit.AuditLog;
import io.convoy.audit.Unreadable;
import io.convoy.program.form.StoredProgram;
import io.convoy.program.model.Program;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;

/**
 * Parses the stored program. If it is unreadable, the last readable version from the audit log is used instead. If
 * there is none, the program is empty, so nothing starts and active runs continue.
 */
@ApplicationScoped
class ProgramReading {

    private static final JsonMapper JSON = new JsonMapper();

    private final AuditLog audit;
    private volatile Reading last = new Reading("", Program.EMPTY, List.of());

    ProgramReading(AuditLog audit) {
        this.audit = audit;
    }

    /** The result of parsing a program document, including the parts that could not be read. */
    record Reading(String document, Program program, List<Unreadable> unreadable) {}

    Reading of(String document) {
        Reading known = last;
        if (!known.document().equals(document)) {
            known = read(document);
            last = known;
        }
        return known;
    }

    private Reading read(String document) {
        try {
            StoredProgram stored = StoredProgram.read(document);
            return new Reading(
                    document,
                    stored.program(),
                    stored.leftOut().stream()
                            .map(hook -> new Unreadable("subscriber", hook.pointer(), hook.message()))
                            .toList());
        } catch (IllegalArgumentException e) {
            Optional<Program> earlier = earlier();
            String instead = earlier.isPresent()
                    ? "; Convoy uses the last version that it can read"
                    : "; nothing starts until the program is written again";
            return new Reading(
                    document,
                    earlier.orElse(Program.EMPTY),
                    List.of(new Unreadable("program", "program", e.getMessage() + instead)));
        }
    }

    private Optional<Program> earlier() {
        Optional<Program> newest = Optional.empty();
        List<AuditEntry> page = page(0);
        while (!page.isEmpty()) {
            for (AuditEntry entry : page) {
                Optional<Program> written = written(entry);
                newest = written.isPresent() ? written : newest;
            }
            page = page(page.get(page.size() - 1).sequence());
        }
        return newest;
    }

    private List<AuditEntry> page(long after) {
        return audit.listEntries(after, AuditLog.MAX_PAGE_SIZE, Optional.of("program"));
    }

    /** Returns the program in an audit entry, or empty if the entry has none or it is unreadable. */
    private static Optional<Program> written(AuditEntry entry) {
        try {
            String document =
                    JSON.readTree(entry.act().details()).path("document").asText();
            return document.isEmpty()
                    ? Optional.empty()
                    : Optional.of(StoredProgram.read(document).program());
        } catch (JsonProcessingException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
