package io.convoy.report;

import io.convoy.audit.AuditLog;
import io.convoy.base.Actor;
import io.convoy.base.Plurals;
import io.convoy.base.Refusal;
import io.convoy.database.Sql;
import io.convoy.hooks.delivery.WebhookAnswer;
import io.convoy.hooks.subscriptions.RedeliveryPolicy;
import io.convoy.wave.state.FleetStatus;
import io.convoy.wave.today.ActionItem;
import io.convoy.wave.today.ActionItemSource;
import io.convoy.wave.today.Remedy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Stores the weekly subscriptions and the state of their delivery. An instance claims a due report with one statement,
 * which leases it, and records the result with a second. If it dies in between, the lease expires and the report is
 * sent again.
 */
@ApplicationScoped
public class ReportSubscriptions implements ActionItemSource {
    private static final Duration LEASE = Duration.ofMinutes(10);
    private static final String AUDIT_SUBJECT = "reports";

    private final Sql sql;
    private final ReportScopes scopes;
    private final AuditLog audit;
    private final Clock clock;

    /** The exclusive right to make one attempt at sending a subscription's due report. */
    record Claim(ReportSubscription subscription, int attempt) {}

    ReportSubscriptions(DataSource database, ReportScopes scopes, AuditLog audit, Clock clock) {
        this.sql = new Sql(database);
        this.scopes = scopes;
        this.audit = audit;
        this.clock = clock;
    }

    public List<ReportSubscription> listAll() {
        return sql.query("select * from report_subscription order by customer, address", ReportSubscriptions::readRow);
    }

    /** Subscribes an address, or changes the time of its report. Repeating a request changes nothing. */
    @Transactional
    public ReportSubscription subscribe(SubscriptionRequest request, Actor actor) {
        String address = request.parseAddress();
        DayOfWeek day = request.parseDay();
        int hour = request.parseHour();
        String customer = scopes.select(cluster -> true, request.parseCustomer())
                .customer()
                .orElse("");
        int changed = sql.execute(
                """
                insert into report_subscription as stored (address, customer, weekday, hour, due_at) values (?, ?, ?, ?, ?)
                on conflict (address, customer) do update
                set weekday = excluded.weekday, hour = excluded.hour, due_at = excluded.due_at, not_before = null, attempts = 0, problem = null
                where (stored.weekday, stored.hour) <> (excluded.weekday, excluded.hour)""",
                address,
                customer,
                day.getValue(),
                hour,
                ReportSubscription.findNextTime(day, hour, clock.instant()));
        if (changed > 0) {
            audit.record(
                    actor,
                    "report.subscribed",
                    AUDIT_SUBJECT,
                    Map.of("to", address, "customer", customer, "day", day.name(), "hour", hour));
        }
        return sql.findFirst(
                        "select * from report_subscription where address = ? and customer = ?",
                        ReportSubscriptions::readRow,
                        address,
                        customer)
                .orElseThrow();
    }

    @Transactional
    public void unsubscribe(@Nullable String to, @Nullable String customerName, Actor actor) {
        SubscriptionRequest request = new SubscriptionRequest(to, customerName, null, null);
        String address = request.parseAddress();
        String customer = request.parseCustomer().orElse("");
        if (customer.contains("\0")
                || sql.execute("delete from report_subscription where address = ? and customer = ?", address, customer)
                        == 0) {
            throw Refusal.notFound(address + " does not get this report: ./convoy report subscriptions lists who does");
        }
        audit.record(actor, "report.unsubscribed", AUDIT_SUBJECT, Map.of("to", address, "customer", customer));
    }

    @Transactional
    Optional<Claim> claimNext(Instant now) {
        return sql.findFirst("""
                update report_subscription set not_before = ?, attempts = attempts + 1
                where (address, customer) = (
                    select address, customer from report_subscription
                    where due_at <= ? and (not_before is null or not_before <= ?)
                    order by due_at limit 1 for update skip locked)
                returning *""", row -> new Claim(readRow(row), row.getInt("attempts")), now.plus(LEASE), now, now);
    }

    /**
     * Records an attempt's result. After a success, the next report is due at the next weekly time; reports that were
     * missed during an outage are not sent.
     */
    @Transactional
    void settle(Claim claim, WebhookAnswer answer, Instant now) {
        ReportSubscription subscription = claim.subscription();
        String customer = subscription.customer().orElse("");
        if (answer instanceof WebhookAnswer.Agreed) {
            sql.execute(
                    "update report_subscription set due_at = ?, sent_at = ?, not_before = null, attempts = 0, problem = null where address = ? and customer = ? and due_at = ?",
                    ReportSubscription.findNextTime(subscription.day(), subscription.hour(), now),
                    now,
                    subscription.to(),
                    customer,
                    subscription.dueAt());
            audit.record(
                    Actor.CONVOY, "report.sent", AUDIT_SUBJECT, Map.of("to", subscription.to(), "customer", customer));
        } else {
            sql.execute(
                    "update report_subscription set not_before = ?, problem = ? where address = ? and customer = ? and due_at = ? and attempts = ?",
                    now.plus(RedeliveryPolicy.delayAfter(claim.attempt(), answer)),
                    RedeliveryPolicy.describeFailure(answer),
                    subscription.to(),
                    customer,
                    subscription.dueAt(),
                    claim.attempt());
        }
    }

    @Override
    public List<ActionItem> listItems(FleetStatus fleet) {
        List<ReportSubscription> failing = listAll().stream()
                .filter(subscription -> subscription.problem().isPresent())
                .toList();
        return failing.stream()
                .limit(1)
                .map(first -> ActionItem.ofServer(
                        Remedy.REPAIR_REPORT_DELIVERY,
                        "Repair the delivery of the weekly report",
                        Plurals.format(failing.size(), "report is", "reports are") + " not sent: "
                                + first.problem().orElseThrow(),
                        "report subscriptions",
                        Optional.of(first.dueAt())))
                .toList();
    }

    private static ReportSubscription readRow(ResultSet row) throws SQLException {
        return new ReportSubscription(
                row.getString("address"),
                Optional.of(row.getString("customer")).filter(name -> !name.isEmpty()),
                DayOfWeek.of(row.getInt("weekday")),
                row.getInt("hour"),
                Sql.readInstant(row, "due_at").orElseThrow(),
                Sql.readInstant(row, "sent_at"),
                Optional.ofNullable(row.getString("problem")));
    }
}
