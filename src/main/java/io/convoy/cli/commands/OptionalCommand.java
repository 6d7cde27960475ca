package io.convoy.cli.commands;

import java.util.concurrent.Callable;

/**
 * A picocli subcommand that only some builds contain. {@link java.util.ServiceLoader} finds the implementations, so an
 * implementation must be public and listed in {@code META-INF/services}.
 */
interface OptionalCommand extends Callable<Integer> {}
