package io.convoy.api.audit;

import io.convoy.audit.AuditEntry;
import io.convoy.audit.AuditLog;
import io.convoy.history.rules.HistoryCheck;
import io.convoy.history.rules.HistoryReport;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** Feeds the whole audit log, page by page, to the checker that looks for violations of the program's rules. */
@ApplicationScoped
class HistoryProof {

    private final AuditLog audit;
    private final Clock clock;

    HistoryProof(AuditLog audit, Clock clock) {
        this.audit = audit;
        this.clock = clock;
    }

    HistoryReport report() {
        HistoryCheck check = new HistoryCheck();
        List<AuditEntry> page = page(0);
        while (!page.isEmpty()) {
            page.forEach(check::add);
            page = page(page.get(page.size() - 1).sequence());
        }
        return check.createReport(clock.instant());
    }

    private List<AuditEntry> page(long after) {
        return audit.listEntries(after, AuditLog.MAX_PAGE_SIZE, Optional.empty());
    }
}
