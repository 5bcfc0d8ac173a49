using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.Calls;

/// <summary>
/// Finds the values of a statement or a batch that reports must hide. In
/// <c>INSERT INTO users (name, password) VALUES ('ann', 'hunter2')</c>, that is only the second one.
/// </summary>
/// <remarks>
/// Once a statement mentions a secret, a text is shown only if it visibly belongs to a harmless column: by its position in an
/// <c>INSERT</c>, or as in <c>name = 'ann'</c>. Whatever this class does not understand is hidden.
/// </remarks>
internal sealed partial class SqlSecrets
{
    private const string HiddenLiteral = $"'{Secrets.Mask}'";
    private const int LengthMax = 64 * 1024;

    private static readonly string[] Comparisons = ["=", "<>", "!=", "<", ">", "<=", ">=", "LIKE", "ILIKE", "IN", "IS"];
    private static readonly string[] BeforeColumn = [",", "SELECT", "DISTINCT", "RETURNING", "BY", "WHERE", "AND", "OR", "NOT"];
    private static readonly string[] AfterColumn = [",", ";", ")", "FROM", "AS", "AND", "OR", "DESC", "ORDER", "LIMIT"];
    private static readonly string[] Verbs = ["SELECT", "INSERT", "UPDATE", "DELETE", "REPLACE"];

    private readonly string _sql;
    private readonly SqlToken[] _tokens = [];

    // Each literal and parameter, with its column if that is known.
    private readonly List<(SqlToken Value, string? Column)> _values = [];

    // Whether quotes may end elsewhere than they seem to, or the statement is too long to be read.
    private readonly bool _isOpaque;

    // The latest value in a list after IN.
    private (int Index, string? Column) _listed = (-1, null);

    /// <param name="sql">Standard SQL, with or without parameters.</param>
    /// <param name="known">What is known besides its text.</param>
    public SqlSecrets(string sql, SecretScope known = SecretScope.None)
    {
        (_sql, Scope) = (sql, known);
        if (known == SecretScope.None && !Secrets.AreMentionedIn(sql))
        {
            return;
        }

        _isOpaque = sql.Length > LengthMax || sql.Contains('\\', StringComparison.Ordinal) || DollarQuote().IsMatch(sql);
        if (_isOpaque)
        {
            Scope = SecretScope.Row;
            return;
        }

        _tokens = SqlToken.Split(sql);
        Read();

        // A comment may mention it too.
        if (Secrets.AreMentionedIn(WithMasks(static (_, _) => true)))
        {
            Widen(SecretScope.Columns);
        }

        // The columns of several queries share their names.
        if (Scope != SecretScope.None && Array.Exists(_tokens, static token => token.Is("UNION")))
        {
            Widen(SecretScope.Row);
        }
    }

    private enum Place
    {
        /// <summary>Columns and conditions.</summary>
        Clause,
        Tables,

        /// <summary>The parentheses after the table of an <c>INSERT</c>.</summary>
        InsertedColumns,

        /// <summary>After <c>VALUES</c>.</summary>
        Rows,
        Row,

        /// <summary>The parentheses of a function, a list or a nested condition.</summary>
        Parentheses,
    }

    public static SqlSecrets None { get; } = new(string.Empty);

    public SecretScope Scope { get; private set; }

    /// <summary>The statement with a mask in place of each secret literal.</summary>
    public string Text => field ??= _isOpaque ? WithoutAnyText() : WithMasks(IsSecret);

    private ILookup<int, string?> ColumnsOfParameters => field ??= _values.Where(static one => one.Value.IsParameter).Index().ToLookup(
        static one => int.TryParse(one.Item.Value.Text[1..], CultureInfo.InvariantCulture, out int number) ? number - 1 : one.Index,
        static one => one.Item.Column);

    // A backslash may or may not escape a quote, so all that follows it within a literal is hidden, up to the last quote.
    [GeneratedRegex(@"\\'.*(?=')", RegexOptions.Singleline)]
    private static partial Regex AfterEscapedQuote();

    // PostgreSQL's $$text$$ and $tag$text$tag$.
    [GeneratedRegex(@"(?<![\w$])\$(?:[^\W\d]\w*)?\$")]
    private static partial Regex DollarQuote();

    /// <param name="index">The position among the parameters, from 0.</param>
    public bool HidesParameter(int index) =>
        Scope != SecretScope.None && (!ColumnsOfParameters.Contains(index) || ColumnsOfParameters[index].Any(Hides));

    /// <summary>Returns the secrets of one execution, whose parameters may name a secret too.</summary>
    /// <param name="bound">The <see cref="Text"/> with the values of the parameters.</param>
    public SqlSecrets With(string bound) => new(bound, Scope);

    /// <summary>Returns which columns of a result are hidden. With <c>SELECT *</c>, only the result reveals a secret column.</summary>
    /// <param name="all">The names of all columns. The predicate takes one of them, or null for an unknown one.</param>
    public Predicate<string?> HiddenAmong(IEnumerable<string> all)
    {
        bool revealsSecret = Scope == SecretScope.None && all.Any(static name => Secrets.AreMentionedIn(name));
        return column => Hides(column, revealsSecret ? SecretScope.Columns : Scope);
    }

    /// <summary>Hides the secrets in a row of the result, whose values are literals.</summary>
    public List<string> HideRow(IReadOnlyList<string> columns, List<string> values)
    {
        SecretScope ofRow = SecretColumns.ScopeOf(columns.Zip<string, string?>(values));
        return [.. values.Select((value, i) => IsHidden(value, columns.ElementAtOrDefault(i)) ? SqlText.HideLiterals(value) : value)];

        bool IsHidden(string value, string? column) => IsSecret(value, column) || Hides(column, ofRow);
    }

    private static bool Hides(string? column, SecretScope scope) =>
        column is null ? scope != SecretScope.None : SecretColumns.Hides(column, scope);

    private bool Hides(string? column) => Hides(column, Scope);

    private SqlToken At(int index) => index >= 0 && index < _tokens.Length ? _tokens[index] : new SqlToken(0, ";");

    private void Widen(SecretScope scope) => Scope = scope > Scope ? scope : Scope;

    private void Read()
    {
        Stack<Place> outer = [];
        
        // The columns of an INSERT, one for each comma. An entry that is not a plain name, such as [first name], is unknown.
        List<string?> inserted = [];
        (Place place, int position, string verb) = (Place.Clause, 0, string.Empty);
        for (int i = 0; i < _tokens.Length; i++)
        {
            SqlToken token = _tokens[i];
            if (At(i - 1).Is(";"))
            {
                (place, verb) = (Place.Clause, token.Is(Verbs) ? token.Text : string.Empty);
                inserted.Clear();
                outer.Clear();
            }

            if (token.Is("(", "["))
            {
                outer.Push(place);
                place = InParentheses(place, awaitsColumns: inserted is [] && verb.ToUpperInvariant() is "INSERT" or "REPLACE");
                position = place == Place.Row ? 0 : position;
                if (place == Place.InsertedColumns)
                {
                    inserted.Add(null);
                }
            }
            else if (token.Is(")", "]"))
            {
                outer.TryPop(out place);
            }
            else if (token.IsLiteral || token.IsParameter)
            {
                string? column = place == Place.Row ? ColumnInRow(i, inserted.ElementAtOrDefault(position)) : ColumnBefore(i);
                AddValue(token, verb is [] ? null : column);
            }
            else if (place == Place.Row && token.Is(","))
            {
                position++;
            }
            else if (place == Place.InsertedColumns && !token.Is("SELECT"))
            {
                ReadColumn(i, inserted);
            }
            else
            {
                place = After(token, place, isInExpression: outer.Any(static one => one != Place.Tables));
                NoteMention(i, verb is [] ? Place.Tables : place);
            }
        }
    }

    private void ReadColumn(int index, List<string?> inserted)
    {
        SqlToken token = _tokens[index];
        if (token.Is(","))
        {
            inserted.Add(null);
        }
        else if (token.IsName && StandsAlone(index))
        {
            inserted[^1] = token.Name;
        }

        Widen(Secrets.AreMentionedIn(token.Text) ? SecretScope.Columns : SecretScope.None);
    }

    private static Place InParentheses(Place place, bool awaitsColumns) => place switch
    {
        Place.Tables when awaitsColumns => Place.InsertedColumns,
        Place.Tables => Place.Tables,
        Place.Rows => Place.Row,
        _ => Place.Parentheses,
    };

    private static Place After(SqlToken token, Place place, bool isInExpression)
    {
        if (token.Is("FROM", "JOIN", "INTO", "UPDATE", "USING"))
        {
            return Place.Tables;
        }

        if (token.Is("VALUES") && place == Place.Tables)
        {
            return Place.Rows;
        }

        // The result of a nested query gets another name, unless it is used as a table.
        if (token.Is("SELECT", "WHERE", "SET", "ON", "RETURNING", "ORDER", "GROUP", "HAVING"))
        {
            return isInExpression ? Place.Parentheses : Place.Clause;
        }

        return place;
    }

    private void AddValue(SqlToken value, string? column)
    {
        _values.Add((value, column));
        if (!SecretColumns.IsSecret(column) && SecretColumns.IsKeyOfSecret(value.Text.Trim('\'')))
        {
            Widen(SecretScope.Row);
        }
    }

    // A secret stays in its column if that is only listed or compared. As a table, a function or an operand, it may reach any value.
    private void NoteMention(int index, Place place)
    {
        SqlToken token = _tokens[index], next = At(index + 1);
        if (!Secrets.AreMentionedIn(token.Text))
        {
            return;
        }

        bool keepsName = !next.Is("AS") || Secrets.AreMentionedIn(At(index + 2).Text);
        bool standsAlone = At(index - 1).Is(BeforeColumn) && next.Is(AfterColumn);
        bool isListed = place == Place.Clause && standsAlone && keepsName;
        bool isCompared = place != Place.Tables && next.Is(Comparisons);
        bool isColumn = token.IsName && Secrets.AreMentionedIn(token.Name) && (isListed || isCompared);
        Widen(isColumn ? SecretScope.Columns : SecretScope.Row);
    }

    /// <summary>Whether a token is a whole entry of a list in parentheses.</summary>
    private bool StandsAlone(int index) => At(index - 1).Is("(", ",") && At(index + 1).Is(",", ")");

    private string? ColumnInRow(int index, string? column) => StandsAlone(index) ? column : null;

    /// <summary>Finds the column in <c>name = 'a'</c>, <c>name IN ('a', 'b')</c> and <c>name = ANY ($1)</c>.</summary>
    private string? ColumnBefore(int index)
    {
        if (At(index - 1).Is(",") && _listed.Index == index - 2)
        {
            return (_listed = (index, _listed.Column)).Column;
        }

        bool beginsList = At(index - 1).Is("(") && At(index - 2).Is("IN", "ANY");
        int comparison = !beginsList ? index - 1 : At(index - 2).Is("IN") ? index - 2 : index - 3;
        string? column = At(comparison).Is(Comparisons) && At(comparison - 1).IsName ? At(comparison - 1).Name : null;
        _listed = beginsList ? (index, column) : _listed;
        return column;
    }

    private bool IsSecret(string literal, string? column) => Hides(column) || SecretColumns.ContainsSecret(literal);

    private string WithoutAnyText()
    {
        // An apostrophe in a dollar quote or a comment begins no literal, so it is unknown where the literals after it are.
        string sql = DollarQuote().Match(_sql) is { Success: true } quote ? $"{_sql[..quote.Index]}'" : _sql;
        bool mayHaveComment = sql.Contains("/*", StringComparison.Ordinal) || sql.Contains("--", StringComparison.Ordinal);
        if (mayHaveComment && sql.IndexOf('\'', StringComparison.Ordinal) is >= 0 and var first)
        {
            return sql[..first] + HiddenLiteral;
        }

        return SqlText.HideLiterals(AfterEscapedQuote().Replace(sql, string.Empty));
    }

    private string WithMasks(Func<string, string?, bool> isHidden)
    {
        var text = new StringBuilder();
        int end = 0;
        foreach ((SqlToken value, string? column) in _values.Where(static one => one.Value.IsLiteral))
        {
            if (isHidden(value.Text, column))
            {
                text.Append(_sql, end, value.Start - end).Append(HiddenLiteral);
                end = value.End;
            }
        }

        return end == 0 ? _sql : text.Append(_sql, end, _sql.Length - end).ToString();
    }
}
