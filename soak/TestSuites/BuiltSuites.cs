using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Driver.Systems.Compose;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Suites.Driver.Applications;
using SimGraph.Hosting.Suites.Driver.Builds;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Driver.Campaigns.Selection;
using SimGraph.Hosting.Suites.Driver.Campaigns.Series;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Soak.TestSuites;

/// <summary>The test assemblies of a command, built and ready to run.</summary>
internal sealed class BuiltSuites(IReadOnlyList<BuiltTests> built, PrivateRuntime runtime, SuiteSetup setup)
{
    public IEnumerable<string> Assemblies => built.Select(static suite => suite.Assembly);

    public IReadOnlyList<SkippedProject> Skipped { get; private init; } = [];

    /// <summary>The real time since the end of the build.</summary>
    public TimeSpan Age => TimeProvider.System.GetElapsedTime(BuiltAt);

    private long BuiltAt { get; init; } = TimeProvider.System.GetTimestamp();

    private TimeSpan Preparation { get; init; }

    private Action<string> Note { get; init; } = static _ => { };

    /// <summary>Builds the projects, and creates the private runtime if it does not exist yet.</summary>
    /// <exception cref="UsageException">A path has no tests, a project does not build, or tests cannot run here.</exception>
    public static BuiltSuites Of(IEnumerable<string> paths, Terminal terminal, SuiteSetup? setup = null) => Checked(
        () =>
        {
            // Malformed settings are reported before the build.
            setup ??= new SuiteSetup();
            _ = setup.SettingsOf(tests: null);
            var projects = new TestProjects(setup.Build, terminal.Error.WriteLine) { AddsApplications = setup.Generates };
            IReadOnlyList<BuiltTests> built = projects.Build(paths, terminal.Interrupted);
            if (setup is { VariableFiles: not [], Compose: [] } && built.All(static one => one.KeptFolder is null))
            {
                // Only a web project looks for its Compose file.
                throw new UsageException("--env-file needs --compose");
            }

            long builtAt = TimeProvider.System.GetTimestamp();
            string[] own = [.. built.SelectMany(static one => OwnAssemblies.Of(one.Assembly)).Distinct().Order(StringComparer.Ordinal)];
            terminal.Error.WriteLine(
                $"Your code: {(own is [] ? "none" : TestText.Line(string.Join(", ", own)))}. Other assemblies count as packages.");

            // All runtimes are created before the search begins. An assembly that needs a later one finds it in the cache.
            PrivateRuntime[] runtimes = [.. built.Select(static suite => RuntimeProperties.MajorOf(suite.Assembly))
                .Where(static major => major <= TargetFrameworks.MajorMax).DefaultIfEmpty().Distinct().Order()
                .Select(major =>
                    PrivateRuntime.Ensure(terminal.Error.WriteLine, terminal.Interrupted, precompile: setup.Precompiles, major: major))];
            if (setup.Precompiles)
            {
                Array.ForEach(runtimes, one => one.PrecompileFrequent(terminal.Error.WriteLine, terminal.Interrupted));
            }

            return new BuiltSuites(built, runtimes[0], setup)
            {
                Skipped = projects.Skipped,
                Note = text => terminal.Error.WriteLine(SafeText.Of(text)),
                BuiltAt = builtAt,
                Preparation = TimeProvider.System.GetElapsedTime(builtAt),
            };
        },
        terminal.Interrupted);

    /// <summary>Reports bad input as a usage error.</summary>
    public static T Checked<T>(Func<T> work, CancellationToken cancellation)
    {
        try
        {
            return work();
        }
        catch (Exception exception) when (exception is PrivateRuntimeException or UsageException)
        {
            // Ctrl-C in a terminal also reaches the build, which then fails.
            cancellation.ThrowIfCancellationRequested();
            throw new UsageException(string.Join('\n', exception.Message.Split('\n').Select(TestText.Line)));
        }
    }

    /// <summary>One instance for each assembly.</summary>
    public IEnumerable<BuiltSuites> Split() =>
        built.Select(suite => new BuiltSuites([suite], runtime, setup) { Skipped = Skipped });

    /// <summary>The command that repeats a run.</summary>
    public string CommandOf(string assembly, TestRun run) => setup.CommandOf(Find(assembly), run);

    /// <summary>The same for the options that select the run.</summary>
    public string CommandOf(string assembly, string selection) => setup.CommandOf(Find(assembly), selection);

    public TestAssembly Open(string path, CancellationToken cancellation) => Checked(
        () => Find(path) is { KeptFolder: not null } application
            ? ProjectOf(application, timeLeft: null, cancellation).OpenKept(cancellation)
            : Open(Find(path), setup.Compose, application: null, cancellation),
        cancellation);

    /// <summary>Lists the selected tests. One of several assemblies that cannot be listed is only reported.</summary>
    public IEnumerable<TestMethod> List(Terminal terminal) => Assemblies.SelectMany(path =>
    {
        try
        {
            using TestAssembly assembly = Open(path, terminal.Interrupted);
            return Checked(() => SuiteCampaign.List(assembly, terminal.Interrupted), terminal.Interrupted);
        }
        catch (UsageException exception) when (built.Count > 1)
        {
            terminal.Error.WriteLine($"Skipped: {exception.Message}");
            return [];
        }
    });

    /// <summary>
    /// Explores one assembly after the other, each for a part of the time that is left. After a cancellation, the report has
    /// what was found until then.
    /// </summary>
    /// <exception cref="UsageException">No assembly has tests that can be listed.</exception>
    public SuiteReport Explore(SuiteOptions options, Action<string, SuiteProgress>? progress, CancellationToken cancellation)
    {
        SuiteDeadline? deadline = options is { StopsSlowRuns: true, OnlyTrials: false, Time: { } time }
            ? new(time, TimeProvider.System) { Preparation = Preparation, CountsPreparation = options.IsTimeChosen } : null;

        // An assembly that earlier commands have not reached comes first. Generated requests fill what the tests leave.
        string[] paths = [.. Assemblies.OrderBy(path => (IsApplication(path), SuiteMemory.CampaignsOf(options.Memory?.Read(path) ?? [])))];
        using var campaigns = new CampaignQueue(options, deadline, progress, cancellation)
        {
            IsApplication = IsApplication,
            Open = (string path, ref SuiteOptions part, out Lazy<GeneratedSuite>? generated) =>
                Generate(Find(path), ref part, out generated, cancellation) ?? Open(path, cancellation),
            Complete = WithCommands,
        };
        return campaigns.Run(paths, Skipped);
    }

    private BuiltTests Find(string assembly) => built.First(suite => suite.Assembly == assembly);

    private bool IsApplication(string assembly) => Find(assembly).KeptFolder is not null;

    private SuiteReport WithCommands(SuiteReport report, string assembly)
    {
        var sources = new SourceFiles([assembly]);
        TestFinding Completed(TestFinding found) => found with { Command = CommandOf(assembly, found.Run), Sources = sources };
        return report with { Findings = [.. report.Findings.Select(Completed)] };
    }

    private TestAssembly Open(BuiltTests tests, string[] compose, ApplicationServices? application, CancellationToken cancellation)
    {
        RunSettings settings = setup.SettingsOf(tests);
        var assembly = new TestAssembly(tests.Assembly, runtime, settings, compose, setup.VariableFiles, application, cancellation)
        {
            Filters = setup.Filters,
        };
        if (setup.ResultsFolder is { } folder)
        {
            assembly.KeepResults(folder, setup.ReusesResults);
        }

        return assembly.In(setup.Region).From(tests);
    }

    private WebProject ProjectOf(BuiltTests tests, Func<SearchLimit>? timeLeft, CancellationToken cancellation) =>
        new(tests, (compose, application) => Open(tests, compose, application, cancellation), Note)
        {
            Compose = setup.Compose,
            Environment = setup.HttpEnvironment,
            TimeLeft = timeLeft,
        };

    /// <summary>Returns null unless the assembly gets generated requests. The options then become those for their trials.</summary>
    private TestAssembly? Generate(
        BuiltTests tests, ref SuiteOptions options, out Lazy<GeneratedSuite>? generated, CancellationToken cancellation)
    {
        generated = null;
        if (tests.KeptFolder is null || setup.GeneratedFolder is not { } folder)
        {
            return null;
        }

        // A deadline counts the time of the search by itself.
        var limit = new SearchLimit(options.Deadline?.Exploration(TimeSpan.Zero) ?? options.Time, options.CpuTime);
        Func<SearchLimit>? timeLeft = options is { OnlyTrials: false, Limit: not null } ? limit.Start() : null;
        var job = new GenerationJob
        {
            RunsFirstPasses = setup.Filters is [],
            Routes = options.Routes,
            Covered = options.Covered,
            AcceptedTables = options.AcceptedTables,
            Shortcuts = options.Shortcuts,
        };
        WebProject project = ProjectOf(tests, timeLeft, cancellation);
        (TestAssembly assembly, GenerationProgress search) = Checked(() => project.Generate(job, cancellation), cancellation);

        // The campaign gets at least a third, even if the start of the application has used up a short limit.
        TimeSpan? unused = timeLeft?.Invoke().CpuTime ?? options.CpuTime, least = options.CpuTime / 3;
        options = options with
        {
            CpuTime = unused > least ? unused : least,
            Generation = search,
            MatchesFilters = test => assembly.Select([test]).Count > 0,
        };
        Lazy<GeneratedSuite> suite = generated = new(() => Save(search.Report, job, tests, folder));
        search.Changed += TakeFiles;
        TakeFiles();
        return assembly;

        void TakeFiles()
        {
            assembly.With(assembly.Plan.Http! with { Generated = search.Tests });
            if (search.IsFinished)
            {
                // This saves the files, so that a user can read them during the trials.
                _ = suite.Value;
            }
        }
    }

    private GeneratedSuite Save(HttpReport search, GenerationJob job, BuiltTests tests, string folder)
    {
        int applications = Assemblies.Count(IsApplication);
        folder = applications == 1 ? folder : Path.Join(folder, Path.GetFileNameWithoutExtension(tests.Source));
        bool hasTests = applications < built.Count || search.Generated!.HasWorkingFile;
        var generated = new GeneratedSuite(search, job.Covered, Path.GetDirectoryName(tests.Source)!, folder)
        {
            FollowsTests = hasTests,
            IsWanted = job.IsWanted,
        };
        Note(generated.Heading);
        return generated;
    }
}
