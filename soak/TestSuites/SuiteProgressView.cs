using System.Diagnostics;
using SimGraph.Hosting.Driver.Suites;
using SimGraph.Soak.Rendering;
using Spectre.Console;

namespace SimGraph.Soak.TestSuites;

/// <summary>Shows the progress of <c>simgraph test</c>: a status line on a terminal, and otherwise a few lines.</summary>
internal static class SuiteProgressView
{
    private const int SlowLinesMax = 10;

    public static SuiteReport Watch(Terminal terminal, Func<Action<string, SuiteProgress>, SuiteReport> explore)
    {
        var clock = Stopwatch.StartNew();
        string Status(string assembly, SuiteProgress progress) =>
            $"{Quantity.Time(clock.Elapsed)}: {TestText.Line(assembly)}: {Describe(progress)}"
            + (progress.Slow is [] ? null : $"; slow: {TestText.Line(FindingText.List(progress.Slow))}");
        HashSet<string> obstructed = [];
        if (terminal.IsInteractive)
        {
            return terminal.Console.Status().Start("Listing the tests", status => explore((assembly, progress) =>
            {
                WriteObstacle(assembly, progress, terminal.Console.WriteLine);
                status.Status(Markup.Escape(Status(assembly, progress)));
            }));
        }

        var schedule = new ProgressSchedule(isVerbose: false);
        HashSet<string> named = [];
        return explore((assembly, progress) =>
        {
            WriteObstacle(assembly, progress, terminal.Error.WriteLine);
            bool hasNewName = named.Count < SlowLinesMax && progress.Slow.Any(named.Add);
            if (schedule.TryTake(clock.Elapsed) || hasNewName)
            {
                terminal.Out.WriteLine(Status(assembly, progress));
                terminal.Out.Flush();
            }
        });

        // What stops one test often stops all, and the report comes only after each has been tried.
        void WriteObstacle(string assembly, SuiteProgress progress, Action<string> write)
        {
            if (progress.Obstacle is var (test, message) && obstructed.Add(assembly))
            {
                write($"{TestText.Line(test)}: {TestText.Lines(message, 1).FirstOrDefault()}");
            }
        }
    }

    private static string Describe(SuiteProgress progress) => progress switch
    {
        { IsExplaining: true } => "shrinking and confirming the findings",
        { Requests: var (finished, all) } => $"faults in {Quantity.Count(finished)} of {Quantity.Count(all, "distinct request")}",
        _ when progress.Runs <= progress.Tests =>
            $"first run of {Quantity.Count(progress.Runs)} of {Quantity.Count(progress.Tests)} tests",
        _ => $"{Quantity.Count(progress.Runs, "run")}, {Quantity.Count(progress.Failing)} of {Quantity.Count(progress.Tests)} tests failed",
    };
}
