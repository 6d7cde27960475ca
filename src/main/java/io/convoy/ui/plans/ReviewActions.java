package io.convoy.ui.plans;

/**
 * What the caller may do on a plan's page.
 *
 * @param approve whether the caller has the permission to approve this cluster's plans
 * @param fourEyes why the caller may still not approve this revision; empty if the rule does not object
 */
record ReviewActions(boolean approve, String fourEyes, boolean comment, boolean plan) {}
