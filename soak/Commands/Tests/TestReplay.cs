using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Driver.Campaigns.Selection;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Viewer;
using SimGraph.Soak.Commands.Arguments;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;
using SimGraph.Soak.TestSuites;
using SimGraph.Soak.TestSuites.Pages;

namespace SimGraph.Soak.Commands.Tests;

/// <summary>Repeats one run of tests in a new process, and explains its failure.</summary>
internal sealed class TestReplay(TestReplayOptions options, Terminal terminal)
{
    private const int NamesShown = 10;

    private BuiltSuites? _suites;

    /// <summary>Uses the first assembly that has all the tests.</summary>
    public int Run(BuiltSuites suites)
    {
        _suites = suites;
        foreach (string path in suites.Assemblies)
        {
            using TestAssembly assembly = suites.Open(path, terminal.Interrupted);
            if (Run(assembly) is { } exitCode)
            {
                return exitCode;
            }
        }

        throw new UsageException(options.Names is [_] ? $"--filter: {TestFilter.DescribeNoMatch(options.Names)}"
            : $"--filter: no test assembly has all of '{string.Join("', '", options.Names)}'");
    }

    /// <summary>Returns null if the assembly lacks one of the tests.</summary>
    internal int? Run(ITestAssembly assembly)
    {
        IReadOnlyList<TestMethod> listed =
            BuiltSuites.Checked(() => SuiteCampaign.List(assembly, terminal.Interrupted), terminal.Interrupted);
        TestMethod[] tests = [.. options.Names.Select(name => Find(listed, name)).OfType<TestMethod>()];
        if (tests.Length < options.Names.Count)
        {
            return null;
        }

        var run = new TestRun(tests, options.Seed) { IsParallel = options.IsParallel };
        long? step = options.Breaks ? assembly.Run(run, terminal.Interrupted).Step : null;
        TestRunResult result = assembly.Replay(run, terminal.WriteProgramOutput, step, terminal.Interrupted);
        result = result.IsFailure ? result : result.AsReported();
        string name = Path.GetFileNameWithoutExtension(assembly.Path);
        var finding = new TestFinding(result.IsFailure ? FindingRank.Error : FindingRank.NotSimulated, name, run, result)
        {
            Command = _suites?.CommandOf(assembly.Path, run) ?? ReproduceCommand.ForTests(assembly.Path, run),
            Sources = new([assembly.Path]),
        };
        if (result.Verdict is TestVerdict.Passed or TestVerdict.Skipped or TestVerdict.Excused)
        {
            string verdict = result.Verdict == TestVerdict.Excused ? "Failed only by the error of a scripted fault" : $"{result.Verdict}";
            terminal.Out.WriteLine($"{verdict} with seed {options.Seed}.");
            result.Http?.Problems.Select(TestText.Line).ToList().ForEach(terminal.Out.WriteLine);
            GapText.Write(result.World!.Counters, terminal);
            RaceView.Write(result.World, isVerbose: true, terminal);
            WritePage(assembly, finding);
            return ExitCodes.Held;
        }

        if (result.IsFailure)
        {
            finding = FindingReview.Shrink(assembly, finding, new SuiteOptions(), terminal.Interrupted);
        }

        SuiteView.WriteRun(finding, terminal);
        WritePage(assembly, finding);
        return result.IsFailure ? ExitCodes.FlakyTest : ExitCodes.Harness;
    }

    private static TestMethod? Find(IReadOnlyList<TestMethod> tests, string name)
    {
        Func<TestMethod, bool>[] rules =
        [
            test => test.Name == name,
            test => test.Name.EndsWith($".{name}", StringComparison.Ordinal),
            new TestFilter(name).Select(tests).ToHashSet().Contains,
        ];
        return rules.Select(rule => tests.Where(rule).DistinctBy(static test => test.Name).ToArray())
            .FirstOrDefault(static found => found.Length > 0) switch
        {
            null => null,
            [var only] => only,
            var several => throw new UsageException(
                $"--filter: with --seed, '{name}' must name one test, but {several.Length} match it:"
                + string.Concat(several.Take(NamesShown).Select(static test => $"\n  {TestText.Line(test.Name)}"))),
        };
    }

    private void WritePage(ITestAssembly assembly, TestFinding finding)
    {
        if (options is { Picture: null, Trace: null })
        {
            return;
        }

        finding = finding.Smallest is null
            ? finding with { Result = assembly.Run(finding.Run with { IsDescribed = true }, terminal.Interrupted) }
            : finding with { Passing = PassingTestRun.Find(assembly, finding, terminal.Interrupted) };
        RecordedRun recorded = TestRecording.Of(finding);
        TraceFile.Write(options.Trace, recorded);
        if (options.Picture is { } path)
        {
            string[] gaps = finding.Result.World is { } world ? GapText.Lines(world.Counters) : [];
            string page = finding.Result.IsFailure ? FindingPage.HtmlOf(finding, recorded) : RunPage.Write(recorded, gaps);
            OutputFile.Write("--picture", path, page);
            ViolationView.Line(terminal, "page", TestText.Line(path));
        }
    }
}
