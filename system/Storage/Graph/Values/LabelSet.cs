using System.Collections;
using System.Diagnostics.CodeAnalysis;
using SimGraph.Runtime.Probes;

namespace SimGraph.Storage.Graph;

/// <summary>The labels of a node: distinct, in ordinal order, immutable. Equality is by content.</summary>
[SuppressMessage("Naming", "CA1710", Justification = "It is a set.")]
[LongLived(RetentionReason.Data)]
public sealed class LabelSet : IReadOnlyList<string>, IEquatable<LabelSet>
{
    private readonly string[] _labels;

    private LabelSet(string[] labels) => _labels = labels;

    public static LabelSet Empty { get; } = new([]);

    public int Count => _labels.Length;

    /// <summary>Bytes of the canonical encoding.</summary>
    public int EncodedBytes
    {
        get
        {
            int bytes = sizeof(ushort);
            foreach (string label in _labels)
            {
                bytes += sizeof(ushort) + GraphLimits.StrictUtf8.GetByteCount(label);
            }

            return bytes;
        }
    }

    public string this[int index] => _labels[index];

    /// <summary>Creates a set of these labels, ignoring duplicates.</summary>
    /// <exception cref="ArgumentException">A label is not a valid name, or there are too many.</exception>
    public static LabelSet Of(params ReadOnlySpan<string> labels)
    {
        string[] sorted = labels.ToArray();
        foreach (string label in sorted)
        {
            GraphLimits.CheckedName(label, "label");
        }

        Array.Sort(sorted, StringComparer.Ordinal);
        int count = 0;
        for (int i = 0; i < sorted.Length; i++)
        {
            if (i == 0 || !string.Equals(sorted[i], sorted[count - 1], StringComparison.Ordinal))
            {
                sorted[count++] = sorted[i];
            }
        }

        return count <= GraphLimits.LabelsPerNodeMax
            ? new LabelSet(sorted.AsSpan(0, count).ToArray())
            : throw new ArgumentException($"{count} labels, the limit is {GraphLimits.LabelsPerNodeMax}: use properties.", nameof(labels));
    }

    public bool Contains(string label) => Array.BinarySearch(_labels, label, StringComparer.Ordinal) >= 0;

    public bool Equals(LabelSet? other) => other is not null && _labels.AsSpan().SequenceEqual(other._labels);

    public override bool Equals(object? obj) => Equals(obj as LabelSet);

    public override int GetHashCode() => _labels.Length;

    public IEnumerator<string> GetEnumerator() => ((IEnumerable<string>)_labels).GetEnumerator();

    public override string ToString() => string.Join(':', _labels);

    /// <summary>Wraps labels that the reader has checked to be distinct and in order. Takes ownership of the array.</summary>
    internal static LabelSet FromChecked(string[] labels) => labels.Length == 0 ? Empty : new LabelSet(labels);

    /// <summary>
    /// Returns the set with the label added, or this instance if it already has the label. The result may exceed the limit, so the caller
    /// must check <see cref="Count"/>.
    /// </summary>
    internal LabelSet With(string label)
    {
        int at = Array.BinarySearch(_labels, label, StringComparer.Ordinal);
        return at >= 0 ? this : new LabelSet([.. _labels.AsSpan(0, ~at), label, .. _labels.AsSpan(~at)]);
    }

    /// <summary>Returns the set without the label, or this instance if it does not have the label.</summary>
    internal LabelSet Without(string label)
    {
        int at = Array.BinarySearch(_labels, label, StringComparer.Ordinal);
        return at < 0 ? this : FromChecked([.. _labels.AsSpan(0, at), .. _labels.AsSpan(at + 1)]);
    }

    internal ReadOnlySpan<string> AsSpan() => _labels;

    IEnumerator IEnumerable.GetEnumerator() => _labels.GetEnumerator();
}
