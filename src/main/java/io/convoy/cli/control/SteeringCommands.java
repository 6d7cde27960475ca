package io.convoy.cli.control;

import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * Registers the commands with which operators control migrations, such as {@code pause}, {@code hold} and {@code wave},
 * with picocli's root command.
 */
public final class SteeringCommands {

    private SteeringCommands() {}

    /**
     * Adds the commands with the wanted names to the root command. Commands that are declared as methods must be static, because the root
     * command becomes their parent.
     */
    public static void addTo(CommandLine rootCommand, Predicate<String> isWanted) {
        Stream.of(
                        new TodayCommand(),
                        new OpenCommand(),
                        new WaveCommand(),
                        new NodeCommand(),
                        new TuneCommand(),
                        new ApprovalCommand(),
                        new AmendCommand(),
                        new CommentCommand(),
                        new CalendarCommand(),
                        new NotifyCommand(),
                        new MyClustersCommand())
                .filter(command -> isWanted.test(
                        command.getClass().getAnnotation(Command.class).name()))
                .forEach(rootCommand::addSubcommand);
        Stream.of(
                        RunControlCommands.class,
                        OverrideCommands.class,
                        HoldCommands.class,
                        FreezeCommands.class,
                        SkipAndRetryCommands.class)
                .flatMap(group -> CommandLine.getCommandMethods(group, null).stream())
                .filter(method ->
                        isWanted.test(method.getAnnotation(Command.class).name()))
                .forEach(rootCommand::addSubcommand);
    }
}
