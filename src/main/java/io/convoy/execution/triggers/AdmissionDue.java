package io.convoy.execution.triggers;

/** A CDI event that tells admission to check now which runs may start. Each instance fires it on one thread and merges bursts. */
public record AdmissionDue() {}
