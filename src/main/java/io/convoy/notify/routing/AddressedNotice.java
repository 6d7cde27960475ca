package io.convoy.notify.routing;

import io.convoy.notify.model.Notice;
import java.util.Optional;

/**
 * A notice with its destination.
 *
 * @param recipient the route's recipient that led to the address, such as {@code owner}; empty except for e-mail
 * @param address the e-mail address; empty for the other channels, and if there is a problem
 * @param problem why the recipient has no address
 */
public record AddressedNotice(String recipient, String address, Notice notice, Optional<String> problem) {}
