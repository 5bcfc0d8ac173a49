namespace SimGraph.Cluster.Discovery;

/// <summary>Failure detection timeouts and size limits of a member table.</summary>
public sealed record MemberTableOptions
{
    /// <summary>Upper bound for <see cref="MembersMax"/>.</summary>
    public const int MembersLimit = 256;

    /// <summary>Time between two heartbeats. Default 1 s.</summary>
    public TimeSpan HeartbeatInterval { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>Heartbeat intervals without direct evidence that make a member suspect. Default 2.</summary>
    public int SuspectAfterMissed { get; init; } = 2;

    /// <summary>Heartbeat intervals without direct evidence that make a member dead. Default 3.</summary>
    public int DeadAfterMissed { get; init; } = 3;

    /// <summary>
    /// Time since the last direct evidence, or since the member became known, after which it is removed. Default 10 minutes.
    /// </summary>
    public TimeSpan ExpireAfter { get; init; } = TimeSpan.FromMinutes(10);

    /// <summary>Maximum number of members, including this node. Default 64.</summary>
    public int MembersMax { get; init; } = 64;

    /// <summary>
    /// Maximum number of removed members whose epochs are remembered, so that their older boots stay refused. Beyond it, the oldest entry
    /// is dropped. Default 1,024.
    /// </summary>
    public int FencesMax { get; init; } = 1024;

    /// <summary>The silence after which a member counts as dead.</summary>
    public TimeSpan FailureAfter => HeartbeatInterval * DeadAfterMissed;

    /// <summary>Throws if the options are invalid.</summary>
    /// <exception cref="ArgumentException">The message names the invalid option.</exception>
    public void Validate()
    {
        Require(HeartbeatInterval > TimeSpan.Zero, "HeartbeatInterval is not positive");
        Require(SuspectAfterMissed >= 1, "SuspectAfterMissed is below 1");
        Require(DeadAfterMissed >= SuspectAfterMissed, "DeadAfterMissed is below SuspectAfterMissed");
        Require(ExpireAfter > FailureAfter, "ExpireAfter is not above FailureAfter: live members would be removed");
        Require(FencesMax >= 1, "FencesMax is below 1");
        Require(MembersMax is >= 1 and <= MembersLimit, $"MembersMax is not between 1 and {MembersLimit}");
    }

    private static void Require(bool condition, string message)
    {
        if (!condition)
        {
            throw new ArgumentException($"member table options: {message}");
        }
    }
}
