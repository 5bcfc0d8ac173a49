using System.Globalization;

namespace SimGraph.Properties.Storage.Audit;

/// <summary>One operation of an audit log's workload.</summary>
/// <param name="Kind">The kind of operation.</param>
/// <param name="Count">The number of events to append.</param>
/// <param name="Size">The characters of padding in each event.</param>
/// <param name="Hours">How far the clock jumps.</param>
/// <param name="Number">Selects how the log is read.</param>
internal sealed record AuditOperation(AuditOperationKind Kind, int Count, int Size, int Hours, int Number)
{
    public override string ToString() => Kind switch
    {
        AuditOperationKind.Append => string.Create(CultureInfo.InvariantCulture, $"append {Count}x{Size}"),
        AuditOperationKind.Read => string.Create(CultureInfo.InvariantCulture, $"read {Number}"),
        AuditOperationKind.JumpClock => string.Create(CultureInfo.InvariantCulture, $"set the clock by {Hours} h"),
        _ => Kind.ToString().ToLowerInvariant(),
    };
}
