namespace SimGraph.Storage.Graph;

/// <summary>The answer to a <see cref="CountNodes"/> query.</summary>
public sealed record CountAnswer(long Count) : GraphAnswer
{
    public override AnswerKind Kind => AnswerKind.Count;

    internal override void WriteBody(ref CanonicalWriter writer) => writer.WriteInt64(Count);
}
