namespace SimGraph.Simulation.Linearizability.Models;

/// <summary>
/// The value of a key, stored as a linked list of appended chunks. A search appends a few characters to a long string millions of times,
/// and this way each result needs memory only for the appended part.
/// </summary>
internal sealed class KeyValueState : IEquatable<KeyValueState>
{
    private const ulong HashStart = 0xCBF29CE484222325;
    private const ulong HashFactor = 0x100000001B3;
    private readonly KeyValueState? _before;
    private readonly string _piece;

    public KeyValueState(string text)
        : this(null, text)
    {
    }

    private KeyValueState(KeyValueState? before, string piece)
    {
        _before = before;
        _piece = piece;
        Length = (before?.Length ?? 0) + piece.Length;
        Hash = before?.Hash ?? HashStart;
        foreach (char letter in piece)
        {
            Hash = (Hash ^ letter) * HashFactor;
        }
    }

    public int Length { get; }

    /// <summary>Depends only on the text, not on how it is split into chunks.</summary>
    public ulong Hash { get; }

    public string Text => string.Create(Length, this, static (text, state) =>
    {
        int end = text.Length;
        for (KeyValueState? part = state; part is not null; part = part._before)
        {
            end -= part._piece.Length;
            part._piece.CopyTo(text[end..]);
        }
    });

    public KeyValueState Append(string text) => new(this, text);

    /// <summary>Compares the value with a text, starting at the end, where the values of one key usually differ.</summary>
    public bool Is(ReadOnlySpan<char> text)
    {
        if (text.Length != Length)
        {
            return false;
        }

        for (KeyValueState? part = this; part is not null; part = part._before)
        {
            if (!text.EndsWith(part._piece, StringComparison.Ordinal))
            {
                return false;
            }

            text = text[..^part._piece.Length];
        }

        return true;
    }

    public bool Equals(KeyValueState? other)
    {
        if (other is null || Hash != other.Hash || Length != other.Length)
        {
            return false;
        }

        KeyValueState? one = this;
        while (!ReferenceEquals(one, other) && one is not null && other is not null)
        {
            if (one._piece.Length != other._piece.Length)
            {
                return one.Is(other.Text);
            }

            if (!string.Equals(one._piece, other._piece, StringComparison.Ordinal))
            {
                return false;
            }

            one = one._before;
            other = other._before;
        }

        return true;
    }

    public override bool Equals(object? obj) => Equals(obj as KeyValueState);

    public override int GetHashCode() => (int)Hash;
}
