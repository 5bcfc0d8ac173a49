using Microsoft.Extensions.Logging;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Storage.Lsm.Memtables;
using SimGraph.Storage.Lsm.Versions;

namespace SimGraph.Storage.Lsm.Tree;

internal sealed partial class TreeCore
{
    public ulong AddSnapshot()
    {
        lock (_gate)
        {
            ulong sequence = LastSequence;
            _snapshots[sequence] = _snapshots.GetValueOrDefault(sequence) + 1;
            return sequence;
        }
    }

    public void RemoveSnapshot(ulong sequence)
    {
        lock (_gate)
        {
            int count = _snapshots[sequence];
            if (count == 1)
            {
                _snapshots.Remove(sequence);
            }
            else
            {
                _snapshots[sequence] = count - 1;
            }
        }

        if (sequence < LastSequence)
        {
            ContentChanged.Set();
        }
    }

    /// <summary>Sequences of the open snapshots, ascending.</summary>
    public ulong[] Snapshots()
    {
        lock (_gate)
        {
            return [.. _snapshots.Keys];
        }
    }

    public int SnapshotCount()
    {
        lock (_gate)
        {
            return _snapshots.Count;
        }
    }
}
