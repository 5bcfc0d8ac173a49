using SimGraph.Hosting.Suites.Driver.Campaigns.Series;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Trials;

namespace SimGraph.Hosting.Suites.Driver.Campaigns;

/// <summary>What a <see cref="SuiteCampaign"/> explores, and for how long.</summary>
internal sealed record SuiteOptions
{
    /// <summary>Selects the tests that run.</summary>
    public Func<TestMethod, bool> Selects { get; init; } = static _ => true;

    /// <summary>The most seeds for each test, and the most combined runs for each class or static field.</summary>
    public long? Seeds { get; init; }

    /// <summary>For how long runs are started. Without a <see cref="Deadline"/>, all quiet runs complete, and others get half.</summary>
    public TimeSpan? Time { get; init; }

    /// <summary>Like <see cref="Time"/>, for the CPU time of all processes.</summary>
    public TimeSpan? CpuTime { get; init; }

    /// <summary>About how long runs are started; null if only the seeds limit that.</summary>
    public TimeSpan? Limit => Time ?? CpuTime / Jobs;

    /// <summary>Ends every stage on time, even if tests have not run by then.</summary>
    public SuiteDeadline? Deadline { get; init; }

    /// <summary>Whether the limit may end before all tests have run. The trials of their requests then begin at once.</summary>
    public bool LimitsFirstRuns => Deadline is not null || (InjectsFaults && CpuTime is not null);

    /// <summary>Whether a run is stopped if it is slow, or outlasts its stage. This needs a <see cref="Limit"/>.</summary>
    public bool StopsSlowRuns { get; init; }

    /// <summary>Whether the user has chosen <see cref="Time"/>, which then includes the preparation of this machine.</summary>
    public bool IsTimeChosen { get; init; }

    /// <summary>Null if the campaign must not depend on earlier ones.</summary>
    public SuiteMemory? Memory { get; init; }

    public FailPolicy FailOn { get; init; } = new();

    /// <summary>Whether the requests of the tests meet faults. That search comes before the seeds.</summary>
    public bool InjectsFaults { get; init; }

    /// <summary>Whether the first runs and the search ignore time limits, and the search replaces the seeds of passing tests.</summary>
    public bool OnlyTrials { get; init; }

    /// <summary>Each test runs in every schedule with at most this many preemptions; null for no such search.</summary>
    public int? Preemptions { get; init; }

    /// <summary>Whether that search replaces the seeds of passing tests.</summary>
    public bool OnlyPreemptions => Preemptions is not null && Seeds is null;

    /// <summary>Each is a <see cref="RoutePattern"/>. If there are any, the campaign only searches the routes that match.</summary>
    public IReadOnlyList<string> Routes { get; init; } = [];

    /// <summary>
    /// Selects the routes of one shard. Every test then has its first run, whatever <see cref="Selects"/> says, because all shards must
    /// know the same requests.
    /// </summary>
    public Func<string, bool>? RouteShard { get; init; }

    /// <summary>The routes that other tests have searched already. Generated files may use them, but they get no trials.</summary>
    public IReadOnlyList<Route> Covered { get; init; } = [];

    /// <summary>The search for requests, which the campaign continues; null if none are generated.</summary>
    public GenerationProgress? Generation { get; init; }

    /// <summary>Whether a listing would have a generated test.</summary>
    public Func<TestMethod, bool> MatchesFilters { get; init; } = static _ => true;

    /// <summary>Whether the baseline lists a finding, which is then neither announced nor remembered.</summary>
    public Func<TestFinding, bool> Accepts { get; init; } = static _ => false;

    /// <summary>The tables that the search does not compare.</summary>
    public IReadOnlyList<string> AcceptedTables { get; init; } = [];

    public Shortcuts Shortcuts { get; init; } = Shortcuts.All;

    /// <summary>The share of the passing runs that are repeated to check determinism.</summary>
    public int RunTwicePercent { get; init; }

    /// <summary>Limits the shrinking of a finding whose runs are slow.</summary>
    public TimeSpan ShrinkTime { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>The most runs that shrink one finding.</summary>
    public int ShrinkRuns { get; init; } = 60;

    public ulong FromSeed { get; init; } = 1;

    public int Jobs { get; init; } = 1;

    /// <summary>How many of the first findings are repeated in a new process.</summary>
    public int Confirmations { get; init; } = 3;

    /// <summary>For how many of the first errors a similar passing run is searched, which their pages show.</summary>
    public int Comparisons { get; init; }

    /// <summary>How many races between requests run again, to collect the events of their threads.</summary>
    public int Descriptions { get; init; }

    /// <summary>Receives each failure of a test with its recording as soon as it is found, before its rank is known.</summary>
    public Action<TestFinding>? Found { get; init; }

    /// <summary>Receives each finding of the search with its recording when it is confirmed. A later one may still explain it.</summary>
    public Action<TestFinding>? Confirmed { get; init; }

    public bool Owns(Route route) => RouteShard?.Invoke(route.ToString()) ?? true;

    public bool IsSelected(Route route) => Routes is [] || Routes.Any(pattern => RoutePattern.Matches(pattern, route));

    /// <exception cref="ArgumentException">The campaign would never end, or never begin.</exception>
    public SuiteOptions Validated() => Jobs < 1 || (Seeds is null && Limit is null) || Seeds < 0 || Limit < TimeSpan.Zero
        ? throw new ArgumentException("A campaign needs a number of seeds or a time, and at least one job.") : this;
}
