package io.convoy.reporting.notification.routing;

import io.convoy.common.base.EmailAddresses;
import io.convoy.inventory.applications.Application;
import io.convoy.inventory.applications.ApplicationList;
import io.convoy.program.people.People;
import io.convoy.program.people.Person;
import io.convoy.program.people.ProgramRole;
import io.convoy.program.rules.admission.HoldScope;
import io.convoy.program.rules.selection.ClusterTraits;
import io.convoy.reporting.notification.model.Audience;
import io.convoy.reporting.notification.model.Notice;
import io.convoy.reporting.notification.model.NoticeKind;
import io.convoy.reporting.notification.model.NotificationChannel;
import io.convoy.reporting.notification.model.Route;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Creates the notices that a notification route sends about an event, and finds their addresses. Operators get one
 * notice per event. Customers and cluster owners get one notice for each of their clusters that the event concerns, and
 * none if it concerns no particular cluster. A notice about a rehearsal is marked, and goes to PagerDuty only if
 * {@code pagesRehearsals} is set.
 */
public final class NoticeRouter {

    private final Map<String, ClusterContact> contacts;
    private final Optional<String> onCallAddress;
    private final People people;
    private final boolean pagesRehearsals;

    public NoticeRouter(
            Map<String, ClusterContact> contacts,
            Optional<String> onCallAddress,
            People people,
            boolean pagesRehearsals) {
        this.people = people;
        this.pagesRehearsals = pagesRehearsals;
        this.contacts = contacts;
        this.onCallAddress = onCallAddress;
    }

    public List<AddressedNotice> route(NoticeKind kind, AuditEvent event, Route route) {
        List<ClusterContact> clusters = listConcernedClusters(kind, event).stream()
                .filter(cluster -> cluster.isSelectedBy(route))
                .toList();
        if (!route.kinds().contains(kind) || (route.select().isPresent() && clusters.isEmpty())) {
            return List.of();
        }

        if (route.channel() == NotificationChannel.PAGERDUTY && !pagesRehearsals && isRehearsal(event, clusters)) {
            return List.of();
        }
        if (event.toHoldScope().belongsToCheck()) {
            // A check may select the whole fleet, and fails with every restart of Prometheus. Customers are not told.
            return route.audience() == Audience.OPERATORS
                    ? routeToTeam(
                            route,
                            kind,
                            complete(OperatorWording.describe(kind, event), kind, event, clusters),
                            clusters)
                    : List.of();
        }
        List<AddressedNotice> addressed = new ArrayList<>();
        Set<String> usedAddresses = new HashSet<>();
        List<List<ClusterContact>> groups = route.audience() == Audience.OPERATORS
                ? List.of(clusters)
                : clusters.stream().map(List::of).toList();
        for (List<ClusterContact> group : groups) {
            Notice notice = route.audience() == Audience.OPERATORS
                    ? complete(OperatorWording.describe(kind, event), kind, event, group)
                    : describeForCustomer(kind, event, group.get(0));
            List<AddressedNotice> forTeam = routeToTeam(route, kind, notice, group);
            // A notice in a team member's digest does not replace one that the same person needs at once as an owner.
            forTeam.stream()
                    .filter(routed ->
                            route.isUrgentFor(routed.recipient(), kind) || !route.isUrgentFor(Route.OWNER, kind))
                    .forEach(routed -> usedAddresses.add(routed.address()));
            addressed.addAll(forTeam);
        }
        for (ClusterContact cluster : clusters) {
            Notice notice = describeForCustomer(kind, event, cluster);
            List<AddressedNotice> forCustomers = routeToCustomers(route, notice, cluster, usedAddresses);
            addressed.addAll(forCustomers);
            if (kind.concernsApplications() && route.recipients().contains(Route.OWNER)) {
                cluster.applicationAddresses().stream()
                        .filter(address -> !usedAddresses.contains(address)
                                && forCustomers.stream()
                                        .noneMatch(sent -> sent.address().equals(address)))
                        .forEach(address ->
                                addressed.add(new AddressedNotice(Route.OWNER, address, notice, Optional.empty())));
            }
        }
        return addressed;
    }

    /**
     * Tells an application's owner of a question, on the routes that announce gates: by e-mail if the route has the
     * recipient {@value Route#OWNER}, or in its chat. The migration team hears of the run's wait as a whole.
     */
    public List<AddressedNotice> routeQuestion(AuditEvent event, ApplicationList applications, Route route) {
        ClusterContact cluster = contacts.get(event.subjectName());
        Optional<Application> application = applications.find(event.detail("application"));
        NoticeKind kind = NoticeKind.GATE_WAITING;
        if (cluster == null
                || application.isEmpty()
                || !cluster.isSelectedBy(route)
                || !route.kinds().contains(kind)
                || route.channel() == NotificationChannel.PAGERDUTY) {
            return List.of();
        }
        String name = application.get().name();
        Notice notice = complete(
                new Notice(
                        kind.word(),
                        event.id(),
                        cluster.name(),
                        name + " is asked to " + event.detail("action").toLowerCase(Locale.ROOT) + " its clients of "
                                + cluster.name(),
                        "The page below shows whether this request is still open, and takes your answer: \""
                                + event.detail("text") + "\".",
                        ConsolePaths.ofCustomerCluster(cluster.name()),
                        event.at()),
                kind,
                event,
                List.of(cluster));
        if (route.channel() != NotificationChannel.EMAIL) {
            return routeToTeam(route, kind, notice, List.of(cluster));
        }
        if (!route.recipients().contains(Route.OWNER)) {
            return List.of();
        }
        List<String> addresses =
                EmailAddresses.findAll(application.get().owner().contact().orElse(""));
        return addresses.isEmpty()
                ? List.of(
                        unroutable(Route.OWNER, notice, "the owner of application " + name + " has no e-mail address"))
                : addresses.stream()
                        .map(address -> new AddressedNotice(Route.OWNER, address, notice, Optional.empty()))
                        .toList();
    }

    private Notice describeForCustomer(NoticeKind kind, AuditEvent event, ClusterContact cluster) {
        return complete(CustomerWording.describe(kind, event, cluster.name()), kind, event, List.of(cluster));
    }

    private Notice complete(Notice notice, NoticeKind kind, AuditEvent event, List<ClusterContact> clusters) {
        return nameResponsible(isRehearsal(event, clusters) ? notice.asRehearsal() : notice, kind, clusters);
    }

    /** An event without a mark, such as a hold, belongs to a rehearsal if it concerns only rehearsed clusters. */
    private static boolean isRehearsal(AuditEvent event, List<ClusterContact> clusters) {
        return event.isRehearsal() || (!clusters.isEmpty() && clusters.stream().allMatch(ClusterContact::isRehearsed));
    }

    private Notice nameResponsible(Notice notice, NoticeKind kind, List<ClusterContact> clusters) {
        List<Person> responsible = people.findResponsible(kind.responsibleRole(), toTraits(clusters));
        return responsible.isEmpty()
                ? notice
                : notice.withSentence(responsible.stream()
                        .map(Person::describe)
                        .collect(Collectors.joining(", ", "Responsible: ", ".")));
    }

    /** Addresses a notice to the route's channel, or to those of its recipients who are not a cluster's customers. */
    private List<AddressedNotice> routeToTeam(
            Route route, NoticeKind kind, Notice notice, List<ClusterContact> clusters) {
        List<String> recipients = route.channel() == NotificationChannel.EMAIL ? route.recipients() : List.of("");
        return address(
                recipients.stream()
                        .filter(recipient -> !Route.isCustomerRecipient(recipient) && route.isSentTo(recipient, kind))
                        // A person with several roles gets the notice in the role that needs it soonest.
                        .sorted(Comparator.comparing(recipient -> !route.isUrgentFor(recipient, kind)))
                        .toList(),
                notice,
                clusters,
                Set.of());
    }

    private List<AddressedNotice> routeToCustomers(
            Route route, Notice notice, ClusterContact cluster, Set<String> usedAddresses) {
        return address(
                route.recipients().stream().filter(Route::isCustomerRecipient).toList(),
                notice,
                List.of(cluster),
                usedAddresses);
    }

    /** Resolves the recipients. An address gets the notice once, even if several recipients lead to it. */
    private List<AddressedNotice> address(
            List<String> recipients, Notice notice, List<ClusterContact> clusters, Set<String> excludedAddresses) {
        Set<String> usedAddresses = new HashSet<>(excludedAddresses);
        List<AddressedNotice> addressed = new ArrayList<>();
        for (String recipient : recipients) {
            List<String> addresses = resolveAddresses(recipient, clusters);
            if (addresses.isEmpty()) {
                addressed.add(unroutable(recipient, notice, describeMissingAddress(recipient, notice)));
            }
            for (String address : addresses) {
                if (usedAddresses.add(address)) {
                    addressed.add(new AddressedNotice(recipient, address, notice, Optional.empty()));
                }
            }
        }
        return addressed;
    }

    /** Returns the e-mail addresses for which a recipient of a route stands in an event about the clusters. */
    public List<String> resolveAddresses(String recipient, List<ClusterContact> clusters) {
        return switch (recipient) {
            case Route.ON_CALL -> onCallAddress.stream().toList();
            case Route.OWNER ->
                clusters.stream()
                        .flatMap(cluster -> cluster.ownerAddresses().stream())
                        .toList();
            default ->
                ProgramRole.findByWord(recipient)
                        .map(role -> people.findResponsible(role, toTraits(clusters)).stream()
                                .flatMap(person -> person.email().stream())
                                .toList())
                        .orElse(List.of(recipient));
        };
    }

    private static String describeMissingAddress(String recipient, Notice notice) {
        return switch (recipient) {
            case Route.ON_CALL -> "the on-call rota is empty";
            case Route.OWNER -> "the owner.contact of " + notice.subject() + " has no e-mail address";
            default -> "no " + recipient + " for " + notice.subject() + " has an e-mail address (convoy people)";
        };
    }

    private static List<ClusterTraits> toTraits(List<ClusterContact> clusters) {
        return clusters.stream().map(cluster -> cluster.subject().traits()).toList();
    }

    private static AddressedNotice unroutable(String recipient, Notice notice, String problem) {
        return new AddressedNotice(recipient, "", notice, Optional.of(problem));
    }

    private List<ClusterContact> listConcernedClusters(NoticeKind kind, AuditEvent event) {
        if (kind == NoticeKind.HOLD_SET || kind == NoticeKind.HOLD_REMOVED) {
            HoldScope scope = event.toHoldScope();
            return contacts.values().stream()
                    .filter(cluster -> cluster.isCoveredBy(scope))
                    .toList();
        }
        // The subject "program" means the whole migration program, whereas a cluster named "program" has the subject
        // "cluster:program". This check must therefore not strip the "cluster:" prefix.
        if ((kind == NoticeKind.FORECAST_SLIPPED || kind == NoticeKind.DATES_CHANGED)
                && event.subject().equals("program")) {
            return List.of();
        }
        return Optional.ofNullable(contacts.get(event.subjectName())).stream().toList();
    }
}
