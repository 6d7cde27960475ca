package io.convoy.cli.steering;

import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;

/** The commands of this room. */
public final class SteeringCommands {

    private SteeringCommands() {}

    /** Adds each of them to {@code convoy}; the methods among them are static, since {@code convoy} becomes their parent. */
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
