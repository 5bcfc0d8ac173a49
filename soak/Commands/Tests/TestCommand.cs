using System.CommandLine;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Soak.Commands.Arguments;
using SimGraph.Soak.Results;
using SimGraph.Soak.TestSuites;

namespace SimGraph.Soak.Commands.Tests;

/// <summary><c>simgraph test</c>: finds the flaky tests of an existing suite.</summary>
internal static class TestCommand
{
    public const string Name = "test";

    private const string Description =
        """
        Runs an unchanged xunit, NUnit, MSTest or TUnit suite, and writes its findings to the terminal and to artifacts/report.html.
        With --faults, each request of integration tests meets faults and overlaps, and its committed rows are checked
        (docs/guide/integration-tests.md). Otherwise it finds flaky tests (docs/guide/flaky-tests.md): those that use threads, clocks or
        random numbers get further seeds, and those that may share state run in other orders and in parallel.
        Exit codes: 2 if there is an error, 5 if a seed does not repeat, and 7 if no test has passed, a project was skipped, or --faults
        could not read a database. Warnings change the code only with --fail-on.
        """;

    private static readonly TimeSpan DefaultTime = TimeSpan.FromMinutes(1);

    public static Example[] Examples { get; } =
    [
        new("simgraph test --faults", "integration tests, with every fault at each call of each request"),
        new("simgraph test --faults --route \"POST /orders*\"", "the same for some routes"),
        new("simgraph test --compose compose.yaml --faults", "the same for tests that expect servers on localhost"),
        new("simgraph test Shop.Api --faults", "the same for a web project without tests, whose requests are generated"),
        new("simgraph test", "flaky tests of the project or solution in this folder, for about a minute"),
        new("simgraph test Shop.Tests.csproj --seeds 300 --filter Cart", "300 seeds of each test with Cart in its name"),
        new("simgraph test --filter Cart.Adds_twice --preemptions 2", "every schedule of a small test within a bound"),
        new("simgraph test Shop.Tests.csproj --filter Cart.Adds_twice --seed 41 --break", "reproduce a failure in a debugger"),
        new("simgraph test -c Debug --no-build --filter Category!=Slow --logger trx", "with the options of dotnet test"),
        new("simgraph test --baseline flaky-baseline.txt --junit flaky.xml", "in CI: fails only if an error is new"),
        new("simgraph test --filter Prices.In_dollars --filter Cart.Total --parallel --seed 7", "reproduce a run of two tests"),
    ];

    public static Command Create(Terminal terminal)
    {
        var arguments = new TestArguments();
        var command = new Command(Name, Description);
        var outputs = new TestOutputs();
        var failOn = new FailOnArgument();
        arguments.AddTo(command);
        command.Add(failOn.Option);
        outputs.Options.ToList().ForEach(command.Add);
        command.Action = new ReportingAction(terminal, parsed => outputs.FilesOf(parsed, arguments.Searches(parsed)), (parsed, files) =>
        {
            SuiteSetup setup = arguments.SetupOf(parsed);
            BuiltSuites Build() => BuiltSuites.Of(arguments.PathsOf(parsed), terminal, setup);
            terminal.RequireHosting();
            if (arguments.ReplayOf(parsed) is { } replay)
            {
                return new TestReplay(replay, terminal).Run(Build());
            }

            SuiteOptions options = arguments.OptionsOf(parsed, DefaultTime) with { FailOn = failOn.PolicyOf(parsed) };
            Shard shard = outputs.ShardOf(parsed);
            if (arguments.ListsTests(parsed))
            {
                List<TestMethod> tests = [.. Build().List(terminal)];
                tests.FindAll(shard.Includes).ForEach(test => terminal.Out.WriteLine(TestText.Line(test.Name)));
                return tests is [] ? throw new UsageException(arguments.DescribeNoTests(parsed)) : ExitCodes.Held;
            }

            return Explore(parsed, arguments, outputs, options, files, terminal);
        });
        return command;
    }

    internal static int ExitCodeOf(SuiteReport report)
    {
        IEnumerable<ViolationClass> errors = report.Findings.Where(static one => one.FailsCommand)
            .Select(static one => one.Result.Verdict == TestVerdict.NotRepeatable ? ViolationClass.Nondeterminism : ViolationClass.Safety);

        // The findings of an interrupted campaign may lack their final rank.
        return CommandExit.CodeOf(report.IsInterrupted ? [] : errors, report.IsInterrupted, isInconclusive: report.Shortcoming is not null);
    }

    /// <summary>Marks the accepted findings. New ones are published before an update, and stay open if it fails.</summary>
    internal static (SuiteReport Report, UsageException? Unsaved) Accept(
        SuiteReport report, BaselineFile baseline, Action<SuiteReport> publish, TextWriter output)
    {
        SuiteReport open = SuiteBaseline.Apply(baseline.Baseline, report);
        if (!baseline.Updates)
        {
            return (open, null);
        }

        publish(open);
        try
        {
            baseline.Update(report.Findings.Select(FindingText.Describe), output);
            return (SuiteBaseline.Apply(baseline.Baseline, report), null);
        }
        catch (UsageException exception)
        {
            return (open, exception);
        }
    }

    private static int Explore(
        ParseResult parsed, TestArguments arguments, TestOutputs outputs, SuiteOptions options, ResultFiles results, Terminal terminal)
    {
        SuiteSetup setup =
            arguments.SetupOf(parsed) with { GeneratedFolder = options.InjectsFaults ? outputs.GeneratedFolderOf(parsed) : null };
        Shard shard = outputs.ShardOf(parsed);
        var files = new FindingFiles(outputs.FolderOf(parsed));
        BaselineFile baseline = outputs.OpenBaseline(parsed);

        // A shard may be empty, but a filter that matches no test of any shard is a mistake.
        bool hasMatch = false;
        bool Selects(TestMethod test)
        {
            hasMatch = true;
            return shard.Includes(test);
        }

        var recordings = new EarlyRecordings(outputs.FolderOf(parsed));
        var early = new EarlyFindings(files);
        var suites = BuiltSuites.Of(arguments.PathsOf(parsed), terminal, setup);
        var view = new SuiteProgressView(terminal, TimeProvider.System, options.InjectsFaults);
        options = options with
        {
            Selects = Selects,
            RouteShard = options.InjectsFaults ? shard.Includes : null,
            Found = recordings.Save,
            Confirmed = finding => view.Print(early.Announce(finding)),
            Accepts = finding => baseline.Baseline.Accepts(FindingText.Describe(finding)),
            AcceptedTables = baseline.Baseline.Tables,
            StopsSlowRuns = true,

            // A number of seeds promises the same findings whatever ran before.
            Memory = options.Seeds is null ? SuiteMemory.OfUser() : null,
        };
        SuiteReport report = view.Watch(progress => suites.Explore(options, progress, terminal.Interrupted)) with { Elapsed = suites.Age };
        hasMatch |= report.HasGenerated && setup.Filters is [];
        if (!hasMatch && !report.Skipped.Any(static one => one.IsLate) && !terminal.Interrupted.IsCancellationRequested)
        {
            IEnumerable<string> skipped = report.Skipped.Select(static one => TestText.Line($"{one.Name} was skipped: {one.Reason}"));
            throw new UsageException(string.Join("\n  ", skipped.Prepend(arguments.DescribeNoTests(parsed))));
        }

        report = report with
        {
            IsShard = shard.Count > 1,
            IsFiltered = setup.Filters is not [],
            IsInterrupted = terminal.Interrupted.IsCancellationRequested,
            Preemptions = options.Preemptions,
            MustBeComplete = options.FailOn.Incomplete,
        };
        report = report with { Mistake = RouteText.Unmatched(options.Routes, report) };
        (report, UsageException? unsaved) = Accept(report, baseline, open => outputs.Publish(parsed, open, results), terminal.Out);
        report = files.SaveRecordings(report, terminal.Out);
        string page = outputs.Publish(parsed, report, results);
        recordings.Remove();
        early.Withdrawn(report).ToList().ForEach(terminal.Out.WriteLine);
        SuiteView.Write(report, terminal, page, isBrief: options.InjectsFaults && !outputs.IsVerbose(parsed) && File.Exists(page));
        return unsaved is null ? Conclude(report, terminal) : throw unsaved;
    }

    // A mistake in one pattern must not hide the errors of the other routes.
    private static int Conclude(SuiteReport report, Terminal terminal)
    {
        if (report.Mistake is { } mistake)
        {
            if (!report.Findings.Any(static one => one.FailsCommand))
            {
                throw new UsageException(mistake);
            }

            terminal.Out.WriteLine(mistake);
        }

        return ExitCodeOf(report);
    }
}
