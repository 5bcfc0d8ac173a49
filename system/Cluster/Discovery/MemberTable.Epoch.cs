namespace SimGraph.Cluster.Discovery;

/// <content>Lets this node take the place of its former process.</content>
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

    /// <summary>
    /// After the loss of its disk, a node may repeat the epoch and the addresses of a former process. The others keep that process's record
    /// until they see a higher revision.
    /// </summary>
    private void SupersedeFormerRecord(MemberRecord record)
    {
        bool hidesOwn = record.IsSameProcess(_own) && record.Revision >= _own.Revision && record != _own;
        if (hidesOwn && record.Revision < long.MaxValue)
        {
            _own = _own with { Revision = record.Revision + 1 };
            Emit(MemberEventKind.Updated, _own);
        }
    }
}
