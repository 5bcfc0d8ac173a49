namespace SimGraph.Properties.Fanout;

/// <summary>Options of publishers, read replicas and forwarding clients that are very low in some runs.</summary>
public sealed record FanoutLimits
{
    public int RequestsMax { get; init; } = 64;

    public int ForwardersMax { get; init; } = 4;

    public int ForwardsMax { get; init; } = 256;

    public int TransfersMax { get; init; } = 1;

    public TimeSpan TransferIdleLimit { get; init; } = TimeSpan.FromSeconds(3);

    public int ReplicasMax { get; init; } = 64;

    public int FailuresMax { get; init; } = 5;

    public long PendingBytesMax { get; init; } = 16 << 20;

    /// <summary>The size of a response that a read replica requests.</summary>
    public int RequestedBytes { get; init; } = 512 * 1024;

    public TimeSpan OperationLimit { get; init; } = TimeSpan.FromSeconds(60);

    public int OperationsMax { get; init; } = 1024;

    /// <summary>How long a publisher tries to submit a forwarded write. If that is short, the sender still waits for the reply.</summary>
    public TimeSpan SubmitLimit { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Changes each option in a quarter of the runs.</summary>
    internal static FanoutLimits Draw(Func<string, int, int> draw)
    {
        var usual = new FanoutLimits();
        return new FanoutLimits
        {
            RequestsMax = Either("requests", usual.RequestsMax, 1),
            ForwardersMax = Either("forwarders", usual.ForwardersMax, 1),
            ForwardsMax = Either("forwards", usual.ForwardsMax, 1),
            TransfersMax = Either("transfers", usual.TransfersMax, 2),
            TransferIdleLimit = Either("transfer-idle", usual.TransferIdleLimit, TimeSpan.FromMilliseconds(200)),
            ReplicasMax = Either("replicas", usual.ReplicasMax, 1),
            FailuresMax = Either("failures", usual.FailuresMax, 1),
            PendingBytesMax = Either("pending-bytes", usual.PendingBytesMax, 200),
            RequestedBytes = Either("requested-bytes", usual.RequestedBytes, 200),
            OperationLimit = Either("operation", usual.OperationLimit, TimeSpan.FromMilliseconds(500)),
            OperationsMax = Either("operations", usual.OperationsMax, 1),
            SubmitLimit = Either("submit", usual.SubmitLimit, TimeSpan.FromMilliseconds(500)),
        };

        T Either<T>(string name, T common, T rare) => draw($"limits.{name}", 4) == 1 ? rare : common;
    }
}
