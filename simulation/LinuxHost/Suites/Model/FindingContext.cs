using System.Text.Json.Serialization;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Trials;

namespace SimGraph.Hosting.Suites.Model;

/// <summary>What the search that made a finding has seen around it. A later check needs this to decide whether it is fixed.</summary>
internal sealed record FindingContext
{
    /// <summary>In how many of its <see cref="Runs"/> it has occurred; 0 if that is unknown.</summary>
    public int Failures { get; init; }

    public int Runs { get; init; }

    /// <summary>For a request: its route, that of its partner, and the others that have shown it.</summary>
    public IReadOnlyList<Route> Routes { get; init; } = [];

    /// <summary>The tests that send the distinct requests of these routes, and the requests that overlap them.</summary>
    public IReadOnlyList<string> Senders { get; init; } = [];

    /// <summary>Whether it needs two requests at once; null if that is unknown.</summary>
    public bool? IsOverlap { get; init; }

    /// <summary>Whether simultaneous copies have shown it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsSimultaneous { get; init; }

    /// <summary>Whether its request may need tests that the finding does not name.</summary>
    public bool NeedsOtherTests { get; init; }

    /// <summary>The other findings of its test or routes, by rank and signature, with their failures; null if they are unknown.</summary>
    public IReadOnlyDictionary<string, int>? Others { get; init; }

    /// <summary>The signatures of the errors that its report has joined with it; null for none. It is fixed only if they are too.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? SameColumn { get; init; }

    /// <summary>The reasons of the gaps of its routes. It was found in spite of them, so they cannot hide it.</summary>
    public IReadOnlyList<string> Gaps { get; init; } = [];

    /// <summary>Returns the part that the run alone shows.</summary>
    public static FindingContext Of(TestRun run)
    {
        if (run.Job is not ConfirmJob(var plan, var trial) { Partner: var partner })
        {
            return new FindingContext();
        }

        return new FindingContext
        {
            Routes = partner is null || partner.Route == plan.Route ? [plan.Route] : [plan.Route, partner.Route],
            IsOverlap = trial is { Kind: OverlapTrial, EndsWithRead: false },
            IsSimultaneous = run.IsSimultaneous,
            NeedsOtherTests =
                run.Tests.Count > 1 || partner is { Origin.Tests: not [_] } or { Origin: null, Role: not PartnerRole.FreshCopy },
        };
    }
}
