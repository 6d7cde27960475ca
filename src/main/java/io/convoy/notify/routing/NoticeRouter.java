package io.convoy.notify.routing;

import io.convoy.notify.model.Audience;
import io.convoy.notify.model.Notice;
import io.convoy.notify.model.NoticeKind;
import io.convoy.notify.model.NotificationChannel;
import io.convoy.notify.model.Route;
import io.convoy.program.decide.HoldScope;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Creates the notices that a notification route sends about an event, and finds their addresses. Operators get one
 * notice per event. Customers and cluster owners get one notice for each of their clusters that the event concerns, and
 * none if it concerns no particular cluster.
 */
public final class NoticeRouter {

    private final Map<String, ClusterContact> contacts;
    private final Optional<String> onCallAddress;

    public NoticeRouter(Map<String, ClusterContact> contacts, Optional<String> onCallAddress) {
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
        List<Notice> notices = route.audience() == Audience.OPERATORS
                ? List.of(OperatorWording.describe(kind, event))
                : clusters.stream()
                        .map(cluster -> CustomerWording.describe(kind, event, cluster.name()))
                        .toList();
        List<AddressedNotice> addressed = new ArrayList<>();
        Set<String> usedAddresses = new HashSet<>();
        for (String recipient : route.channel() == NotificationChannel.EMAIL ? route.recipients() : List.of("")) {
            Optional<String> address = recipient.equals(Route.ON_CALL) ? onCallAddress : Optional.of(recipient);
            if (recipient.equals(Route.OWNER)) {
                continue;
            }
            if (address.isEmpty()) {
                notices.forEach(notice -> addressed.add(unroutable(recipient, notice, "the on-call rota is empty")));
            } else if (usedAddresses.add(address.get())) {
                notices.forEach(notice ->
                        addressed.add(new AddressedNotice(recipient, address.get(), notice, Optional.empty())));
            }
        }
        if (route.recipients().contains(Route.OWNER)) {
            clusters.forEach(cluster -> addressed.addAll(routeToOwner(kind, event, cluster, usedAddresses)));
        }
        return addressed;
    }

    private static List<AddressedNotice> routeToOwner(
            NoticeKind kind, AuditEvent event, ClusterContact cluster, Set<String> usedAddresses) {
        Notice notice = CustomerWording.describe(kind, event, cluster.name());
        if (cluster.ownerAddresses().isEmpty()) {
            return List.of(unroutable(
                    Route.OWNER, notice, "the owner.contact of " + cluster.name() + " has no e-mail address"));
        }
        return cluster.ownerAddresses().stream()
                .filter(address -> !usedAddresses.contains(address))
                .map(address -> new AddressedNotice(Route.OWNER, address, notice, Optional.empty()))
                .toList();
    }

    private static AddressedNotice unroutable(String recipient, Notice notice, String problem) {
        return new AddressedNotice(recipient, "", notice, Optional.of(problem));
    }

    private List<ClusterContact> listConcernedClusters(NoticeKind kind, AuditEvent event) {
        if (kind == NoticeKind.HOLD_SET || kind == NoticeKind.HOLD_REMOVED) {
            HoldScope scope = new HoldScope(event.subject());
            return contacts.values().stream()
                    .filter(cluster -> cluster.isCoveredBy(scope))
                    .toList();
        }
        // The subject "program" means the whole migration program, whereas a cluster named "program" has the subject
        // "cluster:program". This check must therefore not strip the "cluster:" prefix.
        if (kind == NoticeKind.FORECAST_SLIPPED && event.subject().equals("program")) {
            return List.of();
        }
        return Optional.ofNullable(contacts.get(event.subjectName())).stream().toList();
    }
}
