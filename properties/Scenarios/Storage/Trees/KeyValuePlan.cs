using System.Globalization;
using System.Text.Json.Serialization;
using SimGraph.Storage.Log;
using SimGraph.Storage.Lsm;

namespace SimGraph.Properties.Storage.Trees;

/// <summary>The operations of a key-value store's workload, and the store's options.</summary>
/// <param name="Tree">The tree's options and the operations.</param>
/// <param name="SegmentBytes">The size at which log segments roll over.</param>
/// <param name="InFlightMax">The maximum number of concurrent writes.</param>
internal sealed record KeyValuePlan(LsmPlan Tree, int SegmentBytes, int InFlightMax) : WorkloadPlan
{
    private static readonly int[] SegmentSizes = [300, 1_000, 3_000, 20_000];

    /// <summary>The number of writes that may wait for the disk.</summary>
    public int QueueLength { get; init; } = 3;

    /// <summary>The size up to which writes share a log entry.</summary>
    public int GroupBytes { get; init; } = 4 << 10;

    [JsonIgnore]
    public KeyValueOptions Options => new()
    {
        Tree = Tree.TreeOptions,
        Log = new WriteAheadLogOptions { SegmentBytesMax = SegmentBytes },
        QueueLengthMax = QueueLength,
        GroupBytesMax = GroupBytes,
    };

    public static KeyValuePlan Draw(Random random, StorageSize size)
    {
        int segmentBytes = SegmentSizes[random.Next(SegmentSizes.Length)];
        int inFlightMax = 1 + random.Next(8);
        LsmPlan tree = LsmPlan.Draw(random, size);

        // A full disk ends the log, unless the writer is already waiting for room in the tree. With so little memory, it often is.
        tree = random.Next(3) != 0 ? tree : tree with
        {
            Options = tree.Options with { MemtableBytes = 1 << 10, ImmutableMemtablesMax = 1, StallLimit = tree.Options.RetryDelay * 2 },
        };
        return new KeyValuePlan(tree, segmentBytes, inFlightMax)
        {
            QueueLength = 1 + random.Next(6),
            GroupBytes = 1 << (10 + random.Next(4)),
        };
    }

    [JsonIgnore]
    public override int Amount => Tree.Amount;

    public override WorkloadPlan WithoutOperations() => this with { Tree = Tree with { Operations = [] } };

    public override IStorageWorkload Create() => new KeyValueWorkload(this);

    public override string ToString() =>
        string.Create(CultureInfo.InvariantCulture, $"segments of {SegmentBytes}, {InFlightMax} in flight, {Tree}");
}
