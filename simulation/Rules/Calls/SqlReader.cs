namespace SimGraph.Rules.Calls;

// It looks only at neighboring tokens, and has no grammar. So it accepts every dialect, and also a fragment of a procedure or a statement
// that is cut off, all of which a parser would refuse.
/// <summary>Reads the <see cref="SqlFacts"/> of one statement.</summary>
internal sealed class SqlReader(string sql)
{
    private readonly SqlToken[] _tokens = SqlToken.Split(SqlToken.WithStandardQuotes(sql));

    public SqlFacts Read()
    {
        SqlName[] names = [.. ReadNames()];
        bool isQuery = At(Find(i => !At(i).Is("("))).Is("SELECT", "WITH", "VALUES");
        bool isProcedure = At(0).Is("CALL", "DO");
        int details = Find(i => At(i).Is("WHERE", "LIMIT", "(") || Are(i, "ORDER", "BY"));
        return new SqlFacts(At(0).Text.ToUpperInvariant(), sql[..At(details).Start].Trim(), names)
        {
            Changes = isProcedure || HasCommand(Changes),
            Commits = At(0).Is("COMMIT", "END") || Are(0, "XA", "COMMIT"),
            OpensTransaction = OpensTransaction(),
            Isolation = ReadIsolation(),
            CallsFunction = isQuery && Has(OpensArguments),
            LocksRows = isProcedure || HasCommand(i => At(i).Is("UPDATE", "DELETE", "MERGE")) || Has(AwaitsRowLock),
            TakesLock = names.Select(TakesLock).FirstOrDefault(static takes => takes.HasValue),
            ConcernsSchema = At(0).Is("CREATE", "ALTER", "DROP", "DO") || Has(ReadsCatalog),
            HasSelect = Has("SELECT"),
            HasFrom = Has("FROM"),
            HasFor = Has("FOR"),
            HasOffset = Has("OFFSET"),
            HasReturning = Has("RETURNING"),
        };
    }

    /// <summary>Whether it has a keyword or an identifier, with or without quotes.</summary>
    public bool Mentions(string name) => Has(i => At(i).IsName && At(i).Parts().Contains(name, StringComparer.OrdinalIgnoreCase));

    private static bool? TakesLock(SqlName name) => !name.Use.HasFlag(SqlUse.Called) ? null : name.Name.ToLowerInvariant() switch
    {
        "pg_advisory_lock" or "pg_advisory_lock_shared" or "pg_try_advisory_lock" or "pg_try_advisory_lock_shared" or "get_lock" => true,
        "pg_advisory_unlock" or "pg_advisory_unlock_shared" or "pg_advisory_unlock_all" or "release_lock" or "release_all_locks" => false,
        _ => null,
    };

    private IEnumerable<SqlName> ReadNames()
    {
        int where = Find(i => At(i).Is("WHERE"));
        for (int i = 0; i < _tokens.Length; i++)
        {
            if (At(i).IsName && (UseOfTable(i) | UseInExpression(i, isInFilter: i > where)) is not SqlUse.None and var use)
            {
                string[] parts = At(i).Parts();
                yield return new SqlName(use, parts[^1], string.Join('.', parts));
            }
        }
    }

    private SqlUse UseOfTable(int index)
    {
        // As in FROM ONLY users, and UPDATE OR IGNORE users.
        int keyword = At(index - 1).Is("ONLY") ? index - 2 : Are(index - 3, "UPDATE", "OR") ? index - 3 : index - 1;
        return At(keyword) switch
        {
            _ when At(index).Is("ONLY", "OR") => SqlUse.None,
            _ when Are(keyword - 1, "DELETE", "FROM") => SqlUse.Read | SqlUse.UpdatedOrDeleted,
            var word when word.Is("FROM", "JOIN") => SqlUse.Read,
            var word when word.Is("INTO", "COPY") => SqlUse.Inserted,
            var word when word.Is("UPDATE") && !IsRowLock(keyword) => SqlUse.UpdatedOrDeleted,
            _ => SqlUse.None,
        };
    }

    private SqlUse UseInExpression(int index, bool isInFilter) => At(index + 1) switch
    {
        // After a cast, as in created::date = ?, a condition is no longer about the value of the column.
        _ when sql.AsSpan(At(index).End).TrimStart(')') is [':', ':', ..] => SqlUse.None,
        { Text: ['<', ..] and not "<>" } => SqlUse.BelowValue,
        var next when next.Is("IS") && At(Skip(index + 2, "NOT")).Is("NULL") => SqlUse.TestedForNull,
        _ when isInFilter && EqualsValue(Skip(index + 1, ")")) => SqlUse.EqualToValue,
        _ => OpensArguments(index + 1) ? SqlUse.Called : SqlUse.None,
    };

    // As in "= ?" and "= lower(?)", but not in "= ANY (?)".
    private bool EqualsValue(int sign)
    {
        bool hasFunction = At(sign + 1).IsName && At(sign + 2).Is("(") && At(sign + 1).End == At(sign + 2).Start;
        return At(sign).Is("=") && At(hasFunction ? sign + 3 : Skip(sign + 1, "(")).Is("?");
    }

    private bool OpensArguments(int index)
    {
        // Only an aggregate takes a star.
        if (!At(index).Is("(") || At(index + 1).Is("*"))
        {
            return false;
        }

        // The tokens omit a cast such as ::numeric(10), so the text shows whether a word precedes the parenthesis.
        bool followsWord = sql.AsSpan(0, At(index).Start).TrimEnd() is [.., var last] && (char.IsLetterOrDigit(last) || last is '_' or '"');
        return followsWord && !At(index - 1).Is(
            "SELECT", "FROM", "JOIN", "LATERAL", "ON", "USING", "WHERE", "HAVING", "BY", "AND", "OR", "NOT", "IN", "ANY", "ALL", "EXISTS",
            "AS", "VALUES", "UNION", "WHEN", "THEN", "ELSE", "OVER", "CAST", "COALESCE");
    }

    private bool Changes(int verb) => At(verb).Is("INSERT", "UPDATE", "DELETE", "MERGE", "TRUNCATE")
        || Are(verb, "REPLACE", "INTO")
        || (At(verb).Is("COPY") && Has(i => Are(i, "FROM", "STDIN")));

    private bool? OpensTransaction()
    {
        bool begins = At(Skip(0, "XA")).Is("BEGIN") || Are(0, "START", "TRANSACTION") || Are(0, "XA", "START");
        bool ends = At(Skip(0, "XA")).Is("COMMIT", "ROLLBACK") && !Has("TO");
        return begins || ends ? begins : null;
    }

    private string? ReadIsolation()
    {
        // Of several clauses, one with a stricter level matters most.
        bool IsLevel(int index) => Are(index - 2, "ISOLATION", "LEVEL") || At(index - 2).Is("TRANSACTION_ISOLATION");
        bool IsStrict(int index) => IsLevel(index) && At(index).Is("SERIALIZABLE", "REPEATABLE");
        int level = Has(IsStrict) ? Find(IsStrict) : Find(i => Are(i - 2, "ISOLATION", "LEVEL"));
        string words = At(level).Is("READ", "REPEATABLE") ? $"{At(level).Text} {At(level + 1).Text}" : At(level).Text;
        return words is [] ? null : words.ToUpperInvariant();
    }

    private bool IsRowLock(int index) => At(index).Is("UPDATE", "SHARE") && At(index - 1).Is("FOR", "DO", "KEY");

    private bool AwaitsRowLock(int index) => IsRowLock(index) && !Has(i => i > index && (At(i).Is("NOWAIT") || Are(i, "SKIP", "LOCKED")));

    private bool ReadsCatalog(int index) => At(index - 1).Is("FROM")
        && At(index).Text.ToLowerInvariant().Split('.') is ["information_schema", _] or ["sqlite_master"] or [['p', 'g', '_', ..], ..];

    // After WITH, a command may begin inside or after any parentheses.
    private bool HasCommand(Predicate<int> isVerb) => isVerb(0) || (At(0).Is("WITH") && Has(i => At(i - 1).Is("(", ")") && isVerb(i)));

    private SqlToken At(int index) => index >= 0 && index < _tokens.Length ? _tokens[index] : new SqlToken(sql.Length, string.Empty);

    private bool Are(int index, string first, string second) => At(index).Is(first) && At(index + 1).Is(second);

    private int Skip(int index, string optional) => At(index).Is(optional) ? index + 1 : index;

    private bool Has(string keyword) => Array.Exists(_tokens, token => token.Is(keyword));

    private bool Has(Predicate<int> matches) => Find(matches) < _tokens.Length;

    private int Find(Predicate<int> matches)
    {
        int index = 0;
        while (index < _tokens.Length && !matches(index))
        {
            index++;
        }

        return index;
    }
}
