namespace SimGraph.Storage.Graph;

/// <summary>
/// Queries an index for the nodes or edges whose property meets a condition, ordered by value and then by id. Numbers are ordered
/// numerically, and integers come first among equal numbers. Answered by <see cref="ElementsAnswer"/>, or by <see cref="FailedAnswer"/> if
/// there is no such index.
/// </summary>
/// <param name="Target">Whether to find nodes or edges.</param>
/// <param name="Key">The indexed property.</param>
/// <param name="Condition">The condition that the value must meet.</param>
/// <param name="After">
/// Only matches after this position are returned; pass <see cref="ElementsAnswer.Next"/> of the previous answer to continue.
/// </param>
/// <param name="Limit">Maximum number of results, 1 to <see cref="GraphLimits.ElementsPerAnswerMax"/>.</param>
public sealed record FindByProperty(
    ElementKind Target, string Key, PropertyCondition Condition, PropertyPosition? After = null,
    int Limit = GraphLimits.ElementsPerAnswerMax) : GraphQuery
{
    public override QueryKind Kind => QueryKind.FindByProperty;

    public ElementKind Target { get; } = GraphLimits.CheckedKind(Target, nameof(Target));

    public string Key { get; } = GraphLimits.CheckedName(Key, nameof(Key));

    public PropertyCondition Condition { get; } = Condition ?? throw new ArgumentNullException(nameof(Condition));

    public PropertyPosition? After { get; } = After is not { } position || Condition.Compares(position.Value.Kind)
        ? After
        : throw new ArgumentException("The value of the start position is not of the same kind as the condition.", nameof(After));

    public int Limit { get; } = CheckedLimit(Limit);

    internal static FindByProperty ReadBody(ref CanonicalReader reader)
    {
        ElementKind target = reader.ReadElementKind();
        string key = reader.ReadName();
        PropertyCondition condition = PropertyCondition.Read(ref reader);
        PropertyPosition? after = reader.ReadBoolean() ? PropertyPosition.Read(ref reader) : null;
        if (after is { } position && !condition.Compares(position.Value.Kind))
        {
            reader.Fail("the value of the start position is not of the same kind as the condition");
        }

        return new FindByProperty(target, key, condition, after, ReadLimit(ref reader));
    }

    internal override void WriteBody(ref CanonicalWriter writer)
    {
        writer.WriteByte((byte)Target);
        writer.WriteName(Key);
        Condition.Write(ref writer);
        writer.WriteByte(After is null ? (byte)0 : (byte)1);
        After?.Write(ref writer);
        writer.WriteUInt16((ushort)Limit);
    }
}
