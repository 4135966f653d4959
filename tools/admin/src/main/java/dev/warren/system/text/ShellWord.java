package dev.warren.system.text;

/** Formats an argument that the user copies into a shell, or into the VM options of an IDE. */
public final class ShellWord {

    private ShellWord() {}

    /** Adds quotes where they are needed. They are double quotes, because IDEs accept no others. */
    public static String of(String argument) {
        return argument.matches("[\\p{L}\\w@%+=:,./-]+")
                ? argument
                : '"' + argument.replaceAll("[\"\\\\$`]", "\\\\$0") + '"';
    }
}
