using System.Diagnostics;
using SimGraph.Hosting.Driver.Suites;
using SimGraph.Soak.Rendering;
using Spectre.Console;

namespace SimGraph.Soak.TestSuites;

/// <summary>Shows the progress of <c>simgraph test</c>: a status line on a terminal, and otherwise a few lines.</summary>
internal static class SuiteProgressView
{
    public static SuiteReport Watch(Terminal terminal, Func<Action<string, SuiteProgress>, SuiteReport> explore)
    {
        var clock = Stopwatch.StartNew();
        string Status(string assembly, SuiteProgress progress) =>
            $"{Quantity.Time(clock.Elapsed)}: {TestText.Line(assembly)}: {Describe(progress)}";
        if (terminal.IsInteractive)
        {
            return terminal.Console.Status().Start(
                "Listing the tests", status => explore((assembly, progress) => status.Status(Markup.Escape(Status(assembly, progress)))));
        }

        var schedule = new ProgressSchedule(isVerbose: false);
        return explore((assembly, progress) =>
        {
            if (schedule.TryTake(clock.Elapsed))
            {
                terminal.Out.WriteLine(Status(assembly, progress));
                terminal.Out.Flush();
            }
        });
    }

    private static string Describe(SuiteProgress progress) => progress switch
    {
        { IsExplaining: true } => "shrinking and confirming the findings",
        _ when progress.Runs <= progress.Tests =>
            $"first run of {Quantity.Count(progress.Runs)} of {Quantity.Count(progress.Tests)} tests",
        _ => $"{Quantity.Count(progress.Runs, "run")}, {Quantity.Count(progress.Failing)} of {Quantity.Count(progress.Tests)} tests failed",
    };
}
