namespace SimGraph.Regression.Databases;

/// <summary>How the values of a column leave the database and return to it without loss.</summary>
/// <param name="Sql">Its name in statements.</param>
/// <param name="Read">The expression that selects a value.</param>
/// <param name="Write">Turns a selected value into an expression.</param>
internal sealed record Column(string Sql, string Read, Func<object, string> Write)
{
    /// <summary>Turns a selected value into the text that the rules judge.</summary>
    public Func<object, string?> Text { get; init; } = SqlSession.TextOf;

    public string LiteralOf(object? value) => value is null ? "NULL" : Write(value);

    public string EqualTo(object? value) => $"{Sql} = {LiteralOf(value)}";
}
