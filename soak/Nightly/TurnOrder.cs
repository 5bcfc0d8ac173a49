using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Nightly;

/// <summary>
/// Shares the CPU time by stride scheduling. Plain runs of <see cref="Profiles.Swarm"/> have a double share. Without weights, nothing is
/// known about the scenarios. Then a share shrinks with the runs since the last new failure or probe, so small scenarios, which are soon
/// exhausted, leave their time to large ones.
/// </summary>
internal sealed class TurnOrder(IEnumerable<Subject> subjects, IReadOnlyDictionary<string, int> weights)
{
    private const double RunsForHalfShare = 5_000;
    private const double StrideMax = 16;

    private readonly List<Share> _shares = [.. subjects.Select(static subject => new Share(subject))];
    private readonly HashSet<(string Scenario, string Probe)> _probes = [];
    private readonly HashSet<string> _started = new(StringComparer.Ordinal);

    /// <summary>The one that has had the least of its share.</summary>
    public Subject Next() => _shares.MinBy(static share => share.Used)!.Subject;

    /// <summary>The part of one round of turns that belongs to a subject.</summary>
    public double PartOf(Subject subject) => (double)WeightOf(subject) / _shares.Sum(share => WeightOf(share.Subject));

    /// <summary>A turn is over.</summary>
    public void Add(Subject subject, TurnResult result, TimeSpan time, bool hasNewFailure)
    {
        Share share = _shares.Single(one => one.Subject == subject);
        int before = _probes.Count;
        _probes.UnionWith(result.ProbesHit.Select(probe => (subject.Scenario, probe)));
        bool hasNews = hasNewFailure || _probes.Count > before;
        int weight = WeightOf(subject) * (subject is { Profile: Profiles.Swarm, Method: Variant.Run } ? 2 : 1);
        share.RunsWithoutNews = hasNews ? 0 : share.RunsWithoutNews + result.Runs;
        double stride = weights.Count > 0 ? 1 : Math.Min(1 + (share.RunsWithoutNews / RunsForHalfShare), StrideMax);

        // The CPU time of a scenario's first turn is mostly that of the compiler. A turn that hangs or crashes reports too little of it.
        bool isFirst = _started.Add(subject.Scenario);
        share.Used += (isFirst || result.CpuTime < time ? time : result.CpuTime) * stride / weight;
    }

    private int WeightOf(Subject subject) => weights.GetValueOrDefault(subject.Scenario, 1);

    private sealed class Share(Subject subject)
    {
        public Subject Subject => subject;

        public TimeSpan Used { get; set; }

        public long RunsWithoutNews { get; set; }
    }
}
