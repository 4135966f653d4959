package dev.warren.system.admin;

import java.util.List;

/** The main class of the production image: the commands of a live shop's operator. */
public final class Admin extends Program {
    public static final List<Class<?>> COMMANDS = List.of(
            SettingsCommand.class,
            CheckCommand.class,
            ReconcileCommand.class,
            OrdersCommand.class,
            PricesCommand.class,
            EmailsCommand.class,
            DeadLettersCommand.class,
            GapsCommand.class,
            AfterRestoreCommand.class,
            ReplayCommand.class,
            ListenerCommand.class,
            TokenCommand.class,
            NewCommand.class,
            TopologyCommand.class);

    private Admin() {}

    public static void main(String[] arguments) {
        setSystemProperties();
        System.exit(new Admin().commandLineFor(arguments).execute(arguments));
    }

    @Override
    protected List<Class<?>> commands() {
        return COMMANDS;
    }
}
