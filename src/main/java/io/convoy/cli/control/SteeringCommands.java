package io.convoy.cli.control;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.stream.Stream;
import picocli.CommandLine;

/** The commands with which operators control migrations, such as {@code pause}, {@code hold} and {@code wave}. */
public final class SteeringCommands {

    private SteeringCommands() {}

    /**
     * Returns the classes and methods that declare the commands. The methods must be static, because the root command
     * becomes their parent.
     */
    public static Stream<AnnotatedElement> list() {
        Stream<Class<?>> classes = Stream.of(
                TodayCommand.class,
                OpenCommand.class,
                WaveCommand.class,
                NodeCommand.class,
                TuneCommand.class,
                ApprovalCommand.class,
                AmendCommand.class,
                CommentCommand.class,
                CalendarCommand.class,
                NotifyCommand.class,
                MyClustersCommand.class);
        Stream<Method> methods = Stream.of(
                        RunControlCommands.class,
                        OverrideCommands.class,
                        HoldCommands.class,
                        FreezeCommands.class,
                        SkipAndRetryCommands.class)
                .flatMap(group -> CommandLine.getCommandMethods(group, null).stream());
        return Stream.concat(classes, methods);
    }
}
