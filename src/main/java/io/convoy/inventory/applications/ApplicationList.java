package io.convoy.inventory.applications;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One version of the list of applications.
 *
 * @param version 0 if no list has been stored
 * @param text the document as its author wrote it
 */
public record ApplicationList(long version, String text, List<Application> applications) {

    static final ApplicationList EMPTY = new ApplicationList(0, "applications: []\n", List.of());

    public Optional<Application> find(String name) {
        return applications.stream()
                .filter(application -> application.name().equals(name))
                .findFirst();
    }

    /** Warns of the webhooks' references that this server may not read, because their calls would fail only at the cutover. */
    List<String> listForbiddenSecrets() {
        return applications.stream()
                .flatMap(application -> application.webhook().stream()
                        .flatMap(webhook -> Stream.concat(Stream.of(webhook.url()), webhook.secret().stream()))
                        .filter(reference -> !reference.isInAllowList())
                        .map(reference ->
                                application.name() + ": its webhook cannot be called, because this server may not read "
                                        + reference + ": " + reference.describeHowToAllow()))
                .toList();
    }
}
