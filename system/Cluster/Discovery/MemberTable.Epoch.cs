namespace SimGraph.Cluster.Discovery;

/// <content>Ends the fencing of this node.</content>
public sealed partial class MemberTable
{
    /// <summary>Continues in a higher epoch, which must be durable. The other members see a restart.</summary>
    public void RaiseEpoch(ulong epoch)
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(epoch, _own.Epoch);
        _own = _own with { Epoch = epoch };
        FencedBecause = null;
        Emit(MemberEventKind.Updated, _own);
    }
}
