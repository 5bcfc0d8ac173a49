using System.Collections.Immutable;
using System.Text;
using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Fanout.Forwarding;

/// <summary>Options for a client that forwards its writes, checked by <see cref="Validate"/>.</summary>
public sealed record ForwardingOptions
{
    /// <summary>The client's name, unique among the forwarding clients of the cluster.</summary>
    public required string Name { get; init; }

    /// <summary>The members that commands are pushed to, round-robin.</summary>
    public required ImmutableArray<ForwardingTarget> Targets { get; init; }

    /// <summary>Timeout after which a command is forwarded again. Default 5 s.</summary>
    public TimeSpan ReplyLimit { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Time after which an operation starts no further attempt, or stops waiting for its turn. Default 60 s.</summary>
    public TimeSpan OperationLimit { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>Maximum concurrent operations of one client: one runs, the others wait, and more are refused. Default 1,024.</summary>
    public int OperationsMax { get; init; } = 1024;

    /// <summary>Throws if the options are invalid.</summary>
    /// <exception cref="ArgumentException">The message names the invalid option.</exception>
    public void Validate()
    {
        Require(!string.IsNullOrEmpty(Name), "Name is empty");
        Require(Encoding.UTF8.GetByteCount(Name) <= 200, "Name is longer than 200 bytes");
        Require(!Targets.IsDefaultOrEmpty, "Targets is empty: name at least one member");
        Require(ReplyLimit > TimeSpan.Zero, "ReplyLimit is not positive");
        Require(OperationLimit > TimeSpan.Zero, "OperationLimit is not positive");
        Require(OperationsMax >= 1, "OperationsMax is below 1");
    }

    private static void Require(bool condition, string message)
    {
        if (!condition)
        {
            throw new ArgumentException($"forwarding options: {message}");
        }
    }
}
