package io.convoy.api.audit;

import io.convoy.api.http.Needs;
import io.convoy.api.http.Page;
import io.convoy.api.http.Paging;
import io.convoy.audit.AuditCheckpoint;
import io.convoy.audit.AuditCheckpointWriter;
import io.convoy.audit.AuditEntry;
import io.convoy.audit.AuditLog;
import io.convoy.audit.AuditConsequenceFinder;
import io.convoy.base.Refusal;
import io.convoy.identity.roles.Permission;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Serves the audit log: listing, search, verification of its hash chain, and signed checkpoints. */
@Path("/api/v1/audit")
@Tag(name = "Audit")
class AuditResource {

    private static final int MOST_FOLLOWED = 500;

    private final AuditLog audit;
    private final AuditConsequenceFinder thread;
    private final AuditCheckpointWriter checkpoints;
    private final HistoryProof history;

    AuditResource(AuditLog audit, AuditConsequenceFinder thread, AuditCheckpointWriter checkpoints, HistoryProof history) {
        this.audit = audit;
        this.thread = thread;
        this.checkpoints = checkpoints;
        this.history = history;
    }

    @GET
    @Needs(Permission.AUDIT_READ)
    @Operation(
            summary = "The audit log, oldest entry first; subject=cluster:orders or fleet:acme shows only that subject")
    public Page<AuditEntryBody> list(
            @QueryParam("limit") @Nullable String limit,
            @QueryParam("after") @Nullable String after,
            @QueryParam("last") @Nullable String last,
            @QueryParam("subject") @Nullable String subject) {
        Paging paging = Paging.of(limit, after);
        long seen = last == null
                ? paging.after().map(AuditResource::sequence).orElse(0L)
                : Math.max(0, audit.lastSequence() - Paging.of(last, null).limit());
        return page(audit.listEntries(seen, paging.limit(), Optional.ofNullable(subject)), paging.limit());
    }

    @GET
    @Needs(Permission.AUDIT_READ)
    @Path("/search")
    @Operation(
            summary = "Search the audit log, newest entry first",
            description =
                    "who=ann finds every token of ann; act=run. finds all acts that begin so; cluster=orders its runs,"
                            + " too; from= and until= are times; text= is searched in the details.")
    public Page<AuditEntryBody> search(
            @BeanParam AuditSearch search,
            @QueryParam("limit") @Nullable String limit,
            @QueryParam("after") @Nullable String after) {
        Paging paging = Paging.of(limit, after);
        long before = paging.after().map(AuditResource::sequence).orElse(Long.MAX_VALUE);
        return page(audit.searchEntries(search.query(), before, paging.limit()), paging.limit());
    }

    @GET
    @Needs(Permission.AUDIT_READ)
    @Path("/{sequence: \\d+}/consequences")
    @Operation(
            summary = "What followed from one entry: from an approval the run and its end, from a wave's start its"
                    + " clusters")
    public Page<AuditEntryBody> consequences(@PathParam("sequence") String sequence) {
        List<AuditEntryBody> entries = thread.findConsequences(sequence(sequence), MOST_FOLLOWED).stream()
                .map(AuditEntryBody::of)
                .toList();
        if (entries.isEmpty()) {
            throw Refusal.notFound("The audit log has no entry " + sequence);
        }
        return new Page<>(entries, null);
    }

    private static Page<AuditEntryBody> page(List<AuditEntry> entries, int limit) {
        boolean full = entries.size() == limit;
        return new Page<>(
                entries.stream().map(AuditEntryBody::of).toList(),
                full ? String.valueOf(entries.get(entries.size() - 1).sequence()) : null);
    }

    private static long sequence(String after) {
        if (!after.matches("\\d{1,18}")) {
            throw Refusal.invalidAt("", "after is the sequence of the last entry that you have seen");
        }
        return Long.parseLong(after);
    }

    @GET
    @Needs(Permission.AUDIT_READ)
    @Path("/verification")
    @Operation(summary = "Check that the audit log was not changed, and that no run ever broke a rule of its program")
    public AuditVerificationBody verify() {
        return AuditVerificationBody.of(audit.verifyChain(), history.report());
    }

    @POST
    @Needs(Permission.AUDIT_READ)
    @Path("/verification")
    @Operation(summary = "The same, and check the log against signed checkpoints that you send")
    public AuditVerificationBody verifyAgainst(@Nullable KnownCheckpoints known) {
        if (known == null || known.checkpoints() == null || known.checkpoints().isEmpty()) {
            throw Refusal.invalidAt("/checkpoints", "Send the lines of a file with checkpoints");
        }
        return AuditVerificationBody.of(audit.verifyChain(read(known.checkpoints())), history.report());
    }

    private static List<AuditCheckpoint> read(List<String> lines) {
        try {
            return lines.stream().map(AuditCheckpoint::parse).toList();
        } catch (IllegalArgumentException e) {
            throw Refusal.invalidAt("/checkpoints", String.valueOf(e.getMessage()));
        }
    }

    @GET
    @Needs(Permission.AUDIT_READ)
    @Path("/checkpoint")
    @Produces(MediaType.TEXT_PLAIN)
    @Operation(
            summary = "A signed checkpoint of the log's last entry. Keep it where database administrators cannot change"
                    + " it")
    public String checkpoint() {
        return checkpoints.signCurrentHead() + "\n";
    }
}
