using System.Collections.Immutable;
using System.Text;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Fanout.Following;

/// <summary>Options for a read replica, checked by <see cref="Validate"/>.</summary>
public sealed record ReadReplicaOptions
{
    /// <summary>The replica's name, unique among the replicas of the cluster.</summary>
    public required string Name { get; init; }

    /// <summary>The members that publish. The replica follows one at a time, and switches when that one goes silent.</summary>
    public required ImmutableArray<FanoutSource> Sources { get; init; }

    /// <summary>Name of the cluster; messages of other clusters are dropped.</summary>
    public string ClusterId { get; init; } = "simgraph";

    /// <summary>
    /// The address that publishers in another data centre connect to; null to connect to the sources instead. Reports and catch-up requests
    /// go to the sources in either case.
    /// </summary>
    public NetworkAddress? BindAddress { get; init; }

    /// <summary>Time between two progress reports. Default 1 s.</summary>
    public TimeSpan ReportInterval { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>Timeout after which a request is retried. Default 2 s.</summary>
    public TimeSpan RequestLimit { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>
    /// Maximum size requested for one response, with entries or a state chunk. The replica requests less over a link that needs longer than
    /// <see cref="RequestLimit"/> for it. Default 512 KiB.
    /// </summary>
    public int CatchUpBytes { get; init; } = 512 * 1024;

    /// <summary>Silence after which the replica switches to the next source. Default 5 s.</summary>
    public TimeSpan SilenceLimit { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Consecutive failed requests after which the replica switches to the next source. Default 5.</summary>
    public int FailuresMax { get; init; } = 5;

    /// <summary>The state is made durable after this many applied entries, every ten seconds, and at a stop. Default 10,000.</summary>
    public int FlushEntries { get; init; } = 10_000;

    /// <summary>High-water mark of each socket. Default 1,000.</summary>
    public int HighWaterMark { get; init; } = 1000;

    /// <summary>Maximum number of messages and queries queued for the replica's loop. Default 256.</summary>
    public int InboxMax { get; init; } = 256;

    /// <summary>Maximum number of entries buffered while an earlier one is missing. Default 4,096.</summary>
    public int PendingEntriesMax { get; init; } = 4096;

    /// <summary>Maximum size of those buffered entries. Default 16 MiB.</summary>
    public long PendingBytesMax { get; init; } = 16 * 1024 * 1024;

    /// <summary>Largest accepted state; it is written to disk as it arrives. Default 64 GiB.</summary>
    public long StateBytesMax { get; init; } = 64L * 1024 * 1024 * 1024;

    /// <summary>How long a stop waits for each of its parts. Default 5 s.</summary>
    public TimeSpan StopLimit { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>The state machine and its tree; the session limit must equal that of the members.</summary>
    public StateMachineOptions State { get; init; } = new();

    /// <summary>
    /// Upper bound on the time until a stop completes or reports the tasks that are still alive, whatever the members and the disk do. It
    /// includes waiting for a concurrent start or stop to close everything. Default 40 s.
    /// </summary>
    public TimeSpan StopBound => 2 * CloseBound;

    /// <summary>Covers stopping the work, the last flush, and stopping the state machine and the remaining tasks, in sequence.</summary>
    internal TimeSpan CloseBound => 4 * StopLimit;

    internal TimeSpan TickInterval => (ReportInterval < RequestLimit ? ReportInterval : RequestLimit) / 4;

    internal StateMachineOptions EffectiveState => State with { Tree = State.Tree with { StopLimit = StopLimit * 0.8 } };

    /// <summary>Throws if the options are invalid.</summary>
    /// <exception cref="ArgumentException">The message names the invalid option.</exception>
    public void Validate()
    {
        Require(!string.IsNullOrEmpty(Name), "Name is empty");
        Require(Encoding.UTF8.GetByteCount(Name) <= 200, "Name is longer than 200 bytes");
        Require(!Sources.IsDefaultOrEmpty, "Sources is empty: name at least one member that publishes");
        Require(!string.IsNullOrEmpty(ClusterId), "ClusterId is empty");
        Require(ReportInterval >= TimeSpan.FromMilliseconds(10), "ReportInterval is below 10 ms");
        Require(RequestLimit >= TimeSpan.FromMilliseconds(10), "RequestLimit is below 10 ms");
        Require(CatchUpBytes >= 1, "CatchUpBytes is below 1");
        Require(
            SilenceLimit >= 2 * ReportInterval, "SilenceLimit is below two report intervals: one late answer would cause a source change");
        Require(FailuresMax >= 1, "FailuresMax is below 1");
        Require(FlushEntries >= 1, "FlushEntries is below 1");
        Require(HighWaterMark >= 1, "HighWaterMark is below 1");
        Require(InboxMax >= 1, "InboxMax is below 1");
        Require(PendingEntriesMax >= 1, "PendingEntriesMax is below 1");
        Require(PendingBytesMax >= 1, "PendingBytesMax is below 1");
        Require(StateBytesMax >= 1, "StateBytesMax is below 1");
        Require(StopLimit > TimeSpan.Zero, "StopLimit is not positive");
        State.Validate();
    }

    private static void Require(bool condition, string message)
    {
        if (!condition)
        {
            throw new ArgumentException($"read replica options: {message}");
        }
    }
}
