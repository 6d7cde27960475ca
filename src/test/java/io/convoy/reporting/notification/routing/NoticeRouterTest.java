package io.convoy.reporting.notification.routing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.common.base.ClusterName;
import io.convoy.inventory.applications.ApplicationList;
import io.convoy.inventory.applications.ApplicationsReader;
import io.convoy.program.people.People;
import io.convoy.program.people.Person;
import io.convoy.program.people.ProgramRole;
import io.convoy.program.rules.selection.ClusterTraits;
import io.convoy.program.rules.selection.Dimension;
import io.convoy.program.simulation.run.TestSubjects;
import io.convoy.reporting.notification.model.NoticeKind;
import io.convoy.reporting.notification.model.Route;
import io.convoy.reporting.notification.model.RouteDefinition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class NoticeRouterTest {

    private static final String TIME = "2027-02-17T09:00:00Z";
    private static final Map<String, ClusterContact> CONTACTS = new TreeMap<>(Map.of(
            "orders", contact("orders", "acme", "db@acme.example"),
            "carts", contact("carts", "acme"),
            "rival-db", contact("rival-db", "rival", "db@rival.example")));

    private final NoticeRouter router = new NoticeRouter(CONTACTS, Optional.of("duty@example.com"), People.NONE, false);

    private static ClusterContact contact(String name, String customer, String... addresses) {
        ClusterTraits traits = new ClusterTraits(Map.of(Dimension.CUSTOMER, Set.of(customer)));
        return new ClusterContact(
                TestSubjects.of(new ClusterName(name), traits, 3, 0),
                Optional.of("with-rival"),
                List.of(addresses),
                List.of(),
                false);
    }

    /** Returns an event in which every text that an operator can write names the other customer. */
    private static AuditEvent event(String subject) {
        JsonNode details = new ObjectMapper()
                .valueToTree(Map.of(
                        "reason",
                        "outage at rival-db",
                        "comment",
                        "do it like rival-db",
                        "question",
                        "Ready?",
                        "run",
                        "1",
                        "revision",
                        2,
                        "cutover",
                        TIME,
                        "end",
                        TIME,
                        "previous",
                        TIME));
        return new AuditEvent("id", "plan.commented", subject, "rival-admin", Instant.parse(TIME), details);
    }

    private static Route emailRoute(@Nullable String select, String... recipients) {
        return new RouteDefinition("email", List.of(recipients), null, null, select, null, false).toRoute("route");
    }

    @Test
    void anApplicationsQuestionGoesOnlyToItsOwner() {
        ApplicationList applications = new ApplicationList(1, "", ApplicationsReader.read("""
                applications:
                - {name: billing, owner: "Bea <bea@acme.example>", clusters: orders, roles: b}
                - {name: search, owner: sam@acme.example, clusters: orders, roles: s}
                """));
        AuditEvent asked = new AuditEvent(
                "id",
                "application.asked",
                "orders",
                "convoy",
                Instant.parse(TIME),
                new ObjectMapper()
                        .valueToTree(Map.of("application", "billing", "action", "STOP", "text", "stop clients")));

        assertThat(router.routeQuestion(asked, applications, emailRoute(null, "owner", "on-call")))
                .extracting(AddressedNotice::address)
                .containsExactly("bea@acme.example");
        assertThat(router.routeQuestion(asked, applications, emailRoute(null, "on-call")))
                .isEmpty();
        assertThat(router.routeQuestion(asked, applications, emailRoute("customer=rival", "owner")))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(NoticeKind.class)
    void ownersAndCustomersLearnNothingOfOtherCustomers(NoticeKind kind) {
        boolean isHold = kind == NoticeKind.HOLD_SET || kind == NoticeKind.HOLD_REMOVED;
        List<AddressedNotice> notices = new ArrayList<>();
        for (String subject :
                isHold ? List.of("wave:with-rival", "cluster:rival-db") : List.of("orders", "rival-db", "program")) {
            notices.addAll(router.route(kind, event(subject), emailRoute(null, "owner")));
            notices.addAll(router.route(kind, event(subject), emailRoute("customer=acme", "pm@acme.example")));
        }

        for (String address : List.of("db@acme.example", "pm@acme.example")) {
            assertThat(notices)
                    .filteredOn(notice -> notice.address().equals(address))
                    .isNotEmpty()
                    .allSatisfy(notice -> assertThat(notice.notice().toString()).doesNotContain("rival"));
        }
    }

    @ParameterizedTest
    @EnumSource(NoticeKind.class)
    void everyNoticeAboutARehearsedClusterIsMarked(NoticeKind kind) {
        ClusterContact real = contact("orders", "acme", "db@acme.example");
        ClusterContact rehearsed =
                new ClusterContact(real.subject(), real.wave(), real.ownerAddresses(), List.of(), true);
        Route route = emailRoute(null, "owner", "ops@example.com");

        assertThat(new NoticeRouter(Map.of("orders", rehearsed), Optional.empty(), People.NONE, false)
                        .route(kind, event("cluster:orders"), route))
                .hasSize(2)
                .allSatisfy(routed -> {
                    assertThat(routed.notice().title()).startsWith("[Rehearsal] ");
                    assertThat(routed.notice().text()).startsWith("This is a rehearsal");
                });
        assertThat(router.route(kind, event("cluster:orders"), route).toString())
                .doesNotContainIgnoringCase("rehearsal");
    }

    @Test
    void anAlertKeepsTheFourAnswersHoweverLongItsReasonIs() {
        AuditEvent wait = event("orders");
        ((ObjectNode) wait.details())
                .put("reason", "x".repeat(2000))
                .put("clientsAffected", "Yes")
                .put("dataAtRisk", "Unknown")
                .put("canWait", "No")
                .put("contacts", "Ann");

        assertThat(router.route(NoticeKind.ACTION_WAITING, wait, emailRoute(null, "on-call"))
                        .get(0)
                        .notice()
                        .text())
                .containsSubsequence("Yes", "Unknown", "No", "Ann", "xxx");
    }

    @Test
    void aRehearsalPagesOnlyIfThatIsConfigured() {
        Route pager =
                new RouteDefinition("pagerduty", null, "env:A_HOOK_KEY", null, null, null, false).toRoute("pager");
        AuditEvent rehearsal = event("orders");
        ((ObjectNode) rehearsal.details()).put("rehearsal", true);

        assertThat(router.route(NoticeKind.ACTION_WAITING, event("orders"), pager))
                .hasSize(1);
        assertThat(router.route(NoticeKind.ACTION_WAITING, rehearsal, pager)).isEmpty();
        assertThat(new NoticeRouter(CONTACTS, Optional.empty(), People.NONE, true)
                        .route(NoticeKind.ACTION_WAITING, rehearsal, pager))
                .singleElement()
                .satisfies(routed -> assertThat(routed.notice().title()).startsWith("[Rehearsal] "));
    }

    @Test
    void aHoldIsOneNoticeWithItsReasonForOperatorsAndOnePerClusterForOwners() {
        List<AddressedNotice> notices =
                router.route(NoticeKind.HOLD_SET, event("program"), emailRoute(null, "on-call", "owner"));

        assertThat(notices)
                .extracting(AddressedNotice::address)
                .containsExactly("duty@example.com", "", "db@acme.example", "db@rival.example");
        assertThat(notices.get(0).notice().text()).contains("outage at rival-db");
        assertThat(notices.get(1).problem())
                .hasValueSatisfying(problem -> assertThat(problem).contains("carts"));
    }

    @Test
    void onlyOperatorsHearOfAHealthChecksHold() {
        assertThat(router.route(NoticeKind.HOLD_SET, event("check:errors"), emailRoute(null, "on-call", "owner")))
                .extracting(AddressedNotice::address)
                .containsExactly("duty@example.com");
    }

    @Test
    void aPersonWithSeveralRolesIsNotifiedOnce() {
        Route route = emailRoute(null, "owner", "on-call", "duty@example.com", "db@acme.example");

        assertThat(router.route(NoticeKind.GATE_WAITING, event("orders"), route))
                .extracting(AddressedNotice::address)
                .containsExactly("duty@example.com", "db@acme.example");
    }

    @Test
    void anEmptyRotaIsReportedInsteadOfDroppingTheNotice() {
        NoticeRouter withoutRota = new NoticeRouter(CONTACTS, Optional.empty(), People.NONE, false);

        assertThat(withoutRota.route(NoticeKind.GATE_WAITING, event("orders"), emailRoute(null, "on-call")))
                .singleElement()
                .returns(Optional.of("the on-call rota is empty"), AddressedNotice::problem);
    }

    @Test
    void rolesReachTheirPeopleAndACustomerContactHearsOnlyOfItsOwnClusters() {
        People people = new People(List.of(
                new Person(
                        "Pia",
                        ProgramRole.PROGRAM_MANAGER,
                        Optional.of("pia@example.com"),
                        Optional.empty(),
                        Optional.empty()),
                new Person(
                        "Cy",
                        ProgramRole.CUSTOMER_CONTACT,
                        Optional.of("cy@acme.example"),
                        Optional.empty(),
                        Optional.of("acme"))));

        List<AddressedNotice> notices = new NoticeRouter(CONTACTS, Optional.empty(), people, false)
                .route(NoticeKind.HOLD_SET, event("program"), emailRoute(null, "technical-lead", "customer-contact"));

        assertThat(notices)
                .extracting(AddressedNotice::address)
                .containsExactly("pia@example.com", "cy@acme.example", "cy@acme.example", "");
        assertThat(notices.subList(1, 3))
                .allSatisfy(notice -> assertThat(notice.notice().toString())
                        .doesNotContain("rival")
                        .contains("Responsible: Pia (program manager)."));
        assertThat(notices.get(3).problem().orElseThrow()).contains("no customer-contact for rival-db");
    }
}
