using System.Text.RegularExpressions;
using SimGraph.Hosting.Requests.Calls;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Model.Servers.PostgreSql;

/// <summary>What follows from the text of a statement alone. If it mentions a secret, none of its text values are shown.</summary>
internal sealed partial class PostgresSql
{
    private readonly string _whole;
    private bool? _mayWrite;

    public PostgresSql(string whole)
    {
        _whole = whole;
        string start = whole[..Math.Min(whole.Length, MessageText.ExaminedMax)];
        HasSecrets = Secrets.AreMentionedIn(start);
        Text = HasSecrets ? Literal().Replace(start, $"'{Secrets.Mask}'") : start;
        IsRoutine = Housekeeping().IsMatch(Text);
    }

    public string Text { get; }

    public bool HasSecrets { get; }

    public bool IsRoutine { get; }

    public string Name => field ??= SqlText.ShapeOf(Text);

    /// <summary>A simple query may have several statements. They are neither cut off nor masked, so they are not for output.</summary>
    public string[] Parts => field ??= SqlText.WholeShapesOf(_whole);

    public string Shape => field ??= string.Join("; ", Parts);

    public bool MayWrite => _mayWrite ??= Array.Exists(Parts, SqlText.MayWrite);

    [GeneratedRegex(@"'(?:[^'\\]|''|\\.)*'?")]
    private static partial Regex Literal();

    // What drivers send by themselves: to load types, to reset or check a pooled connection, and the savepoints of Entity Framework.
    [GeneratedRegex(
        @"^(?>[\s;]*)(?:$|(?:DISCARD|RESET|DEALLOCATE|UNLISTEN|CLOSE ALL|SET SESSION AUTHORIZATION DEFAULT)\b|SELECT 1;?$"
            + @"|SELECT (?:version|pg_advisory_unlock_all)\(\))|\b(?:FROM|JOIN) (?:pg_catalog\.)?pg_(?:type|enum)\b|__EFSavePoint",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Housekeeping();
}
