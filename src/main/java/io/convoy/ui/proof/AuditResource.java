package io.convoy.ui.proof;

import io.convoy.api.audit.AuditSearch;
import io.convoy.api.http.Needs;
import io.convoy.audit.AuditEntry;
import io.convoy.audit.AuditLog;
import io.convoy.audit.AuditConsequenceFinder;
import io.convoy.base.Refusal;
import io.convoy.identity.roles.Permission;
import io.convoy.ui.page.PageView;
import io.convoy.ui.page.Pages;
import io.convoy.ui.page.Section;
import io.quarkus.qute.CheckedTemplate;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/** Serves the audit pages, which search the audit record and show the consequences of one entry. */
@Path("/ui/audit")
@Blocking
@Produces(MediaType.TEXT_HTML)
class AuditResource {

    private static final int SHOWN = 100;
    private static final int MOST_FOLLOWED = 500;

    private final Pages pages;
    private final AuditLog audit;
    private final AuditConsequenceFinder thread;

    AuditResource(Pages pages, AuditLog audit, AuditConsequenceFinder thread) {
        this.pages = pages;
        this.audit = audit;
        this.thread = thread;
    }

    /**
     * The template of the search page.
     *
     * @param search the search criteria by form field name
     * @param older the URL of the next page of older entries; empty if there is none
     */
    @CheckedTemplate(basePath = "proof", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record AuditPage(PageView page, Map<String, String> search, List<AuditRow> entries, String older)
            implements TemplateInstance {}

    /** The template that shows one entry and the entries that resulted from it. */
    @CheckedTemplate(basePath = "proof", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record ConsequencesPage(PageView page, AuditRow first, List<AuditRow> entries) implements TemplateInstance {}

    @GET
    @Needs(Permission.AUDIT_READ)
    @Operation(hidden = true)
    public TemplateInstance search(@BeanParam AuditSearch search, @QueryParam("before") @Nullable String before) {
        PageView page = pages.of(Section.AUDIT, "Audit");
        long first = before != null && before.matches("\\d{1,18}") ? Long.parseLong(before) : Long.MAX_VALUE;
        List<AuditEntry> found = audit.searchEntries(search.query(), first, SHOWN);
        Map<String, String> asked = asked(search);
        String older = found.size() < SHOWN
                ? ""
                : asked.entrySet().stream()
                        .filter(field -> !field.getValue().isEmpty())
                        .map(field -> field.getKey() + "=" + page.url(field.getValue()) + "&")
                        .collect(Collectors.joining(
                                "",
                                "/ui/audit?",
                                "before=" + found.get(SHOWN - 1).sequence()));
        return new AuditPage(page, asked, rows(found), older);
    }

    private static Map<String, String> asked(AuditSearch search) {
        Map<String, String> asked = new LinkedHashMap<>();
        asked.put("who", text(search.who()));
        asked.put("act", text(search.act()));
        asked.put("cluster", text(search.cluster()));
        asked.put("from", text(search.from()));
        asked.put("until", text(search.until()));
        asked.put("text", text(search.text()));
        return asked;
    }

    private static String text(@Nullable String field) {
        return field == null ? "" : field;
    }

    @GET
    @Path("/{sequence: \\d{1,18}}")
    @Needs(Permission.AUDIT_READ)
    @Operation(hidden = true)
    public TemplateInstance consequences(@PathParam("sequence") long sequence) {
        PageView page = pages.of(Section.AUDIT, "Entry " + sequence + " and what followed");
        List<AuditRow> entries = rows(thread.findConsequences(sequence, MOST_FOLLOWED));
        if (entries.isEmpty()) {
            throw Refusal.notFound("The audit log has no entry " + sequence);
        }
        return new ConsequencesPage(page, entries.get(0), entries.subList(1, entries.size()));
    }

    private static List<AuditRow> rows(List<AuditEntry> entries) {
        return entries.stream().map(AuditRow::new).toList();
    }
}
