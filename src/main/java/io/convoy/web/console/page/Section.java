package io.convoy.web.console.page;

import io.convoy.identity.roles.Grants;
import io.convoy.identity.roles.Permission;
import io.convoy.identity.roles.Scope;
import java.util.List;

/** A section in the console's navigation, with the permission that is needed to see it. */
public enum Section {
    MY_CLUSTERS("Your clusters", "/ui/my-clusters", "today", "y", Permission.APPLICATION_READ),
    TODAY("Now", "/ui", "today", "n", Permission.FLEET_READ),
    FLEET("Fleet", "/ui/clusters", "fleet", "f", Permission.FLEET_READ),
    APPLICATIONS("Applications", "/ui/applications", "people", "i", Permission.APPLICATION_READ),
    PROGRAM("Program", "/ui/program", "program", "p", Permission.FLEET_READ),
    CALENDAR("Calendar", "/ui/calendar", "calendar", "c", Permission.FLEET_READ),
    PLANS("Plans", "/ui/plans", "plans", "l", Permission.FLEET_READ),
    RUNS("Runs", "/ui/runs", "runs", "r", Permission.FLEET_READ),
    AFTERCARE("Aftercare", "/ui/aftercare", "done", "d", Permission.FLEET_READ),
    CONTROLS("Controls", "/ui/controls", "locked", "t", Permission.FLEET_READ),
    COSTS("Costs", "/ui/costs", "costs", "o", Permission.FLEET_READ),
    REPORT("Report", "/ui/report", "report", "u", Permission.FLEET_READ),
    EVIDENCE("Evidence", "/ui/evidence", "evidence", "e", Permission.FLEET_READ),
    AUDIT("Audit", "/ui/audit", "audit", "a", Permission.AUDIT_READ),
    SETTINGS("Settings", "/ui/settings", "settings", "s", Permission.ME_READ),
    PEOPLE("People", "/ui/people", "people", "w", Permission.FLEET_READ);

    private final String title;
    private final String path;
    private final String icon;
    private final String shortcutKey;
    private final Permission permission;

    Section(String title, String path, String icon, String shortcutKey, Permission permission) {
        this.title = title;
        this.path = path;
        this.icon = icon;
        this.shortcutKey = shortcutKey;
        this.permission = permission;
    }

    /**
     * Returns the section's label in the navigation. {@code Program} is the fleet's migration schedule, and {@code
     * Evidence} lists the reports on what was checked during migrations.
     */
    public String title() {
        return title;
    }

    public String path() {
        return path;
    }

    /** Returns the id of the section's symbol in {@code icons.svg}. */
    public String icon() {
        return icon;
    }

    /** Returns the key that opens the section when it is pressed after {@code g}. */
    public String key() {
        return shortcutKey;
    }

    /** Returns the navigation entry of this section. The sections of one entry are shown as its tabs. */
    public Section entry() {
        return switch (this) {
            case COSTS, APPLICATIONS -> FLEET;
            case CALENDAR, CONTROLS -> PROGRAM;
            case AFTERCARE, EVIDENCE -> RUNS;
            case PEOPLE -> SETTINGS;
            default -> this;
        };
    }

    /** Returns whether the navigation offers this section. Customers have their own page in place of the overview. */
    public boolean isOfferedTo(Grants grants) {
        List<Scope> scopes = grants.findScopes(permission);
        boolean isCustomer = scopes.stream()
                .allMatch(scope ->
                        scope.value().startsWith("tenant:") || scope.value().startsWith("application:"));
        return !scopes.isEmpty()
                && switch (this) {
                    case MY_CLUSTERS -> isCustomer || !FLEET.isOfferedTo(grants);
                    case APPLICATIONS -> FLEET.isOfferedTo(grants);
                    case TODAY -> !isCustomer;
                    case CONTROLS, PEOPLE, COSTS -> scopes.contains(Scope.EVERYTHING);
                    default -> true;
                };
    }
}
