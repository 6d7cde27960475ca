package io.convoy.execution.triggers;

import io.convoy.base.RunId;

/**
 * One firing of a run's trigger, which entitles a worker to one poll.
 *
 * @param id Quartz's fire instance id
 */
public record FiredTrigger(RunId run, String id) {}
