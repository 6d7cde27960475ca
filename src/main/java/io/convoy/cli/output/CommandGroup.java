package io.convoy.cli.output;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Commands that the help lists as one entry. The group's name is optional: {@code run pause} is {@code pause}. If that
 * name could be mistaken for a command, such as {@code costs} for {@code cost}, the help shows a command in its place.
 */
public enum CommandGroup {
    FLEET("Maintain the inventory", "inventory target applications controls rehearsal"),
    COSTS("Size and price the new nodes", "size cost prices", "cost"),
    REVIEWS("Discuss and compare plans", "comment approval diff", "review"),
    DATES("Decide what moves when", "program schedule forecast simulate calendar hold release skip", "schedule"),
    RUN(
            "Follow and steer a move",
            "watch logs acknowledge answer pause resume retry tune amend rollback waive override abandon"),
    NODES("Provide and maintain machines", "orders provisioner network node repair", "orders"),
    SCHEMA("Stop and allow schema changes", "freeze unfreeze"),
    REPORTS("Inform managers, customers and auditors", "report my-clusters events evidence audit export", "report"),
    CLIENT("Set up this command line", "login logout context open completion"),
    ADMIN("Administer the server", "token people notify backup restore");

    private final String purpose;
    private final String members;
    private final String helpEntry;

    CommandGroup(String purpose, String members) {
        this(purpose, members, "");
    }

    CommandGroup(String purpose, String members, String leadingCommand) {
        this.purpose = purpose;
        this.members = members;
        this.helpEntry = leadingCommand.isEmpty() ? commandName() : leadingCommand;
    }

    static Optional<CommandGroup> findByHelpEntry(String name) {
        return Arrays.stream(values())
                .filter(group -> group.helpEntry.equals(name))
                .findFirst();
    }

    static boolean isGroupOrMember(String command) {
        return Arrays.stream(values())
                .anyMatch(group -> group.commandName().equals(command)
                        || group.listMembers().contains(command));
    }

    public String commandName() {
        return name().toLowerCase(Locale.ROOT);
    }

    public String purpose() {
        return purpose;
    }

    public List<String> listMembers() {
        return List.of(members.split(" "));
    }
}
