using System.Collections.Immutable;
using System.Text;
using SimGraph.Storage.Lsm;

namespace SimGraph.Tests.Storage.Lsm;

/// <summary>The reference model of a tree: an immutable sorted map for each sequence, and the log of applied batches.</summary>
internal sealed class TreeModel
{
    private static readonly ImmutableSortedDictionary<string, string> Nothing = ImmutableSortedDictionary.Create<string, string>(
        StringComparer.Ordinal);
    private readonly List<(ulong Sequence, byte[] Batch)> _log = [];

    public ImmutableSortedDictionary<string, string> Now { get; private set; } = Nothing;

    public ulong LastSequence { get; private set; }

    public IReadOnlyList<(ulong Sequence, byte[] Batch)> Log => _log;

    public static byte[] Bytes(string text) => Encoding.Latin1.GetBytes(text);

    public static string Text(ReadOnlyMemory<byte> bytes) => Encoding.Latin1.GetString(bytes.Span);

    /// <summary>Applies the changes, adds them to <paramref name="batch"/> and returns their sequence number.</summary>
    public ulong Apply(IReadOnlyList<TreeChange> changes, WriteBatch batch, ulong step = 1)
    {
        ImmutableSortedDictionary<string, string>.Builder next = Now.ToBuilder();
        foreach (TreeChange change in changes)
        {
            change.AddTo(batch);
            if (change.End is { } end)
            {
                next.RemoveRange(Now.Keys.Concat(changes.Select(other => other.Key)).Where(
                    key => string.CompareOrdinal(key, change.Key) >= 0 && string.CompareOrdinal(key, end) < 0).ToArray());
            }
            else if (change.Value is { } value)
            {
                next[change.Key] = value;
            }
            else
            {
                next.Remove(change.Key);
            }
        }

        Now = next.ToImmutable();
        LastSequence += step;
        _log.Add((LastSequence, batch.Encode()));
        return LastSequence;
    }

    public static (string Key, string Value)[] In(ImmutableSortedDictionary<string, string> state, string? start, string? end) =>
        [.. state.Where(pair => (start is null || string.CompareOrdinal(pair.Key, start) >= 0)
            && (end is null || string.CompareOrdinal(pair.Key, end) < 0)).Select(pair => (pair.Key, pair.Value))];
}
