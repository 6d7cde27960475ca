package io.convoy.api.plans;

import java.util.List;

/**
 * A group of alike plans.
 *
 * @param reference the cluster whose plan the reviewer reads; the others are compared with it
 * @param steps the number of steps of the reference
 * @param plans the number of plans that need action
 * @param approvable how many of them can be approved now
 */
public record ReviewGroup(
        String id,
        String strategy,
        String reference,
        int steps,
        boolean blocked,
        int plans,
        int approvable,
        List<String> waves) {}
