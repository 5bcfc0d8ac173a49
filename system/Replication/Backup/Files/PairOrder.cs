using SimGraph.Replication.StateMachine;

namespace SimGraph.Replication.Backup.Files;

/// <summary>
/// Applies the checks of an installation (complete pairs, ascending keys) to the chunks of a backup that is verified without a restore.
/// </summary>
internal sealed class PairOrder
{
    private byte[] _last = [];
    private bool _any;

    public long Pairs { get; private set; }

    /// <summary>Checks the next chunk.</summary>
    /// <exception cref="FormatException">The chunk is malformed or out of order.</exception>
    public void Check(ReadOnlySpan<byte> chunk)
    {
        while (!chunk.IsEmpty)
        {
            (int key, int value) = StagedState.ReadHead(chunk);
            ReadOnlySpan<byte> bytes = chunk.Slice(FrozenState.PairHeadBytes, key);
            if (_any && bytes.SequenceCompareTo(_last) <= 0)
            {
                throw new FormatException($"the keys of pairs {Pairs - 1} and {Pairs} do not ascend");
            }

            _last = bytes.ToArray();
            _any = true;
            Pairs++;
            chunk = chunk[(FrozenState.PairHeadBytes + key + value)..];
        }
    }
}
