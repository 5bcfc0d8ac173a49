using System.Text;
using System.Text.RegularExpressions;
using SimGraph.Rules.Calls;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.Protocols.MySql;

/// <summary>The text of a query or a prepared statement.</summary>
internal sealed partial class MySqlStatement
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.Singleline;

    private readonly List<int> _types = [];
    private readonly SqlSecrets _ofText;

    public MySqlStatement(ReadOnlySpan<byte> bytes)
    {
        string sql = Encoding.UTF8.GetString(bytes);
        bool hasPassword = sql.Contains("IDENTIFIED", StringComparison.OrdinalIgnoreCase);
        bool mentionsSecret = hasPassword || Secrets.AreMentionedIn(sql);
        ParameterCount = sql.Contains('?', StringComparison.Ordinal) ? Token.Matches(sql).Count(static token => token.Value == "?") : 0;
        Sql = SqlText.Shorten(Token.Replace(sql, token => Standardize(token, hidesTexts: mentionsSecret)));
        string whole = mentionsSecret ? Token.Replace(sql, token => Standardize(token, hidesTexts: hasPassword)) : Sql;
        _ofText = Hidden = new SqlSecrets(whole, hasPassword ? SecretScope.Row : SecretScope.None);
        Text = mentionsSecret ? SqlText.Shorten(Hidden.Text) : Sql;
    }

    /// <summary>
    /// The text in standard SQL: without backticks, and with each string in single quotes. If it mentions a secret, all strings are masked.
    /// </summary>
    public string Sql { get; }

    /// <summary>Like <see cref="Sql"/>, but with the harmless strings.</summary>
    public string Text { get; }

    /// <summary>The secrets of the statement with its latest parameters.</summary>
    public SqlSecrets Hidden { get; private set; }

    /// <summary>How many of its latest parameters are null.</summary>
    public int NullParameters { get; private set; }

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
        NullParameters = 0;
        foreach ((int index, int type) in _types.Index())
        {
            NullParameters += MySqlValue.IsNull(nulls, index) ? 1 : 0;
            values.Enqueue(MySqlValue.IsNull(nulls, index) ? "NULL"
                : LongParameters.Contains(index) ? "..." : MySqlValue.ReadBinary(ref body, type, _ofText.HidesParameter(index)));
        }

        string text = body.IsCut ? Text
            : Parameter.Replace(Text, one => one.Value == "?" && values.Count > 0 ? values.Dequeue() : one.Value);
        Hidden = _ofText.With(text);
        return Hidden.Text;
    }

    private static string Standardize(Match token, bool hidesTexts)
    {
        string inner = token.Groups["inner"].Value;
        return token.Value[0] switch
        {
            '`' => inner,
            '-' or '/' or '#' => " ",
            '\'' or '"' or '0' when hidesTexts => $"'{Secrets.Mask}'",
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
