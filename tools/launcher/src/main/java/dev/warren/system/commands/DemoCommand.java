package dev.warren.system.commands;

import dev.warren.system.admin.SystemOptions;
import dev.warren.system.admin.WritingCommand;
import dev.warren.system.demo.Demo;
import dev.warren.system.demo.Demo.Ending;
import dev.warren.system.demo.DemoOutput;
import dev.warren.system.launcher.Home;
import dev.warren.system.launcher.Running;
import dev.warren.system.launcher.StripePart;
import dev.warren.system.shop.ToolsContainer;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Mixin;

/** Demonstrates every outcome of an order on the running system. */
@Command(
        name = "demo",
        description = "Place nine sample orders that succeed or fail in different ways, and show their events."
                + " Requires the simulated payment provider.",
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            "0:every order had the expected outcome",
            "1:an order had an unexpected outcome (its row is marked UNEXPECTED OUTCOME), or the demo could not run"
                    + " (an error is printed to standard error)"
        })
public final class DemoCommand extends WritingCommand {

    @Mixin
    private SystemOptions which;

    @Override
    public Integer call() throws IOException, TimeoutException {
        if (!which.isCompose()) {
            new StripePart(Home.here()).refuse("demo");
        }
        var output = new DemoOutput(out(), Ansi.AUTO);
        List<Ending> endings = new Demo(which.live(), output).run();
        output.endings(
                endings,
                page -> ToolsContainer.current().map(it -> it.forBrowser(page)).orElse(page));
        if (!which.isCompose()) {
            out().println(Running.in(Home.here()).whereToLookNext());
        }
        return endings.stream().allMatch(Ending::asAnnounced) ? 0 : 1;
    }
}
