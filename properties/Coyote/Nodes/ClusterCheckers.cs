using Microsoft.Coyote.Specifications;
using SimGraph.Properties.Cluster.Checkers;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Coyote.Tests.Nodes;

/// <summary>The checkers of the simulated cluster, for one schedule. A violation ends it at once.</summary>
internal sealed class ClusterCheckers : ICheckedWorld
{
    internal ClusterCheckers()
    {
        Elections = new ElectionChecker(this, Memberships);
        Commits = new CommitChecker(this, Logs, Memberships);
        Acknowledgements = new AcknowledgementChecker(this, Commits, Logs, Memberships);
    }

    /// <summary>No check here asks for the time of an election, and reading the clock would be a step.</summary>
    public TimeSpan Now => TimeSpan.Zero;

    internal DurableLogs Logs { get; } = new();

    internal FollowedMemberships Memberships { get; } = new();

    internal ElectionChecker Elections { get; }

    internal CommitChecker Commits { get; }

    internal AcknowledgementChecker Acknowledgements { get; }

    public void Fail(ViolationClass violationClass, string name, string message, string? rule = null) =>
        Specification.Assert(false, "{0}: {1}{2}", name, message, rule is null ? string.Empty : $"\nRule: {rule}");

    public void Count(string counter)
    {
    }
}
