package io.convoy.cost.estimate;

import java.time.Instant;
import java.util.Optional;

/**
 * When a cluster's old and new nodes both run.
 *
 * @param start empty if the cluster is skipped or never starts
 * @param end empty if the move never ends as things are
 */
public record MoveDates(String wave, Optional<Instant> start, Optional<Instant> end) {}
