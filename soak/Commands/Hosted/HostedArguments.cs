using System.CommandLine;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Violations;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Threads;
using SimGraph.Rules.Exceptions;
using SimGraph.Simulation.Strategies;
using SimGraph.Soak.Commands.Arguments;
using SimGraph.Soak.Database;
using SimGraph.Soak.Scenarios;

namespace SimGraph.Soak.Commands.Hosted;

/// <summary>The options that select the hosted programs and how they run.</summary>
/// <param name="notes">Receives what the simulator does differently than a Compose file says.</param>
/// <param name="cancellation">Interrupts the reading of an AppHost.</param>
internal sealed class HostedArguments(TextWriter notes, CancellationToken cancellation)
{
    private readonly Argument<string[]> _files = new("COMPOSE")
    {
        Description = "A Compose file, an Aspire AppHost, or a folder with one; by default the current folder. "
            + "Later files override earlier ones.",
        Arity = ArgumentArity.ZeroOrMore,
    };

    private readonly Option<string[]> _machines = new("--machine")
    {
        Description = "Instead of a Compose file: a machine, its program and arguments. The name is also its host name. The program is a "
            + ".dll, a project, a .cs file, an apphost or a folder. Repeat it for each machine. "
            + "VARIABLE=VALUE before the program sets an environment variable, and PWD=FOLDER the working folder.",
        HelpName = "NAME=PROGRAM ARGUMENT...",
        DefaultValueFactory = static _ => [],
    };

    private readonly Option<bool> _shipped = new("--shipped")
    {
        Description = "Instead of --machine: a cluster of this checkout's simgraph-server with TLS, a read replica, backups and "
            + "membership changes, under faults.",
    };

    private readonly Option<string[]> _unreliable = new("--unreliable")
    {
        Description = "A machine or service that crashes, loses its power, is stopped, hangs or is cut off at any moment, and comes "
            + "back. Repeat it for each.",
        HelpName = "NAME",
        DefaultValueFactory = static _ => [],
    };

    private readonly Option<bool> _leaks = new("--leaks")
    {
        Description = "At the end, tell all programs to stop. It is a violation if one takes more than 30 s, or returns from Main and "
            + "leaves a thread, timer, socket or file, or a task that waits for time. Without it, a Compose file is checked only "
            + "for your own work that still runs.",
    };

    private readonly Option<string[]> _allowedLeaks = new("--allow-leak")
    {
        Description = $"A leak to accept: its type ({string.Join(", ", LeakedResource.Types)}), or the class, method or source file "
            + "that created it. Repeat it for each.",
        HelpName = "NAME",
        DefaultValueFactory = static _ => [],
    };

    private readonly Option<string[]> _ignored = new("--ignore")
    {
        Description = $"A check to switch off: {string.Join(", ", HostedChecks.All)}. Repeat it for each.",
        HelpName = "CHECK",
        DefaultValueFactory = static _ => [],
    };

    private readonly Option<string[]> _failOn = new Option<string[]>("--fail-on")
    {
        Description = "race: like --races, and every data race is a violation. incomplete: exit with 7 if something is \"Not checked\".",
        HelpName = "KIND",
    }.AcceptOnlyFromAmong("race", "incomplete", "race,incomplete", "incomplete,race");

    private readonly Option<bool> _races = new("--races")
    {
        Description = "Switch threads also at locks, interlocked operations, fields, array elements and calls on collections, in the "
            + "programs and their packages. In your own projects, also report data races and unsynchronized use of a collection.",
    };

    private readonly StrategyArguments _strategy = new(Scheduling.Strategies);

    private readonly Option<string?> _history = new("--history")
    {
        Description =
            "Judge the operations that the programs print as JSON lines (docs/reference/histories.md) as register, kv, set or queue.",
        HelpName = "MODEL",
    };

    private readonly Option<string[]> _allowed = new("--allow")
    {
        Description = "A native library or an unsupported call that may reach the real system. Its effects are real, and a seed may no "
            + "longer repeat. Repeat it for each.",
        HelpName = "NAME",
        DefaultValueFactory = static _ => [],
    };

    private readonly Option<TimeSpan?> _limit = new("--run-limit")
    {
        Description = "CPU time that a run may use without completing a step: 1m, or 10m with --shipped.",
        HelpName = "TIME",
        CustomParser = static result => Parsing.Duration(result, "--run-limit"),
    };

    private readonly Option<DateTimeOffset?> _start = new("--start")
    {
        Description = "The date and time at which each run starts, such as 2028-02-28T23:59, in UTC unless it has an offset; or 'now'.",
        HelpName = "DATE",
        CustomParser = static result => Parsing.Date(result, "--start"),
    };

    private readonly RegionArguments _region = new();
    private readonly EnvFileArgument _envFile = new();

    private readonly Option<TimeSpan?> _duration =
        Parsing.DurationOption("--duration", "Virtual time after which a run that has not ended is a violation.");

    /// <summary>The options that describe a system and its checks, which <c>soak</c> also has.</summary>
    public IEnumerable<Option> SystemOptions =>
    [
        _machines, _unreliable, _leaks, _allowedLeaks, _ignored, _races, _failOn, _allowed, _start, _duration, _history,
        _region.TimeZone, _region.Culture, _strategy.Strategy, _strategy.Depth, _strategy.Delays, _envFile.Option,
    ];

    public string[] MachinesOf(ParseResult parsed) => parsed.GetRequiredValue(_machines);

    /// <summary>Returns the <see cref="SystemOptions"/> as they were typed, so that relative paths also work in a clone.</summary>
    public string[] WordsOf(ParseResult parsed) =>
    [
        .. from option in SystemOptions
           let given = parsed.GetResult(option)
           where given is { Implicit: false }
           from value in given.Tokens.Select(static token => token.Value).DefaultIfEmpty(bool.TrueString)
           from word in new[] { option.Name, value }
           select word,
    ];

    public void AddTo(Command command)
    {
        command.Arguments.Add(_files);
        foreach (Option option in SystemOptions.Append(_shipped).Append(_limit))
        {
            command.Options.Add(option);
        }
    }

    public FailPolicy PolicyOf(ParseResult parsed) => FailOnArgument.Parse(parsed.GetValue(_failOn) ?? []);

    public HostedScenario Of(ParseResult parsed, Action<string>? print, WarmPool? warm, bool listsAllNotes, string[]? files = null)
    {
        HostedScenario scenario = Create(parsed, print, warm, listsAllNotes, files);
        scenario.MustBeComplete = PolicyOf(parsed).Incomplete;
        return scenario;
    }

    private HostedScenario Create(ParseResult parsed, Action<string>? print, WarmPool? warm, bool listsAllNotes, string[]? files)
    {
        files ??= parsed.GetValue(_files) ?? [];

        // The parser takes an unknown option for a file.
        if (Array.Find(files, static file => file.StartsWith('-')) is { } unknown)
        {
            throw new UsageException($"unrecognized command or argument '{unknown}' (see simgraph {HostCommand.Name} --help)");
        }

        string[] machines = parsed.GetRequiredValue(_machines);
        files = files is [] && machines is [] && !parsed.GetValue(_shipped) ? ["."] : files;
        bool forbidsRaces = PolicyOf(parsed).Races;
        HostedScenario ScenarioOf(HostedPlan complete) =>
            new(complete with { System = complete.System with { ForbidsRaces = forbidsRaces } }) { Print = print, Warm = warm };
        var plan = new HostedPlan
        {
            Calendar = _region.ApplyTo(RunCalendar.Of(parsed.GetValue(_start), parsed.GetValue(_duration)), parsed),
            Unreliable = parsed.GetRequiredValue(_unreliable),
            ChecksLeaks = parsed.GetValue(_leaks),
            AllowedLeaks = parsed.GetRequiredValue(_allowedLeaks),
            ChecksServices = true,
            IgnoredChecks = parsed.GetRequiredValue(_ignored),
            FindsRaces = parsed.GetValue(_races) || forbidsRaces,
            Scheduling = SchedulingOf(parsed),
            AllowedCalls = parsed.GetRequiredValue(_allowed),
            HistoryModel = parsed.GetValue(_history),
            RunTimeout = parsed.GetValue(_limit) ?? new HostedPlan().RunTimeout,
        };
        CheckExemptions(plan, parsed.GetValue(_shipped), hasFiles: files.Length > 0);
        if (files.Length > 0)
        {
            return machines.Length > 0 || parsed.GetValue(_shipped)
                ? throw new UsageException($"the Compose file '{files[0]}' cannot be combined with --machine or --shipped")
                : ScenarioOf(HostedScenarios.Load(files, plan, notes, listsAllNotes, cancellation, _envFile.FilesOf(parsed)));
        }

        if (_envFile.FilesOf(parsed) is not [])
        {
            throw new UsageException("--env-file needs a Compose file");
        }

        if (parsed.GetValue(_shipped))
        {
            bool isAlone = plan is { Unreliable: [], AllowedCalls: [], ChecksLeaks: false, HistoryModel: null }
                && machines is [] && plan.Calendar == new RunCalendar() && plan.Scheduling.Strategy is null;
            if (!isAlone)
            {
                throw new UsageException("--shipped cannot be combined with options that describe machines or their runs");
            }

            ShippedScenario.Update(notes, cancellation);
            return ShippedSystems.Create(print, warm, parsed.GetValue(_limit), plan.FindsRaces);
        }

        Check(plan, machines);
        return ScenarioOf(plan with { Machines = machines });
    }

    private Scheduling SchedulingOf(ParseResult parsed)
    {
        StrategyOptions bounds = _strategy.BoundsOf(parsed);
        var chosen = new Scheduling { Strategy = _strategy.NameOf(parsed), Bounds = bounds == new StrategyOptions() ? null : bounds };
        return chosen is { Strategy: null, Bounds: not null } ? throw new UsageException("--depth and --delays need --strategy") : chosen;
    }

    private static void CheckExemptions(HostedPlan plan, bool isShipped, bool hasFiles)
    {
        string? error = plan switch
        {
            not { IgnoredChecks: [], AllowedLeaks: [] } when isShipped => "--shipped cannot be combined with --ignore or --allow-leak",
            { AllowedLeaks: not [], ChecksLeaks: false } when !hasFiles => "--allow-leak needs --leaks",
            _ when plan.AllowedLeaks.Any(string.IsNullOrWhiteSpace) => "--allow-leak: the name is empty",
            _ => HostedChecks.FindUnknown(plan.IgnoredChecks) is { } unknown ? $"--ignore: {unknown}" : null,
        };
        if (error is not null)
        {
            throw new UsageException(error);
        }
    }

    private static void Check(HostedPlan plan, string[] machines)
    {
        string[] names = [.. machines.Select(NameOfMachine)];
        if (names.GroupBy(static name => name).FirstOrDefault(static group => group.Count() > 1) is { } twice)
        {
            throw new UsageException($"--machine: there are two machines '{twice.Key}'");
        }

        if (plan.Unreliable.Except(names).FirstOrDefault() is { } unknown)
        {
            throw new UsageException($"--unreliable: there is no machine '{unknown}'; there are: {string.Join(", ", names)}");
        }
    }

    private static string NameOfMachine(string machine)
    {
        try
        {
            return HostedCommandText.Parse(machine).Machine;
        }
        catch (UsageException exception)
        {
            throw new UsageException($"--machine: {exception.Message}");
        }
    }
}
