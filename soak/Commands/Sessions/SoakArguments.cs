using System.CommandLine;
using System.Globalization;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Properties;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Testing.Discovery;
using SimGraph.Soak.Commands.Arguments;
using SimGraph.Soak.Commands.Hosted;
using SimGraph.Soak.Nightly;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Nightly.Suites;
using SimGraph.Soak.Processes;
using SimGraph.Soak.Results;
using SimGraph.Soak.Scenarios;
using SimGraph.Soak.UserScenarios;

namespace SimGraph.Soak.Commands.Sessions;

/// <summary>The options of <c>simgraph soak</c>, except those of reports and fleets.</summary>
/// <param name="notes">Receives what the simulator does differently than a Compose file says.</param>
/// <param name="cancellation">Interrupts the reading of an AppHost.</param>
internal sealed class SoakArguments(TextWriter notes, CancellationToken cancellation)
{
    /// <summary>A session of this length has time to build other commits.</summary>
    private static readonly TimeSpan Night = TimeSpan.FromHours(1);

    /// <summary>A shorter session is not worth building the suites.</summary>
    private static readonly TimeSpan SuitesTimeMin = TimeSpan.FromMinutes(1);

    private readonly HostedArguments _hosted = new(notes, cancellation);
    private readonly Option<TimeSpan> _time = Parsing.TimeOption(TimeSpan.FromMinutes(10), "For how long, such as 5m or 8h.");
    private readonly Option<int?> _jobs = CampaignArguments.Jobs();
    private readonly Option<string> _artifacts = CampaignArguments.Artifacts("Folder for recordings, pictures and tests of failures.");

    private readonly Option<bool> _change = new("--change")
    {
        Description = "Judge a change: seeds come from its commit, and known failures do not count.",
    };

    private readonly Option<string?> _shard = new("--shard")
    {
        Description = "This is machine N of M: each has seeds of its own, and its part of the routes. Merge their files later.",
        HelpName = "N/M",
    };

    private readonly Option<string?> _onNew = new("--on-new")
    {
        Description = "Run this command once for each new failure, which it finds in SIMGRAPH_FAILURE, SIMGRAPH_MESSAGE, "
            + "SIMGRAPH_ORIGIN and SIMGRAPH_REPRODUCE.",
        HelpName = "COMMAND",
    };

    private readonly Option<string?> _assembly = new("--assembly")
    {
        Description = "Explore the scenarios and Coyote tests of this assembly.",
        HelpName = "FILE.dll",
    };

    private readonly Option<string[]> _compose = new("--compose")
    {
        Description = "Explore the system of this Compose file, AppHost or folder, as `host` does. Repeat it for each override file. "
            + "With --tests: start its services for the tests.",
        HelpName = "FILE",
        DefaultValueFactory = static _ => [],
    };

    private readonly Option<string[]> _tests = new("--tests")
    {
        Description = "Explore the tests of this project, solution or folder, as `test` does. Repeat it for more.",
        HelpName = "PROJECT",
        DefaultValueFactory = static _ => [],
    };

    private readonly Option<bool> _faults = new("--faults")
    {
        Description = "With --tests: first let each request meet faults, as `test --faults` does.",
    };

    private readonly Option<string?> _baseline =
        ResultArguments.FileOption("--baseline", "Accept the failures in this file, so that only others fail the session.");

    private readonly Option<bool> _updateBaseline = new("--update-baseline")
    {
        Description = "Add the failures of this session to the file of --baseline. Not with --tests.",
    };

    private readonly Option<string[]> _scenario = new("--scenario")
    {
        Description = "Explore only this scenario. Repeat it for more. A checkout of SimGraph also has the suites coyote, coyote-memory "
            + "and stops, which are included if --time is 1m or more; stops/AuditLog is one test.",
        HelpName = "NAME",
    };

    private readonly Option<string[]> _method = new Option<string[]>("--method")
    {
        Description = "Explore like this command. Repeat it for more. Default: all if --time is 1h or more, otherwise run.",
    }.AcceptOnlyFromAmong([.. Variant.Methods]);

    private readonly Option<TimeSpan?> _runLimit = Parsing.DurationOption(
        "--run-limit", "A run that takes more real time is a failure. Default 10m.");

    private readonly Option<long?> _memoryLimit = new("--memory-limit")
    {
        Description = "It is a failure if the runs in progress need more managed memory. Default: half of the machine's.",
        HelpName = "MIB",
        CustomParser = static result => Parsing.Number<long>(result, "--memory-limit", 64, 1 << 24),
    };

    private readonly Option<TimeSpan?> _bisect = Parsing.DurationOption(
        "--bisect", "Search the first bad commit of each new failure for at most this long. Default 30m if --time is 1h or more.");

    private readonly Option<string?> _planted = new("--planted")
    {
        Description = "Plant a random defect of this folder in a clone; the session is invalid unless it is found. Default in a checkout "
            + "of SimGraph, if --time is 1h or more: its own defects.",
        HelpName = "DIR",
    };

    private readonly Option<string?> _build = new("--build")
    {
        Description = "Builds the scenarios in a clone, for --bisect and --planted. Default with --assembly: dotnet build -c Release.",
        HelpName = "COMMAND",
    };

    private bool _hasCoyoteTests;

    public Option<string> State { get; } = new("--state")
    {
        Description = "The file with the results of all sessions.",
        HelpName = "FILE",
        DefaultValueFactory = static _ => "soak.db",
    };

    public Option<string[]> Merge { get; } = new("--merge")
    {
        Description = "First add the sessions of this file. Repeat it for each.",
        HelpName = "FILE",
        DefaultValueFactory = static _ => [],
    };

    public IEnumerable<Option> Options =>
    [
        _time, _jobs, _assembly, _compose, _scenario, State, _change, _shard, Merge, _artifacts, _onNew, _runLimit, _memoryLimit, _bisect,
        _planted, _build, _method, _tests, _faults, _baseline, _updateBaseline, .. _hosted.SystemOptions,
    ];

    public bool NeedsHosting(ParseResult parsed) => IsHosted(parsed) || parsed.GetRequiredValue(_tests) is not [];

    /// <summary>Returns null if neither Compose files nor machines are given, or if they only serve tests.</summary>
    public HostedScenario? HostedOf(ParseResult parsed) =>
        IsHosted(parsed) && parsed.GetRequiredValue(_tests) is []
            ? _hosted.Of(parsed, print: null, warm: null, listsAllNotes: true, ComposeFilesOf(parsed)) : null;

    /// <exception cref="UsageException">The assembly cannot be used, or lacks a scenario.</exception>
    public IReadOnlyList<IScenario> ScenariosOf(ParseResult parsed, IReadOnlyList<IScenario> own)
    {
        IReadOnlyList<IScenario> all = Available = parsed.GetValue(_assembly) is { } path ? Load(path, parsed) : own;
        return parsed.GetRequiredValue(_tests) is not [] ? []
            : parsed.GetValue(_scenario) is { Length: > 0 } names
            ? [.. all.Intersect(names.Where(name => SuiteOf(parsed, name) is null).Select(name => ScenarioNames.Find(all, name)))]
            : [.. all.Where(static one => one is not TestScenario { RunsOnlyByName: true })];
    }

    /// <summary>Those from which <see cref="ScenariosOf"/> has chosen.</summary>
    public IReadOnlyList<IScenario> Available { get; private set; } = [];

    /// <summary>Null until <see cref="Of"/> has opened it.</summary>
    public BaselineFile? Baseline { get; private set; }

    /// <exception cref="UsageException">The shard or the baseline is malformed, or a shard is given for a fleet.</exception>
    public SoakOptions Of(ParseResult parsed, string revision, bool isFleet)
    {
        if (isFleet && (parsed.GetValue(_shard) is not null || parsed.GetResult(State) is { Implicit: false }))
        {
            throw new UsageException("--postgres replaces --state and --shard; --merge copies a file into the database");
        }

        string[] methods = parsed.GetValue(_method) ?? [];
        if (isFleet && methods.Any(static method => method != Variant.Run))
        {
            throw new UsageException("--postgres supports only --method run");
        }

        string? assembly = parsed.GetValue(_assembly);
        string[] compose = ComposeFilesOf(parsed);
        string[] tests = TestsOf(parsed);
        bool buildsItself = NeedsHosting(parsed)
            && !_hosted.MachinesOf(parsed).Any(static machine => machine.Contains(".dll", StringComparison.Ordinal));
        SuiteChoice[] suites = NeedsHosting(parsed) ? [] : SuitesOf(parsed, isFleet);
        bool omitsSuites = parsed.GetValue(_scenario) is not [_, ..]
            && (assembly is null ? parsed.GetValue(_time) < SuitesTimeMin : isFleet);
        bool isOwn = assembly is null && !NeedsHosting(parsed);
        bool isNight = parsed.GetValue(_time) >= Night;
        bool plantsOwn = isNight && isOwn && parsed.GetResult(_scenario) is null;
        bool isChange = parsed.GetValue(_change);
        ulong first = (isChange ? FirstSeedOfChange(revision) - 1 : 0) + Shard.Parse(parsed.GetValue(_shard)).SeedOffset + 1;
        Baseline = new BaselineFile(parsed.GetValue(_baseline), parsed.GetValue(_updateBaseline));
        return new SoakOptions
        {
            Time = parsed.GetValue(_time),
            Methods = methods.Length > 0 ? methods : isNight && !isFleet && !IsHosted(parsed) ? Variant.Methods : [Variant.Run],
            Weights = (IsMix(parsed) ? ScenarioMix.Weights : []).ToDictionary(StringComparer.Ordinal),
            Suites = omitsSuites ? [] : suites,
            OmittedSuites = omitsSuites ? [.. suites.Select(static choice => choice.Suite.Name)] : [],
            Jobs = parsed.GetValue(_jobs) ?? Environment.ProcessorCount,
            FirstSeed = first,
            LastSeed = first + (1UL << Shard.SeedBits) - 1,
            Revision = revision,
            IsChange = isChange,
            Folder = parsed.GetRequiredValue(_artifacts),
            OnNew = parsed.GetValue(_onNew),
            Assembly = assembly,
            ComposeFiles = compose,
            HostOptions = _hosted.WordsOf(parsed),
            Tests = tests,
            Shard = Shard.Parse(parsed.GetValue(_shard)),
            InjectsFaults = parsed.GetValue(_faults),
            Baseline = Baseline.Baseline,
            UpdatesBaseline = Baseline.Updates,
            RunTimeout = parsed.GetValue(_runLimit) ?? new ExplorerOptions().RunTimeMax,
            MemoryLimit = (parsed.GetValue(_memoryLimit) << 20) ?? (GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 2),
            BisectTime = parsed.GetValue(_bisect) ?? (isNight ? Night / 2 : null),
            Planted = parsed.GetValue(_planted) ?? (plantsOwn ? Checkout.TryFind(Environment.CurrentDirectory)?.PlantedFolder : null),
            Build = parsed.GetValue(_build)
                ?? (buildsItself ? null : $"dotnet build -c Release{(isOwn ? " soak -p:RunAnalyzers=false" : "")}"),
        };
    }

    private bool IsMix(ParseResult parsed) =>
        parsed.GetValue(_assembly) is null && parsed.GetValue(_scenario) is not [_, ..] && !NeedsHosting(parsed);

    private bool IsHosted(ParseResult parsed) => parsed.GetRequiredValue(_compose) is not [] || _hosted.MachinesOf(parsed) is not [];

    private string[] ComposeFilesOf(ParseResult parsed)
    {
        string[] files = parsed.GetRequiredValue(_compose);
        if (!IsHosted(parsed))
        {
            return _hosted.WordsOf(parsed) is [var given, ..] ? throw new UsageException($"{given} needs --compose or --machine") : [];
        }

        string option = files is [] ? "--machine" : _compose.Name;
        string? error = files.Contains(string.Empty) ? "--compose: the path is empty"
            : parsed.GetResult(_assembly) is not null || parsed.GetResult(_scenario) is not null
                ? $"{option} cannot be combined with --assembly or --scenario"
            : (parsed.GetValue(_method) ?? []).Any(static method => method != Variant.Run) ? $"{option} supports only --method run"
            : null;
        return error is null ? [.. files.Select(static file => Path.GetRelativePath(Environment.CurrentDirectory, file))]
            : throw new UsageException(error);
    }

    private string[] TestsOf(ParseResult parsed)
    {
        string[] paths = parsed.GetRequiredValue(_tests);
        if (paths is [] && parsed.GetValue(_faults))
        {
            throw new UsageException("--faults needs --tests; scenarios and Compose files always have faults");
        }

        if (paths is not [] && parsed.GetValue(_updateBaseline))
        {
            throw new UsageException("--tests cannot be combined with --update-baseline; `simgraph test` updates the baseline of tests");
        }

        Option[] others = [_assembly, _scenario, _method, _planted, _runLimit, _memoryLimit, .. _hosted.SystemOptions];
        string? error = paths is [] ? null
            : paths.FirstOrDefault(static path => !Path.Exists(path)) is { } missing ? $"--tests: there is no file or folder '{missing}'"
            : others.FirstOrDefault(option => parsed.GetResult(option) is { Implicit: false }) is { } other
                ? $"--tests cannot be combined with {other.Name}"
            : null;
        return error is null ? [.. paths.Select(static path => Path.GetRelativePath(Environment.CurrentDirectory, path))]
            : throw new UsageException(error);
    }

    private IReadOnlyList<IScenario> Load(string assembly, ParseResult parsed)
    {
        (IReadOnlyList<IScenario> scenarios, IReadOnlyList<CollectedTest> others) =
            ScenarioAssembly.Read(assembly, parsed.InvocationConfiguration.Error, parsed.GetValue(_scenario) ?? []);
        _hasCoyoteTests = others.Any(CoyoteTestsCommand.IsExplored) && !scenarios.Any(static one => one.Name == TestSuite.Coyote.Name);
        return scenarios is [] && !_hasCoyoteTests ? throw ScenarioAssembly.HasNoScenario(assembly) : scenarios;
    }

    private SuiteChoice? SuiteOf(ParseResult parsed, string name) => SuiteChoice.Parse(name) is { } choice
        && (parsed.GetValue(_assembly) is null || (_hasCoyoteTests && choice.Suite == TestSuite.Coyote)) ? choice : null;

    private SuiteChoice[] SuitesOf(ParseResult parsed, bool isFleet)
    {
        if (parsed.GetValue(_scenario) is { Length: > 0 } names)
        {
            SuiteChoice[] named = [.. names.Select(name => SuiteOf(parsed, name)).OfType<SuiteChoice>()];
            return isFleet && named.Length > 0 ? throw new UsageException($"--postgres does not support {named[0]}; use --shard") : named;
        }

        if (_hasCoyoteTests)
        {
            return [new SuiteChoice(TestSuite.Coyote, Test: null)];
        }

        return !isFleet && parsed.GetValue(_assembly) is null && Checkout.TryFind(Environment.CurrentDirectory) is { } checkout
            ? [.. TestSuite.All.Where(suite => TestProgram.FolderOf(checkout, suite.Program) is not null)
                .Select(static suite => new SuiteChoice(suite, Test: null))]
            : [];
    }

    // Far from the seeds of nightly sessions, and stable when the job is rerun.
    private static ulong FirstSeedOfChange(string revision) =>
        ulong.TryParse(revision, NumberStyles.HexNumber, CultureInfo.InvariantCulture, out ulong number)
            ? (1UL << 62) | ((number & 0xFFFFF) << Shard.SeedBits) : 1UL << 62;
}
