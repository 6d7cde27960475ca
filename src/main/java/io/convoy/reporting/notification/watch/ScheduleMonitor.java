package io.convoy.reporting.notification.watch;

import io.convoy.audit.log.AuditLog;
import io.convoy.common.base.Actor;
import io.convoy.program.scheduling.service.ProgramSchedule;
import io.convoy.program.scheduling.service.ScheduleService;
import io.convoy.program.scheduling.service.ScheduleSnapshot;
import io.convoy.reporting.notification.outbox.NotificationsConfig;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.ConcurrentExecution;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Periodically checks the schedule, and writes the audit events {@code dates.changed}, {@code cutover.upcoming}
 * and {@code forecast.slipped},
 * from which notifications are sent.
 */
@ApplicationScoped
public class ScheduleMonitor {

    private final ScheduleService schedules;
    private final AnnouncementStore announcements;
    private final EventListeners listeners;
    private final NotificationsConfig config;
    private final AuditLog audit;

    ScheduleMonitor(
            ScheduleService schedules,
            AnnouncementStore announcements,
            EventListeners listeners,
            NotificationsConfig config,
            AuditLog audit) {
        this.schedules = schedules;
        this.announcements = announcements;
        this.listeners = listeners;
        this.config = config;
        this.audit = audit;
    }

    @Scheduled(
            identity = "notification-schedule",
            every = "{convoy.notifications.schedule-every:1m}",
            concurrentExecution = ConcurrentExecution.SKIP)
    public void recordChanges() {
        if (listeners.isAnyListening()) {
            ScheduleSnapshot snapshot = schedules.currentSnapshot();
            ProgramSchedule schedule = snapshot.schedule();
            record("agreed", previous -> ScheduleChanges.ofAgreedDates(schedule, snapshot::canAnnounce, previous));
            record(
                    "cutover",
                    previous -> ScheduleChanges.ofCutovers(
                            schedule, snapshot::canAnnounce, previous, config.cutoverLead()));
            record(
                    "end",
                    previous ->
                            ScheduleChanges.ofEnds(schedule, snapshot::canAnnounce, previous, config.slipThreshold()));
        }
    }

    private void record(String kind, Function<Map<String, Instant>, ScheduleChanges> compare) {
        announcements.updateAll(kind, stored -> {
            ScheduleChanges changes = compare.apply(mapValues(stored, Instant::parse));
            changes.events()
                    .forEach(event ->
                            audit.record(Actor.CONVOY, event.type().wireName(), event.subject(), event.details()));
            return mapValues(changes.announced(), Instant::toString);
        });
    }

    private static <A, B> Map<String, B> mapValues(Map<String, A> values, Function<A, B> convert) {
        return values.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, entry -> convert.apply(entry.getValue())));
    }
}
