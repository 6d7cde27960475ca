package io.convoy.cli.steering;

import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Registers the commands of this package. */
public final class SteeringCommands {

    private SteeringCommands() {}

    /**
     * Adds all commands to the root command. Commands that are declared as methods must be static, because the root
     * command becomes their parent.
     */
    public static void addTo(CommandLine convoy) {
        List.of(new TodayCommand(), new OpenCommand(), new WaveCommand(), new ApprovalCommand(), new CalendarCommand())
                .forEach(convoy::addSubcommand);
        Stream.of(
                        new RunCommands(),
                        new OverrideCommands(),
                        new HoldCommands(),
                        new FreezeCommands(),
                        new ChoiceCommands())
                .map(CommandLine::new)
                .flatMap(group -> group.getSubcommands().entrySet().stream())
                .forEach(command -> convoy.addSubcommand(command.getKey(), command.getValue()));
    }
}
