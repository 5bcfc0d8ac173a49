// Handles a defect that no run reveals: builds the project of its test, and runs that test on the unchanged system and on a copy with the
// defect. The defect counts as found only if the test passes on the first and fails on the second. A missing test, or one that fails on
// both, proves nothing.

using System.Collections.Concurrent;
using System.Globalization;
using System.Text.RegularExpressions;
using SimGraph.Soak.Database;
using SimGraph.Soak.Processes;
using SimGraph.Soak.Tools.Mutants.Compilation;

namespace SimGraph.Soak.Tools.Mutants;

/// <summary>Runs the tests of defects in a copy of the checkout.</summary>
#pragma warning disable CA1001 // The semaphore has no handle.
internal sealed partial class DefectTest(Workspace workspace, MutantsOptions options)
#pragma warning restore CA1001
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(10);
    private readonly SemaphoreSlim _tree = new(1);
    private readonly ConcurrentDictionary<string, Task<ChildResult>> _builds = new(StringComparer.Ordinal);

    private enum Ending
    {
        Passed,
        Failed,
        TimedOut,
        NotRun,
    }

    public async Task<DefectOutcome> TryAsync(
        PlantedDefect defect, PatchBuild build, string folder, Action<string> onStage, CancellationToken cancellation)
    {
        string test = defect.Test!;
        if (workspace.FindTestProject(test.Split('.')[0]) is not { } project)
        {
            return DefectOutcome.NotTried(defect, $"there is no file of the test {test}");
        }

        onStage($"builds and runs {test} on the unchanged system");
        Task<ChildResult> BuildOnceAsync() => _builds.GetOrAdd(project, _ => workspace.BuildAsync(project, options.Jobs, cancellation));
        if (await InTreeAsync(BuildOnceAsync, cancellation) is { } problem)
        {
            return DefectOutcome.NotTried(defect, $"{Path.GetFileName(project)} does not build: {problem}");
        }

        (Ending before, string detail, _) = await RunAsync(project, workspace.OutputOf(project), defect, cancellation);
        if (before != Ending.Passed)
        {
            return DefectOutcome.NotTried(defect, $"the unchanged system does not pass {test}: {detail}");
        }

        onStage($"builds and runs {test} with the defect");
        if (await build.BuildAsync([workspace.PatchOf(defect)], workspace.OutputOf(project), folder, cancellation) is { } buildError)
        {
            return DefectOutcome.NotTried(defect, buildError);
        }

        string program = PatchBuild.ProgramIn(folder);
        if (await workspace.RewriteAsync(program, cancellation) is { Succeeded: false } failure)
        {
            return DefectOutcome.NotTried(defect, $"its assemblies cannot be rewritten: {failure.Explanation}");
        }

        if (PatchBuild.Verify(folder) is { } lost)
        {
            return DefectOutcome.NotTried(defect, lost);
        }

        (Ending after, detail, TimeSpan time) = await RunAsync(project, program, defect, cancellation);

        // A test that never ends reports nothing, so the defect counts as survived.
        return after == Ending.NotRun ? DefectOutcome.NotTried(defect, detail) : new DefectOutcome
        {
            Defect = defect,
            Verdict = after == Ending.Failed ? DefectVerdict.FoundByTest : DefectVerdict.Survived,
            WallTime = time,
        };
    }

    /// <summary>Runs a command with exclusive access to the projects of the copy. Returns its error, or null.</summary>
    private async Task<string?> InTreeAsync(Func<Task<ChildResult>> command, CancellationToken cancellation)
    {
        await _tree.WaitAsync(cancellation);
        try
        {
            ChildResult result = await command();
            return result.Succeeded ? null : result.Explanation;
        }
        finally
        {
            _tree.Release();
        }
    }

    private async Task<(Ending Ending, string Detail, TimeSpan Time)> RunAsync(
        string project, string folder, PlantedDefect defect, CancellationToken cancellation)
    {
        string test = defect.Case is null ? defect.Test! : $"{defect.Test}({defect.Case})";
        string[] row = defect.Case is null ? [] : ["-preEnumerateTheories", "-trait", $"case={defect.Case}"];
        ChildResult run = await workspace.RunTestsAsync(project, folder, ["-method", $"*.{defect.Test}", .. row], Timeout, cancellation);
        if (run.TimedOut)
        {
            return (Ending.TimedOut, $"it has not ended within {Timeout.TotalMinutes:0} minutes", Timeout);
        }

        Match summary = run.Out.Select(static line => Summary().Match(line)).LastOrDefault(static match => match.Success) ?? Match.Empty;
        if (!summary.Success || Number(summary, "total") == 0)
        {
            return (Ending.NotRun, summary.Success ? $"no test is called {test}"
                : $"the test gave no result: {run.Explanation}", TimeSpan.Zero);
        }

        bool failed = Number(summary, "errors") + Number(summary, "failed") > 0;
        return Number(summary, "skipped") + Number(summary, "notRun") > 0 ? (Ending.NotRun, $"{test} was left out", TimeSpan.Zero)
            : (failed ? Ending.Failed : Ending.Passed,
                failed ? "it fails" : "it passes",
                TimeSpan.FromSeconds(double.Parse(summary.Groups["time"].ValueSpan, CultureInfo.InvariantCulture)));
    }

    private static int Number(Match summary, string group) => int.Parse(summary.Groups[group].ValueSpan, CultureInfo.InvariantCulture);

    [GeneratedRegex(@"Total: (?<total>\d+), Errors: (?<errors>\d+), Failed: (?<failed>\d+), Skipped: (?<skipped>\d+), "
        + @"Not Run: (?<notRun>\d+), Time: (?<time>[\d.]+)s")]
    private static partial Regex Summary();
}
