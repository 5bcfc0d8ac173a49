using System.CommandLine;
using System.CommandLine.Parsing;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Driver.Campaigns.Selection;
using SimGraph.Rules.Trials;
using SimGraph.Soak.Commands.Arguments;
using SimGraph.Soak.Results;
using SimGraph.Soak.TestSuites;
using SimGraph.Soak.TestSuites.Pages;

namespace SimGraph.Soak.Commands.Tests;

/// <summary>The arguments of <c>simgraph test</c> that say which tests run, and how.</summary>
internal sealed class TestArguments
{
    private const int RunTwicePercent = 1;
    private const string ShortcutsVariable = "SIMGRAPH_SHORTCUTS";

    private readonly Argument<string[]> _paths = new("PATH")
    {
        Description =
            "Test or web projects, solutions, folders or built test assemblies. Default: this folder. Run settings may follow --.",
        Arity = ArgumentArity.ZeroOrMore,
    };

    private readonly Option<string[]> _filters = new("--filter")
    {
        Description = "Only tests with this text in their full name, or that match an expression of dotnet test, such as "
            + "\"Category!=Slow&Name~Cart\". Repeat it for more. With --seed, each names one test, in order.",
        HelpName = "TEXT",
    };

    private readonly Option<string?> _settings = new("--settings", "-s")
    {
        Description = "The .runsettings file. Default: the RunSettingsFilePath of each project.",
        HelpName = "FILE",
    };

    // With Microsoft.Testing.Platform, "dotnet test" takes its paths as options.
    private readonly Option<string[]> _projects = new("--project", "--solution") { Hidden = true };
    private readonly Option<bool> _list = new("--list-tests", "-t") { Description = "Only print the names of the selected tests." };
    private readonly TestBuildArguments _build = new();

    private readonly Option<TimeSpan?> _time = Parsing.DurationOption(
        "--time",
        "How long to start new runs, such as 30s, 5m, 2h. Default 1m, or no limit with --seeds, --cpu-time or --faults. The report "
            + "follows in 30s.");

    private readonly Option<string[]> _compose = new("--compose")
    {
        Description = "Start the services of this Compose file in each run. Tests reach them by name, or by their ports on localhost. "
            + "Repeat it for override files.",
        HelpName = "FILE",
    };

    private readonly Option<bool> _faults = new("--faults")
    {
        Description = "Try each distinct request with every fault at each of its calls, and check what it has committed. "
            + "This runs to its end and replaces the seeds, unless you set a limit.",
    };

    private readonly Option<bool> _generate = new("--generate")
    {
        Description =
            "With --faults: also generate requests for the routes that no test reaches. A web project without tests always gets them.",
    };

    private readonly Option<bool> _noCache = new("--no-cache")
    {
        Description = "With --faults: try every route again, even if nothing that it uses has changed since an earlier command.",
    };

    private readonly Option<bool> _precompile = new("--precompile")
    {
        Description = "First compile the private runtime to native code. This takes minutes once, and saves each later command seconds.",
    };

    private readonly Option<string?> _httpEnvironment = new("--http-env")
    {
        Description = "The environment of http-client.env.json for .http files. Default: one named dev… or local…, or else the first.",
        HelpName = "NAME",
    };

    private readonly Option<string[]> _routes = new("--route")
    {
        Description = "With --faults: only this route, such as \"POST /orders\", or this path. * stands for any text. Repeat it for more.",
        HelpName = "ROUTE",
    };

    private readonly Option<int?> _preemptions = new("--preemptions")
    {
        Description = "Run each test in every schedule with at most N preemptions; 2 suits small tests. This replaces the seeds, unless "
            + "you pass --seeds. The exit code is 7 if a test does not finish the bound.",
        HelpName = "N",
        CustomParser = static result => Parsing.Number(result, "--preemptions", 0, 1_000_000),
    };

    private readonly Option<TimeSpan?> _cpuTime = CampaignArguments.CpuTime();
    private readonly Option<long?> _seeds = CampaignArguments.Seeds("At most this many seeds for each test.");
    private readonly Option<ulong> _from = CampaignArguments.From();
    private readonly Option<int?> _jobs = CampaignArguments.Jobs();

    private readonly Option<ulong?> _seed = new("--seed")
    {
        Description = "Reproduce one run in a new process, print its output, and explain its failure. Seed 0 has no interruptions.",
        HelpName = "SEED",
        CustomParser = static result => Parsing.Number<ulong>(result, "--seed", 0, ulong.MaxValue),
    };

    private readonly Option<bool> _parallel = new("--parallel") { Description = "With --seed: run the tests at the same time." };

    private readonly Option<bool> _break = new("--break")
    {
        Description = "With --seed: wait for a debugger, and stop before the failing test begins.",
    };

    private readonly Option<string?> _picture = new("--picture")
    {
        Description = "With --seed: write a page that shows what each thread did.",
        HelpName = "FILE.html",
    };

    private readonly Option<string?> _trace = TraceFile.CreateOption();
    private readonly RegionArguments _region = new();
    private readonly EnvFileArgument _envFile = new();

    private IEnumerable<Option> SetupOptions =>
        [_region.TimeZone, _region.Culture, .. _build.Options, _settings, _envFile.Option, _httpEnvironment, _projects, _precompile];

    public void AddTo(Command command)
    {
        command.Arguments.Add(_paths);
        Option[] all =
        [
            _filters, _compose, _faults, _generate, _routes, _noCache, _preemptions, _time, _cpuTime, _seeds, _from, _jobs,
            _seed, _parallel, _break, _picture, _trace,
        ];
        foreach (Option option in all.Concat(SetupOptions).Append(_list))
        {
            command.Options.Add(option);
        }
    }

    public string[] PathsOf(ParseResult parsed) => (parsed.GetValue(_paths) ?? []).Except(SettingsIn(parsed))
        .Concat(parsed.GetValue(_projects) ?? []).ToArray() switch
    {
        [] => ["."],
        var paths when Array.Find(paths, static path => path.StartsWith('-')) is { } option =>
            throw new UsageException($"unrecognized option '{option}' (see simgraph test --help)"),
        var paths => paths,
    };

    /// <exception cref="UsageException">The time zone, the culture, a property or a file is invalid.</exception>
    public SuiteSetup SetupOf(ParseResult parsed) => new()
    {
        Build = _build.OptionsOf(parsed),
        Filters = parsed.GetValue(_filters) ?? [],
        Compose = parsed.GetValue(_compose) ?? [],
        VariableFiles = _envFile.FilesOf(parsed),
        Region = _region.ApplyTo(new RunCalendar(), parsed),
        SettingsFile = parsed.GetValue(_settings),
        Settings = SettingsIn(parsed),
        Generates = parsed.GetValue(_generate),
        ResultsFolder = parsed.GetValue(_faults) ? Path.Join(CacheFiles.FolderOfUser(), "results") : null,
        ReusesResults = !parsed.GetValue(_noCache),
        Precompiles = parsed.GetValue(_precompile),
        HttpEnvironment = parsed.GetValue(_httpEnvironment),
    };

    public bool ListsTests(ParseResult parsed) => parsed.GetValue(_list);

    /// <summary>False if the command lists tests, or repeats one run. It works on a command line with errors.</summary>
    public bool Searches(ParseResult parsed) =>
        parsed.GetResult(_seed) is null && (parsed.GetResult(_list) is not { Implicit: false } || !ListsTests(parsed));

    /// <summary>Returns null unless a single run is requested.</summary>
    /// <exception cref="UsageException">The options contradict each other.</exception>
    public TestReplayOptions? ReplayOf(ParseResult parsed)
    {
        string[] filters = parsed.GetValue(_filters) ?? [];
        (bool isParallel, bool breaks) = (parsed.GetValue(_parallel), parsed.GetValue(_break));
        if (parsed.GetValue(_seed) is not { } seed)
        {
            return isParallel || breaks || (parsed.GetValue(_picture) ?? parsed.GetValue(_trace)) is not null
                ? throw new UsageException("--parallel, --trace, --picture and --break need --seed SEED") : null;
        }

        Parsing.RequireWritable((_picture.Name, parsed.GetValue(_picture)), (_trace.Name, parsed.GetValue(_trace)));
        RunExports.RemoveEarlier(parsed.GetValue(_picture), parsed.GetValue(_trace));
        Option[] allowed = [_filters, _compose, _seed, _parallel, _break, _picture, _trace, .. SetupOptions];
        IEnumerable<Option> others = parsed.CommandResult.Command.Options.Except(allowed);
        return others.FirstOrDefault(one => parsed.GetResult(one) is { Implicit: false }) switch
        {
            { } other => throw new UsageException($"--seed repeats one run, and cannot be combined with {other.Name}"),
            _ when filters.Length == 0 => throw new UsageException("--seed needs --filter with the name of a test"),
            _ when isParallel && filters.Length < 2 => throw new UsageException("--parallel needs a --filter for each of several tests"),
            _ => new TestReplayOptions(filters, seed, isParallel, breaks)
            {
                Picture = parsed.GetValue(_picture),
                Trace = parsed.GetValue(_trace),
            },
        };
    }

    /// <exception cref="UsageException">The options contradict each other.</exception>
    public SuiteOptions OptionsOf(ParseResult parsed, TimeSpan defaultTime)
    {
        string[] routes = parsed.GetValue(_routes) ?? [];
        if ((routes is not [] || parsed.GetValue(_generate)) && !parsed.GetValue(_faults))
        {
            throw new UsageException($"{(routes is [] ? _generate.Name : _routes.Name)} needs --faults");
        }

        if (parsed.GetValue(_preemptions) is not null && parsed.GetValue(_faults))
        {
            throw new UsageException("--preemptions searches schedules without faults, and cannot be combined with --faults");
        }

        bool hasLimit = parsed.GetValue(_seeds) is not null || (parsed.GetValue(_time) ?? parsed.GetValue(_cpuTime)) is not null;
        return new SuiteOptions
        {
            Seeds = parsed.GetValue(_seeds),
            Time = hasLimit ? parsed.GetValue(_time) : defaultTime,
            IsTimeChosen = hasLimit,
            CpuTime = parsed.GetValue(_cpuTime),
            InjectsFaults = parsed.GetValue(_faults),
            OnlyTrials = parsed.GetValue(_faults) && !hasLimit,
            Routes = routes,
            Shortcuts = ShortcutsOf(Environment.GetEnvironmentVariable(ShortcutsVariable)),
            Preemptions = parsed.GetValue(_preemptions),
            RunTwicePercent = RunTwicePercent,
            FromSeed = parsed.GetValue(_from),
            Jobs = parsed.GetValue(_jobs) ?? Environment.ProcessorCount,
            Comparisons = ReportPage.ComparisonsMax,
            Descriptions = ReportPage.ThreadsMax,
        };
    }

    public string DescribeNoTests(ParseResult parsed) => parsed.GetValue(_filters) is [_, ..] filters
        ? $"--filter: {TestFilter.DescribeNoMatch(filters)}"
        : $"there are no tests in {string.Join(", ", PathsOf(parsed).Select(Path.GetFullPath))}";

    private static Shortcuts ShortcutsOf(string? value) => value switch
    {
        null or "" => Shortcuts.All,
        _ when Enum.TryParse(value, ignoreCase: true, out Shortcuts listed) => listed,
        _ => throw new UsageException(
            $"{ShortcutsVariable} must list some of {string.Join(", ", Enum.GetNames<Shortcuts>())}, not '{value}'"),
    };

    private static string[] SettingsIn(ParseResult parsed) =>
    [
        .. parsed.Tokens.SkipWhile(static token => token.Type != TokenType.DoubleDash).Select(static token => token.Value)
            .Where(static word => word.Contains('=', StringComparison.Ordinal) && !Path.Exists(word)),
    ];
}
