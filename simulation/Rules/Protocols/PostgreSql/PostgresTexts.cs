using SimGraph.Rules.Calls;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.Protocols.PostgreSql;

/// <summary>The decoded texts of one connection. A client repeats few statements, and each call is decoded again with its answer.</summary>
/// <param name="shorten">Rewrites the whole text of a statement before it is cut off.</param>
internal sealed class PostgresTexts(Func<string, string> shorten)
{
    private const int StatementCharactersMax = 256 * 1024;
    private const int LineCharactersMax = 64 * 1024;

    public TextCache<PostgresSql> Statements { get; } = new(sql => new PostgresSql(sql, shorten), StatementCharactersMax);

    public TextCache<(string Line, string Detail)> Lines { get; } =
        new(static text => (MessageText.Line(text), MessageText.Lines(text)), LineCharactersMax);

    public TextCache<string> Calls { get; } = new(static detail => MessageText.Line(detail, SqlText.LineMax), LineCharactersMax);
}
