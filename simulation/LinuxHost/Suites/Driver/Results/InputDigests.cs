namespace SimGraph.Hosting.Suites.Driver.Results;

// A whole hash would let a reader of the cache confirm a guessed password. A digest of 16 bits fits very many values, and still shows
// nearly every change. It only explains why a result was not reused, and never decides that.
/// <summary>What is stored of some inputs, so that a later command can name those that have changed.</summary>
internal sealed record InputDigests(IReadOnlyList<InputDigests.Item> Items)
{
    private const int HexDigits = 4;
    private const int NamesMax = 3;

    public static InputDigests Of(IEnumerable<NamedInput> inputs) => new(
        [.. inputs.GroupBy(static input => input.Name).Select(static same => new Item(same.Key, NamedInput.HashOf(same)[..HexDigits]))]);

    /// <summary>Returns a clause such as <c>the variable CI_JOB_ID has changed</c>, or null if no digest differs.</summary>
    public string? DescribeChangesTo(InputDigests current)
    {
        HashSet<string> known = [.. Items.Select(static item => item.Name)];
        string[] changes =
        [
            .. current.Items.Except(Items).Select(item => $"{item.Name} {(known.Contains(item.Name) ? "has changed" : "is new")}"),
            .. Items.ExceptBy(current.Items.Select(static item => item.Name), static item => item.Name)
                .Select(static item => $"{item.Name} is gone"),
        ];
        string? others = changes.Length > NamesMax ? $", and {changes.Length - NamesMax} more" : null;
        return changes is [] ? null : string.Join(", ", changes.Take(NamesMax)) + others;
    }

    internal sealed record Item(string Name, string Digest);
}
