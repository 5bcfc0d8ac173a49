namespace SimGraph.Rules.Calls;

/// <summary>One part of a batch, without its values. For another protocol than SQL, it is the name of a command.</summary>
internal sealed class SqlStatement(string text)
{
    private const int CachedCharacters = 64 * 1024;

    public string Text => text;

    /// <summary>Read at the first use, and shared by all copies of a call. Only the text travels to another process.</summary>
    [field: NonSerialized]
    public SqlFacts Facts => field ??= new SqlReader(text).Read();

    public static SqlStatement[] AllIn(string batch) => Array.ConvertAll(SqlText.WholeShapesOf(batch), static one => new SqlStatement(one));

    /// <summary>Returns a cache of <see cref="AllIn"/>, since a client repeats few statements.</summary>
    public static TextCache<SqlStatement[]> NewCache() => new(AllIn, CachedCharacters);

    public override string ToString() => text;
}
