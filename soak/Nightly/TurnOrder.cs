using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Nightly.Workers;

namespace SimGraph.Soak.Nightly;

/// <summary>
/// Shares the time among scenarios and profiles by stride scheduling. <see cref="Profiles.Swarm"/> has a double share. A share shrinks with
/// the runs since the last new failure or probe, so small scenarios, which are soon exhausted, leave their time to large ones.
/// </summary>
internal sealed class TurnOrder(IEnumerable<(string Scenario, string Profile)> subjects)
{
    private const double RunsForHalfShare = 5_000;
    private const double StrideMax = 16;

    private readonly List<Share> _shares = [.. subjects.Select(static subject => new Share(subject))];
    private readonly HashSet<(string Scenario, string Probe)> _probes = [];

    /// <summary>The one that has had the least of its share.</summary>
    public (string Scenario, string Profile) Next() => _shares.MinBy(static share => share.Used)!.Subject;

    /// <summary>A turn is over.</summary>
    public void Add(Turn turn, TurnResult result, TimeSpan time, bool hasNewFailure)
    {
        Share share = _shares.Single(one => one.Subject == (turn.Scenario, turn.Profile));
        int before = _probes.Count;
        _probes.UnionWith(result.ProbesHit.Select(probe => (turn.Scenario, probe)));
        share.RunsWithoutNews = hasNewFailure || _probes.Count > before ? 0 : share.RunsWithoutNews + result.Runs;
        share.Used += time * Math.Min(1 + (share.RunsWithoutNews / RunsForHalfShare), StrideMax) / (turn.Profile == Profiles.Swarm ? 2 : 1);
    }

    private sealed class Share((string Scenario, string Profile) subject)
    {
        public (string Scenario, string Profile) Subject => subject;

        public TimeSpan Used { get; set; }

        public long RunsWithoutNews { get; set; }
    }
}
