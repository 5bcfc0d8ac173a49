using System.Globalization;

namespace SimGraph.Properties.Storage.Wal;

/// <summary>
/// One operation of a log's workload. It is relative to the log at the time it runs, so a plan stays valid when other operations are
/// removed.
/// </summary>
/// <param name="Kind">The kind of operation.</param>
/// <param name="Count">The number of entries.</param>
/// <param name="Size">The approximate size in bytes of each entry, and of the state.</param>
/// <param name="Distance">The distance from the log's end.</param>
internal sealed record WalOperation(WalOperationKind Kind, int Count, int Size, int Distance)
{
    public override string ToString() => Kind switch
    {
        WalOperationKind.Append => string.Create(CultureInfo.InvariantCulture, $"append {Count}x{Size}"),
        WalOperationKind.AppendNext => string.Create(CultureInfo.InvariantCulture, $"append next x{Size}"),
        WalOperationKind.Refused => string.Create(CultureInfo.InvariantCulture, $"refused gap of {Distance + 1}"),
        WalOperationKind.Overwrite => string.Create(CultureInfo.InvariantCulture, $"overwrite {Distance} by {Count}x{Size}"),
        WalOperationKind.State => string.Create(CultureInfo.InvariantCulture, $"state x{Size}"),
        WalOperationKind.StateAndEntries => string.Create(CultureInfo.InvariantCulture, $"state and {Count}x{Size}"),
        WalOperationKind.Start => string.Create(CultureInfo.InvariantCulture, $"start at -{Distance}"),
        WalOperationKind.Install => string.Create(CultureInfo.InvariantCulture, $"install at +{Distance}"),
        WalOperationKind.Truncate => "truncate",
        _ => "settle",
    };
}
