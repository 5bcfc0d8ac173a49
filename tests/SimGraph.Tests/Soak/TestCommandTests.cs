using System.CommandLine;
using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Suites.Driver.Builds;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Reports;
using SimGraph.Soak;
using SimGraph.Soak.Commands.Tests;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.TestSuites;
using SimGraph.Tests.Hosting.Suites;
using SimGraph.Tests.Simulation;
using Xunit;
using static SimGraph.Tests.Hosting.Suites.ScriptedSuite;

namespace SimGraph.Tests.Soak;

[LinuxOnly("the command test hosts programs")]
public sealed class TestCommandTests
{
    private static readonly TestMethod Adds = Test("Cart.Adds"), AddsTwice = Test("Cart.Adds_twice");

    [Theory]
    [InlineData("--seed 1", "--seed needs --filter")]
    [InlineData("--break", "need --seed")]
    [InlineData("--picture run.html", "need --seed")]
    [InlineData("--filter A --seed 1 --seeds 5", "cannot be combined with --seeds")]
    [InlineData("--filter A --seed 1 --parallel", "--parallel needs a --filter for each")]
    [InlineData("--fail-on races", "there is no 'races'")]
    [InlineData("--fail-on margin=5", "'5' is not a margin")]
    [InlineData("-p:X", "'X' is not NAME=VALUE")]
    [InlineData("--logger html", "there are: trx, junit, console")]
    [InlineData("--settings missing.runsettings", "'missing.runsettings' cannot be read")]
    [InlineData("-- Timeout=1", "'Timeout=1' is no run setting")]
    [InlineData("--sedes 5", "unrecognized option '--sedes'")]
    [InlineData("Missing.csproj", "there is no file or folder 'Missing.csproj'")]
    public void Wrong_usage_is_explained(string arguments, string problem) =>
        CommandRun.Of([], ["test", .. arguments.Split(' ')]).AssertIsUsageError(problem);

    [Theory]
    [InlineData("All.sln", """
        Microsoft Visual Studio Solution File, Format Version 12.00
        Project("{FAE04EC0-301F-11D3-BF4B-00C04F79EFBC}") = "A", "a\A.csproj", "{00000000-0000-0000-0000-000000000001}"
        EndProject
        Project("{2150E333-8FDC-42A3-9474-1A3956D46DE8}") = "docs", "docs", "{00000000-0000-0000-0000-000000000002}"
        EndProject
        """)]
    [InlineData("All.slnx", "<Solution><Folder Name=\"/a/\"><Project Path=\"a/A.csproj\" /></Folder></Solution>")]
    [InlineData("a/A.csproj", "")]
    public void A_folder_has_the_projects_of_its_solution_or_else_those_below_it(string file, string text)
    {
        using var folder = new TemporaryFolder();
        Directory.CreateDirectory(Path.Join(folder.Path, "a/obj"));
        File.WriteAllText(Path.Join(folder.Path, "a/obj/Generated.csproj"), string.Empty);
        File.WriteAllText(Path.Join(folder.Path, file), text);

        Assert.Equal([Path.Join(folder.Path, "a/A.csproj")], Solutions.ProjectsIn(folder.Path));
    }

    [Fact]
    public void The_report_names_only_failing_tests_and_prints_their_text_harmlessly()
    {
        var suite = new ScriptedSuite(
            [AddsTwice, Test("Prices.Rounds")],
            static run => run.Tests[0] == AddsTwice && run.Seed == 2 ? Failed(AddsTwice) with { Message = "\e[2J[red]" } : Passed);
        SuiteReport report = suite.Explore(new SuiteOptions { Seeds = 9 });
        using var output = new StringWriter();

        SuiteView.Write(report, Terminal.Of(output, output, isInteractive: false, CancellationToken.None));

        Assert.Contains("error: Cart.Adds_twice fails in 1 of 10 runs\n  \uFFFD[2J[red]\n", output.ToString(), StringComparison.Ordinal);
        Assert.DoesNotContain("Prices", output.ToString(), StringComparison.Ordinal);
        Assert.Matches(@"\n2 tests, 20 runs in .*: 1 error, 0 warnings\.\n$", output.ToString());
        Assert.Equal(2, TestCommand.ExitCodeOf(report));
        Assert.Equal(130, TestCommand.ExitCodeOf(report with { IsInterrupted = true }));
        Assert.Equal(0, TestCommand.ExitCodeOf(report with { Findings = [report.Findings[0] with { IsAccepted = true }] }));
        Assert.Equal(0, TestCommand.ExitCodeOf(report with { Findings = [report.Findings[0] with { Rank = FindingRank.Warning }] }));
    }

    [Theory]
    [InlineData(nameof(TestVerdict.Failed), 7)]
    [InlineData(nameof(TestVerdict.Skipped), 7)]
    [InlineData(nameof(TestVerdict.NotSimulated), 7)]
    [InlineData(nameof(TestVerdict.Leak), 0)]
    [InlineData(nameof(TestVerdict.Passed), 0)]
    public void Beside_a_test_that_always_fails_another_one_must_pass(string other, int exitCode)
    {
        var suite = new ScriptedSuite(
            [Adds, AddsTwice],
            run => run.Tests.Contains(Adds) ? Failed(Adds) : Failed(AddsTwice) with { Verdict = Enum.Parse<TestVerdict>(other) });

        Assert.Equal(exitCode, TestCommand.ExitCodeOf(suite.Explore(new SuiteOptions { Seeds = 2 })));
    }

    [Fact]
    public void Only_a_shard_may_skip_all_its_tests()
    {
        SuiteReport report = new ScriptedSuite([Adds], static _ => new() { Verdict = TestVerdict.Skipped }).Explore(new() { Seeds = 1 });
        Assert.Equal((7, 0), (TestCommand.ExitCodeOf(report), TestCommand.ExitCodeOf(report with { IsShard = true })));
        Assert.Single(TestOutcome.Of(report), static row => row.HasFailed);
    }

    [Fact]
    public void A_skipped_project_has_a_row_with_its_cause_and_prevents_a_pass()
    {
        string reason = ProjectBuild.ReasonIn("possibly because:\nRequested SDK version: 9.0.100\nglobal.json file: /a/global.json\n");
        SuiteReport report =
            new ScriptedSuite([Adds], static _ => new()).Explore(new() { Seeds = 1 }) with { Skipped = [new("Pinned", reason)] };
        Assert.Equal(7, TestCommand.ExitCodeOf(report));
        Assert.Equal(
            "/a/global.json requires the .NET SDK 9.0.100, which is not installed",
            Assert.Single(TestOutcome.Of(report), static row => row.IsSkipped).SkipReason);
    }

    [Fact]
    public void A_failure_is_on_disk_before_the_next_run()
    {
        using var folder = new TemporaryFolder();
        string artifacts = Path.Join(folder.Path, "artifacts");
        var early = new EarlyRecordings(artifacts);
        string[] saved = [];
        var suite = new ScriptedSuite([Adds], run =>
        {
            saved = run.Seed == 2 ? Directory.GetFiles(artifacts) : saved;
            return (run.Seed == 1 ? Failed(Adds) : new()) with { Usage = TestUsage.Threads };
        });
        suite.Explore(new SuiteOptions { Seeds = 2, Found = early.Save });
        Assert.EndsWith("-1-found.simgraph", Assert.Single(saved), StringComparison.Ordinal);
        early.Remove();
        Assert.False(Path.Exists(artifacts));
    }

    [Fact]
    public void Tests_with_the_same_leak_are_one_warning()
    {
        var suite = new ScriptedSuite([Adds, AddsTwice], static run => Failed(run.Tests[0]) with { Verdict = TestVerdict.Leak });
        using var output = new StringWriter();

        SuiteView.Write(suite.Explore(new SuiteOptions { Seeds = 1 }), Terminal.Of(output, output, false, CancellationToken.None));

        Assert.Matches(@"(?s)^\nwarning: Cart\.Adds leaks .*Also: Cart\.Adds_twice\n.*0 errors, 1 warning\.", output.ToString());
    }

    [Fact]
    public void The_command_of_a_run_has_its_tests_in_their_order()
    {
        var run = new TestRun([Test("Cart`1.It's here"), Adds], 7) { IsParallel = true };

        Assert.EndsWith(
            @" test Shop.csproj --filter 'Cart`1.It'\''s here' --filter Cart.Adds --parallel --seed 7",
            ReproduceCommand.ForTests(Path.GetFullPath("Shop.csproj"), run), StringComparison.Ordinal);
    }

    [Fact]
    public void The_command_of_a_run_keeps_the_build_and_the_settings()
    {
        var (arguments, command) = (new TestArguments(), new Command("test"));
        arguments.AddTo(command);
        ParseResult parsed = command.Parse("A.csproj -c Debug -f net8.0 /p:A=b:c --no-build -s a.runsettings -- NUnit.DefaultTimeout=5");
        SuiteSetup setup = arguments.SetupOf(parsed);
        var built = new BuiltTests(Assert.Single(arguments.PathsOf(parsed)), "A.dll") { Options = setup.Build };

        Assert.EndsWith(
            "--seed 7 -c Debug -f net8.0 '-p:A=b:c' --no-build --settings a.runsettings -- 'NUnit.DefaultTimeout=5'",
            setup.CommandOf(built, new TestRun([Adds], 7)), StringComparison.Ordinal);
    }

    [Fact]
    public void A_replay_needs_a_full_name_or_a_part_that_only_one_test_has()
    {
        var suite = new ScriptedSuite([Adds, AddsTwice], static run => run.Tests[0] == AddsTwice ? Failed(AddsTwice) : Passed);
        Terminal terminal = Terminal.Of(TextWriter.Null, TextWriter.Null, isInteractive: false, CancellationToken.None);
        int? Replay(params string[] names) => new TestReplay(new TestReplayOptions(names, 7, false, false), terminal).Run(suite);

        Assert.Equal([0, 2, null], [Replay("Cart.Adds", "twice"), Replay("twice", "Cart.Adds"), Replay("Prices")]);
        Assert.Contains("2 match it", Assert.Throws<UsageException>(() => Replay("Cart")).Message, StringComparison.Ordinal);
    }
}
