using System.CommandLine;
using SimGraph.Soak.Commands;
using SimGraph.Soak.Tools.Mutants;

namespace SimGraph.Soak.Tools.Commands;

internal sealed class MutantsArguments
{
    private readonly Option<string[]> _only = new("--only")
    {
        Description =
            "Only these: ids such as C10 (all its patches) or names of patches, with commas between. May be given more than once.",
        HelpName = "ID[,ID]",
    };

    private readonly Option<TimeSpan> _time = Parsing.TimeOption(
        TimeSpan.FromSeconds(60), "Processor time for the exploration of each, such as 30s or 5m; its scenarios share the time.");

    private readonly Option<int?> _jobs = new("--jobs")
    {
        Description = "How many defects are tried at a time. Default: one for each core.",
        HelpName = "N",
        CustomParser = static result => Parsing.Number<int>(result, "--jobs", 1, 1024),
    };

    private readonly Option<string?> _keep = new("--keep")
    {
        Description = "Make the copy here, in a new folder, and leave it, with summaries and artifacts of the runs.",
        HelpName = "DIR",
    };

    private readonly Option<int?> _generic = new("--generic")
    {
        Description = "Instead of the patches, make this many small mutations in the compiled system, such as negated conditions, "
            + "missing awaits and skipped flushes. Needs no checkout.",
        HelpName = "N",
        CustomParser = static result => Parsing.Number<int>(result, "--generic", 1, 100_000),
    };

    private readonly Option<int> _sample =
        Parsing.Bound("--sample", "With --generic: a different number selects different mutations.", 0, 0, int.MaxValue);

    private readonly Option<bool> _tests = new("--tests")
    {
        Description = "With --generic: let unit tests try what no run finds, and include the code that only real processes run. "
            + "Needs a checkout and the .NET SDK.",
    };

    private readonly Option<bool> _locks = new("--locks")
    {
        Description = "With --generic: remove locks and split them in two, and let the Coyote tests and the race detector try each. "
            + "Needs a checkout and the .NET SDK.",
    };

    private readonly Option<bool> _stops = new("--stops")
    {
        Description = "With --generic: make mistakes in stop paths, such as a lost token, a skipped release or a missing await, and let "
            + "the FsCheck properties try them. Needs a checkout and the .NET SDK.",
    };

    private readonly Option<bool> _noBuild = new("--no-build")
    {
        Description = "Use the checkout's Release build, which must be up to date, as the unchanged system.",
    };

    private readonly Option<bool> _compileOnly = new("--compile-only") { Description = "Only check that the patches compile." };

    private readonly Option<bool> _states = new("--states")
    {
        Description = "Try the patches that `simgraph states` should find, with the bounds that their index names.",
    };

    private readonly Option<string?> _edit = new("--edit")
    {
        Description = "Also report whether the seed that shows a defect still does when this unrelated patch is applied too. "
            + "With --campaigns: repeat the campaigns with this patch.",
        HelpName = "PATCH",
    };

    private readonly Option<TimeSpan?> _shrink = new("--shrink")
    {
        Description = "Also shrink each failure for at most this long, and report its size.",
        HelpName = "TIME",
        CustomParser = static result => Parsing.Duration(result, "--shrink"),
    };

    private readonly Option<int> _campaigns =
        Parsing.Bound("--campaigns", "Explore each patch this often, from other seeds, and report how often it is found.", 1, 1, 1000);

    public Option<string?> Markdown { get; } = new("--markdown") { Description = "Write the table to this file too.", HelpName = "FILE" };

    public Option<bool> List { get; } = new("--list") { Description = "List the defects and the scenarios that explore them, and end." };

    public void AddTo(Command command)
    {
        Option[] options =
        [
            _only, _time, _jobs, _keep, Markdown, List, _generic, _sample, _tests, _locks, _edit, _shrink, _campaigns, _noBuild,
            _compileOnly, _states, _stops,
        ];
        Array.ForEach(options, command.Add);
    }

    public DefectChoice ChoiceOf(ParseResult parsed)
    {
        if (parsed.GetValue(_tests) && parsed.GetValue(_generic) is null)
        {
            throw new UsageException("--tests: requires --generic; a planted defect names its test");
        }

        if (parsed.GetValue(_locks) && (parsed.GetValue(_generic) is null || parsed.GetValue(_tests)))
        {
            throw new UsageException("--locks: requires --generic, and cannot be combined with --tests");
        }

        if (parsed.GetValue(_compileOnly) && (parsed.GetValue(_generic) is not null || parsed.GetValue(List)))
        {
            throw new UsageException("--compile-only: cannot be combined with --generic or --list");
        }

        Option[] ofRuns = [_generic, _compileOnly, _edit, _shrink, _campaigns, _time];
        if (parsed.GetValue(_states) && Array.Find(ofRuns, option => parsed.GetResult(option) is { Implicit: false }) is { } other)
        {
            throw new UsageException($"--states: cannot be combined with {other.Name}");
        }

        if (parsed.GetValue(_stops) && parsed.GetValue(_generic) is null)
        {
            throw new UsageException("--stops: requires --generic");
        }

        Option[] ofOthers = [_tests, _locks, _edit, _shrink, _time];
        if (parsed.GetValue(_stops) && Array.Find(ofOthers, option => parsed.GetResult(option) is { Implicit: false }) is { } unused)
        {
            throw new UsageException($"--stops: cannot be combined with {unused.Name}");
        }

        IEnumerable<string> names = (parsed.GetValue(_only) ?? [])
            .SelectMany(static text => text.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries));
        return new DefectChoice(
            [.. names], parsed.GetValue(_generic), parsed.GetValue(_sample), parsed.GetValue(_tests), parsed.GetValue(_locks))
        {
            OfStops = parsed.GetValue(_stops),
        };
    }

    public MutantsOptions OptionsOf(ParseResult parsed)
    {
        if (parsed.GetValue(_campaigns) > 1 && (parsed.GetValue(_generic) is not null || parsed.GetValue(_shrink) is not null))
        {
            throw new UsageException("--campaigns: cannot be combined with --generic or --shrink");
        }

        return new MutantsOptions(
            parsed.GetValue(_time), parsed.GetValue(_jobs) ?? Environment.ProcessorCount, parsed.GetValue(_keep),
            FullPath(parsed.GetValue(_edit)), parsed.GetValue(_shrink))
        {
            Campaigns = parsed.GetValue(_campaigns),
            UsesExistingBuild = parsed.GetValue(_noBuild),
            OnlyCompiles = parsed.GetValue(_compileOnly),
            SearchesStates = parsed.GetValue(_states),
        };
    }

    private static string? FullPath(string? patch) => patch is null ? null
        : File.Exists(patch) ? Path.GetFullPath(patch)
        : throw new UsageException($"--edit: there is no file {patch}");
}
