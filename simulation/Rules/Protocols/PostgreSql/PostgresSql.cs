using System.Globalization;
using System.Text.RegularExpressions;
using SimGraph.Rules.Calls;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.Protocols.PostgreSql;

/// <summary>What follows from the text of a statement alone.</summary>
internal sealed partial class PostgresSql
{
    private readonly string _whole;
    private readonly string _withoutTexts;
    private Bound? _bound;

    /// <param name="sql">The statement as it was sent.</param>
    /// <param name="shorten">Rewrites it before it is cut off.</param>
    public PostgresSql(string sql, Func<string, string> shorten)
    {
        _whole = shorten(sql);
        Hidden = new SqlSecrets(sql);
        string start = StartOf(_whole);
        _withoutTexts = Secrets.AreMentionedIn(start) ? Literal().Replace(start, $"'{Secrets.Mask}'") : start;
        Text = ReferenceEquals(Hidden.Text, sql) ? start : StartOf(shorten(Hidden.Text));
        IsRoutine = Housekeeping().IsMatch(_withoutTexts);
    }

    public string Text { get; }

    public SqlSecrets Hidden { get; }

    public bool IsRoutine { get; }

    public string Name => field ??= SqlText.ShapeOf(_withoutTexts);

    /// <summary>A simple query may have several statements. They are neither cut off nor masked, so they are not for output.</summary>
    public SqlStatement[] Parts => field ??= SqlStatement.AllIn(_whole);

    public SqlStatement Shape => field ??= Parts is [var only] ? only : new(string.Join<SqlStatement>("; ", Parts));

    public bool MayWrite => Array.Exists(Parts, static sql => sql.Facts.MayWrite);

    public bool IsSameAs(PostgresSql other) => _whole == other._whole;

    /// <summary>Returns the statement with the values of its parameters. A call is decoded several times with the same ones.</summary>
    public SqlSecrets Bind(List<string> values)
    {
        if (_bound is not { } bound || !bound.Values.SequenceEqual(values))
        {
            string text = ParameterOrQuoted().Replace(Text, match => match.Groups["number"] is { Success: true } number
                ? values.ElementAtOrDefault(int.Parse(number.ValueSpan, CultureInfo.InvariantCulture) - 1) ?? match.Value : match.Value);
            _bound = bound = new Bound(values, Hidden.With(text));
        }

        return bound.Statement;
    }

    private static string StartOf(string sql) => sql[..Math.Min(sql.Length, MessageText.ExaminedMax)];

    // Literals, quoted names and comments are matched too, because a "$1" within them is no parameter.
    [GeneratedRegex(
        @"\b[Ee]'(?:[^'\\]|''|\\.)*'?|'[^']*'?|""[^""]*""?|--[^\n]*|/\*.*?(?:\*/|\z)"
            + @"|(?<![\w$])(?:(?<tag>\$(?:[^\W\d]\w*)?\$).*?(?:\k<tag>|\z)|\$(?<number>[0-9]{1,5}))",
        RegexOptions.Singleline)]
    private static partial Regex ParameterOrQuoted();

    [GeneratedRegex(@"'(?:[^'\\]|''|\\.)*'?")]
    private static partial Regex Literal();

    // What drivers send by themselves: to load types, to reset or check a pooled connection, and the savepoints of Entity Framework.
    [GeneratedRegex(
        @"^(?>[\s;]*)(?:$|(?:DISCARD|RESET|DEALLOCATE|UNLISTEN|CLOSE ALL|SET SESSION AUTHORIZATION DEFAULT)\b|SELECT 1;?$"
            + @"|SELECT (?:version|pg_advisory_unlock_all)\(\))|\b(?:FROM|JOIN) (?:pg_catalog\.)?pg_(?:type|enum)\b|__EFSavePoint",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Housekeeping();

    private sealed record Bound(List<string> Values, SqlSecrets Statement);
}
