namespace SimGraph.Simulation.Linearizability.Models;

/// <summary>A store of string values with get, put and append. Each key is a partition.</summary>
internal sealed class KeyValueModel : ISequentialModel<KeyValueState, KeyValueAction>
{
    private const int ShownMax = 48;
    private const int BytesPerPiece = 48;

    /// <summary>The characters that may be searched for parts of values. After that, unknown writes are left to the search.</summary>
    private const long SearchedCharactersMax = 1L << 30;

    // A write with an unknown outcome whose text no get has returned can count as failed.
    public IReadOnlyList<Operation<KeyValueAction>> WithoutUnobserved(IReadOnlyList<Operation<KeyValueAction>> history)
    {
        long characters = SearchedCharactersMax;
        var unobserved = new HashSet<Operation<KeyValueAction>>(ReferenceEqualityComparer.Instance);
        foreach (IGrouping<string, Operation<KeyValueAction>> key in history.GroupBy(static one => one.Action.Key, StringComparer.Ordinal))
        {
            HashSet<string> seen = [.. key.Where(static one => one.Action is { Kind: KeyValueActionKind.Get, Outcome: Outcome.Done })
                .Select(static one => one.Action.Text)];
            long length = seen.Sum(static text => text.Length + 1L);
            bool hasAppends = key.Any(static one => one.Action.Kind == KeyValueActionKind.Append);
            unobserved.UnionWith(key.Where(one => one.IsPending && (IsRead(one.Action) || !MayBeSeen(one.Action.Text))));

            bool MayBeSeen(string text) => seen.Contains(text)
                || (hasAppends && ((characters -= length) < 0 || seen.Any(value => value.Contains(text, StringComparison.Ordinal))));
        }

        return [.. history.Where(operation => !unobserved.Contains(operation))];
    }

    public IReadOnlyList<Partition<KeyValueState, KeyValueAction>> Split(IReadOnlyList<Operation<KeyValueAction>> history) =>
    [
        .. history.GroupBy(static operation => operation.Action.Key, StringComparer.Ordinal)
            .Select(
                static group => new Partition<KeyValueState, KeyValueAction>(
                    $"key {Shorten(group.Key)}", new KeyValueState(string.Empty), [.. group])),
    ];

    public bool TryStep(KeyValueState state, KeyValueAction action, out KeyValueState next)
    {
        next = action.Kind switch
        {
            KeyValueActionKind.Put => new KeyValueState(action.Text),
            KeyValueActionKind.Append => state.Append(action.Text),
            _ => state,
        };
        return action.Kind != KeyValueActionKind.Get || action.Outcome == Outcome.Unknown || state.Is(action.Text);
    }

    public ulong Hash(KeyValueState state) => state.Hash;

    public int SizeOf(KeyValueState state) => BytesPerPiece;

    public bool IsRead(KeyValueAction action) => action.Kind == KeyValueActionKind.Get;

    public KeyValueAction Forget(KeyValueAction action) => action with { Outcome = Outcome.Unknown };

    public bool Observes(KeyValueAction later, KeyValueAction earlier) =>
        later.Kind == KeyValueActionKind.Get && later.Text.Contains(earlier.Text, StringComparison.Ordinal);

    public string Describe(KeyValueAction action) => action.Kind switch
    {
        KeyValueActionKind.Get => action.Outcome == Outcome.Done ? $"get: {Shorten(action.Text)}" : "get",
        KeyValueActionKind.Put => $"put {Shorten(action.Text)}",
        _ => $"append {Shorten(action.Text)}",
    };

    public string DescribeState(KeyValueState state) => Shorten(state.Text);

    /// <summary>Keeps the end of a long value, because appends make it the most informative part.</summary>
    private static string Shorten(string text) => text.Length <= ShownMax ? $"\"{text}\"" : $"\"…{text[^ShownMax..]}\"";
}
