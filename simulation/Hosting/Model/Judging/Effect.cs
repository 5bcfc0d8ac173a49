using SimGraph.Hosting.Model.Rows;

namespace SimGraph.Hosting.Model.Judging;

/// <summary>The lasting changes of an execution, as a multiset.</summary>
internal sealed class Effect(IEnumerable<EffectPart> parts)
{
    public List<EffectPart> Parts { get; } = [.. parts];

    public bool IsEmpty => Parts.Count == 0;

    public bool HasOnlyCalls => !IsEmpty && Parts.TrueForAll(static part => part.IsCall);

    public bool Deletes => Parts.Exists(static part => part.Row?.Kind == RowChangeKind.Deleted);

    public string[] Tables => [.. Parts.Select(static part => part.Row?.Table).OfType<string>().Distinct().Order(StringComparer.Ordinal)];

    public bool Is(Effect other) => Parts.Count == other.Parts.Count && Without(other).IsEmpty;

    /// <summary>Whether this later state has nothing left of an effect. A deleted row may return with another key.</summary>
    public bool Undoes(Effect earlier) => IsEmpty
        || (Parts is [{ Row: { } one }, { Row: { } other }] && one.Table == other.Table
            && earlier.Deletes && Without(earlier).Parts is [{ IsInsertion: true }]
            && !earlier.Parts.Exists(static part => part.IsInsertion));

    public Effect Without(Effect other) => Subtract(other, static part => (part.Place, part.Value));

    /// <summary>Returns the parts that are in only one of the effects.</summary>
    public Effect DifferenceTo(Effect other) => new([.. Without(other).Parts, .. other.Without(this).Parts]);

    /// <summary>Returns the parts for which the other effect has no counterpart, even with another value.</summary>
    public Effect Beyond(Effect other) => Without(other).Subtract(other.Without(this), static part => (part.Place, string.Empty));

    /// <summary>Returns what the other effect has too, but less often or by a smaller amount.</summary>
    public Effect RepetitionsOf(Effect other)
    {
        ILookup<string, EffectPart> expected = other.Parts.ToLookup(static part => part.Place);
        ILookup<string, EffectPart> missing = other.Without(this).Parts.ToLookup(static part => part.Place);
        return new([
            .. Beyond(other).Parts.Where(part => expected.Contains(part.Place)),
            .. Without(other).Parts.Where(part => missing[part.Place].Any(one =>
                one.Growth > 0 ? part.Growth > one.Growth : part.Growth < one.Growth)),
        ]);
    }

    private Effect Subtract(Effect other, Func<EffectPart, (string, string)> keyOf)
    {
        var counts = other.Parts.CountBy(keyOf).ToDictionary();
        return new(Parts.Where(part => !counts.ContainsKey(keyOf(part)) || --counts[keyOf(part)] < 0));
    }
}
