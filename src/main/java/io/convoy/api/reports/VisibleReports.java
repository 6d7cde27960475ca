package io.convoy.api.reports;

import io.convoy.api.http.CallerIdentity;
import io.convoy.api.http.CallerPermissions;
import io.convoy.base.Refusal;
import io.convoy.readiness.ControlStatus;
import io.convoy.report.EvidenceBundle;
import io.convoy.report.EvidenceBundles;
import io.convoy.report.ReportScope;
import io.convoy.report.ReportScopes;
import io.convoy.report.ScheduleCsv;
import io.convoy.report.StatusReport;
import io.convoy.report.StatusReportService;
import io.convoy.wave.service.ScheduleService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates reports that contain only what the caller may see, for the API and the console. */
@ApplicationScoped
public class VisibleReports {
    private final StatusReportService statusReports;
    private final EvidenceBundles evidence;
    private final ScheduleService schedules;
    private final ReportScopes scopes;
    private final CallerPermissions permissions;
    private final CallerIdentity caller;

    VisibleReports(
            StatusReportService statusReports,
            EvidenceBundles evidence,
            ScheduleService schedules,
            ReportScopes scopes,
            CallerPermissions permissions,
            CallerIdentity caller) {
        this.statusReports = statusReports;
        this.evidence = evidence;
        this.schedules = schedules;
        this.scopes = scopes;
        this.permissions = permissions;
        this.caller = caller;
    }

    public StatusReport createStatus(@Nullable String customer, @Nullable String since) {
        return statusReports.createReport(selectScope(customer), findText(since).map(VisibleReports::parseDay));
    }

    public EvidenceBundle createEvidence(@Nullable String customer, @Nullable String wave) {
        return evidence.createBundle(selectScope(customer), findText(wave), caller.actor());
    }

    public String renderSchedule(@Nullable String customer) {
        return ScheduleCsv.render(schedules.current(), selectScope(customer));
    }

    /**
     * Returns a file to download. HTML is sent as an attachment too, because this server's Content Security Policy
     * would block a report's inline styles.
     */
    public static Response toDownload(String content, String mediaType, String fileName) {
        return Response.ok(content, mediaType + ";charset=UTF-8")
                .header(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"" + fileName + "\"")
                .build();
    }

    private ReportScope selectScope(@Nullable String customer) {
        return permissions.canSeeAllClusters() && findText(customer).isEmpty()
                ? ReportScope.FLEET
                : scopes.select(permissions::canSeeCluster, findText(customer));
    }

    private static Instant parseDay(String text) {
        try {
            return ControlStatus.parseDate(text).atStartOfDay(ZoneOffset.UTC).toInstant();
        } catch (IllegalArgumentException e) {
            throw Refusal.invalidAt("/since", String.valueOf(e.getMessage()));
        }
    }

    private static Optional<String> findText(@Nullable String text) {
        return Optional.ofNullable(text).map(String::strip).filter(stripped -> !stripped.isEmpty());
    }
}
