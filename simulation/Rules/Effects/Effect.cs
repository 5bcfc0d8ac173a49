namespace SimGraph.Rules.Effects;

// An effect is a multiset of parts. Each part has a place, which says what it changes, and a value. The examples below write a part as
// place=value, and compare
//
//     actual = [stock=98, receipt=a, receipt=a]    with    usual = [stock=99, receipt=a, mail=x].
/// <summary>The lasting changes of an execution: rows, messages, and calls that change another server.</summary>
internal sealed class Effect(IEnumerable<EffectPart> parts)
{
    public static Effect None => new([]);

    public IReadOnlyList<EffectPart> Parts { get; } = [.. parts];

    public bool IsEmpty => Parts.Count == 0;

    /// <summary>Whether it changes more than timestamps.</summary>
    public bool HasData => Has(static part => !part.IsTimestamp);

    public Effect Calls => Where(static part => part.IsCall);

    public Effect Rows => Where(static part => !part.IsCall);

    public string[] Tables => [.. Rows.Parts.Select(static part => part.Subject).Distinct().Order(StringComparer.Ordinal)];

    private ILookup<string, EffectPart> Places => field ??= Parts.ToLookup(static part => part.Place);

    private HashSet<(string, string)> Results => field ??= [.. Parts.Select(static part => (part.Place, part.Value))];

    public bool Has(Func<EffectPart, bool> condition) => Parts.Any(condition);

    /// <summary>False for an empty effect.</summary>
    public bool HasOnly(Func<EffectPart, bool> condition) => !IsEmpty && Parts.All(condition);

    public Effect Where(Func<EffectPart, bool> condition) => new(Parts.Where(condition));

    /// <summary>Returns its own parts at the place of another effect's part.</summary>
    public IEnumerable<EffectPart> At(EffectPart other) => Places[other.Place];

    public bool Contains(EffectPart part) => Results.Contains((part.Place, part.Value));

    public bool Is(Effect other) => Parts.Count == other.Parts.Count && Without(other).IsEmpty;

    public Effect Plus(Effect other) => new([.. Parts, .. other.Parts]);

    /// <summary>Removes one equal part for each of the other's. <c>actual.Without(usual)</c> is [stock=98, receipt=a].</summary>
    public Effect Without(Effect other) => Subtract(other, static part => (part.Place, part.Value));

    public Effect WithoutTimestamps() => new(
        from part in Parts
        where !part.IsTimestamp
        let cells = part.Cells.Where(static cell => !cell.IsTimestamp)
        select new EffectPart(part.Subject, part.Place, [.. cells]) { Row = part.Row, Call = part.Call });

    /// <summary>Returns the parts that are in only one of the effects.</summary>
    public Effect DifferenceTo(Effect other) => Without(other).Plus(other.Without(this));

    /// <summary>Returns the parts that each of the others has equally often.</summary>
    public Effect CommonWith(params IEnumerable<Effect> others)
    {
        var differing = new Effect(others.SelectMany(other => DifferenceTo(other).Parts));
        return Where(part => !differing.Contains(part));
    }

    /// <summary>
    /// Like <see cref="Without"/>, but a part with another value at the same place is a counterpart too. <c>actual.Beyond(usual)</c> is
    /// [receipt=a], and <c>usual.Beyond(actual)</c> is [mail=x].
    /// </summary>
    public Effect Beyond(Effect other) => Without(other).Subtract(other.Without(this), static part => (part.Place, string.Empty));

    /// <summary>Returns the parts at the places that the other effect changes too, but less often: here [receipt=a].</summary>
    public Effect DuplicatesOf(Effect other) => Beyond(other).Where(part => other.At(part).Any());

    private Effect Subtract(Effect other, Func<EffectPart, (string, string)> keyOf)
    {
        var counts = other.Parts.CountBy(keyOf).ToDictionary();
        return Where(part => !counts.ContainsKey(keyOf(part)) || --counts[keyOf(part)] < 0);
    }
}
