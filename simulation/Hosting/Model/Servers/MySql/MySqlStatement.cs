using System.Text;
using System.Text.RegularExpressions;
using SimGraph.Hosting.Requests.Calls;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Model.Servers.MySql;

/// <summary>The text of a query or a prepared statement. If it mentions a secret, none of its text values are shown.</summary>
internal sealed partial class MySqlStatement
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.Singleline;

    private readonly List<int> _types = [];

    public MySqlStatement(ReadOnlySpan<byte> bytes)
    {
        string sql = Encoding.UTF8.GetString(bytes);
        HasSecrets = Secrets.AreMentionedIn(sql) || sql.Contains("IDENTIFIED", StringComparison.OrdinalIgnoreCase);
        Sql = SqlText.Shorten(Token.Replace(sql, Standardize));
    }

    /// <summary>The text in standard SQL: without backticks, and with each string in single quotes.</summary>
    public string Sql { get; }

    public bool HasSecrets { get; }

    public bool IsRoutine => Housekeeping.IsMatch(Sql);

    /// <summary>MariaDB describes the columns of a prepared statement only once.</summary>
    public List<(string Name, int Type)> Columns { get; set; } = [];

    /// <summary>The parameters whose values have been sent ahead of the execution.</summary>
    public HashSet<long> LongParameters { get; } = [];

    /// <summary>The number of question marks, until the server has counted them.</summary>
    public int ParameterCount { get; set; }

    /// <summary>Reads the values of parameters or attributes, and returns the text with them.</summary>
    public string Bind(ref ByteReader body, long count, bool hasNames)
    {
        ReadOnlySpan<byte> nulls = body.Take((count + 7) / 8);
        if (count > 0 && body.Number(1) == 1)
        {
            for (_types.Clear(); _types.Count < count && !body.IsCut; body.Take(hasNames ? body.Length() : 0))
            {
                _types.Add((int)body.LittleEndian(2));
            }
        }

        Queue<string> values = [];
        foreach ((int index, int type) in _types.Index())
        {
            values.Enqueue(MySqlValue.IsNull(nulls, index) ? "NULL"
                : LongParameters.Contains(index) ? "..." : MySqlValue.ReadBinary(ref body, type, HasSecrets));
        }

        string text = body.IsCut ? Sql : Parameter.Replace(Sql, one => one.Value == "?" && values.Count > 0 ? values.Dequeue() : one.Value);
        return HasSecrets ? text : SqlText.HideSecrets(text);
    }

    private string Standardize(Match token)
    {
        string inner = token.Groups["inner"].Value;
        ParameterCount += token.Value == "?" ? 1 : 0;
        return token.Value[0] switch
        {
            '`' => inner,
            '-' or '/' or '#' => " ",
            '\'' or '"' or '0' when HasSecrets => $"'{Secrets.Mask}'",
            '\'' or '"' => $"'{Escape.Replace(inner, static one => one.Value[^1] == '\'' ? "''" : one.Value[1..])}'",
            '0' => $"X'{inner}'",
            _ => token.Value,
        };
    }

    [GeneratedRegex(
        """'(?<inner>(?>[^'\\]+|''|\\.)*)'?|"(?<inner>(?>[^"\\]+|""|\\.)*)"?|`(?<inner>[^`]*)`?|\b0x(?<inner>[0-9a-f]+)"""
            + @"|(?:--\s|#)[^\n]*|/\*(?!M?!).*?(?:\*/|\z)|\?",
        Options)]
    private static partial Regex Token { get; }

    [GeneratedRegex("""\\['"\\]|''?""")]
    private static partial Regex Escape { get; }

    [GeneratedRegex(@"'[^']*'|\?")]
    private static partial Regex Parameter { get; }

    // What drivers send by themselves: to set up or check a connection, and to cancel a statement.
    [GeneratedRegex(
        @"^(?:SET (?:NAMES|character_set_\w+|(?:SESSION )?TRANSACTION)|SHOW (?:VARIABLES|COLLATION|WARNINGS)|KILL QUERY"
            + @"|SELECT (?:@@\w+|CONNECTION_ID|VERSION(?=\()|TIMEDIFF\(NOW|1$)|(?:DO|SELECT) SLEEP\(0(?=\)))\b[^;]*$",
        Options)]
    private static partial Regex Housekeeping { get; }
}
