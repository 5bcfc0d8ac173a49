using System.Text.RegularExpressions;
using Microsoft.EntityFrameworkCore.Migrations.Operations;

namespace SimGraph.SqlServerStandIn.Schema;

// The two dialects share most of their grammar, so only parentheses and commas are parsed. Whatever is unknown is copied, and the server
// decides whether the result is valid. For example, [First] + N' ' + ISNULL(Last, '') becomes "First" || ' ' || coalesce("Last", '').
/// <summary>Translates the T-SQL of a default, a computed column, a check constraint or the filter of an index.</summary>
internal sealed partial class SqlExpression
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant;

    private readonly Queue<Match> _tokens;
    private readonly IReadOnlyList<ColumnOperation> _columns;

    private SqlExpression(string sql, IReadOnlyList<ColumnOperation> columns) => (_tokens, _columns) = (new(Token.Matches(sql)), columns);

    [GeneratedRegex(
        """
        N?(?<text>'(?:[^']|'')*') | NEXT\s+VALUE\s+FOR\s+(?:\[?(?<sequence>\w+)\]?\.?)+ | \d[\w.]*
        | \[(?<name>[^\]]+)\] | "(?<name>[^"]+)" | (?<name>\w+) | [<>!=]+ | \S
        """,
        Options | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Token { get; }

    // These are plain characters for LIKE, but not for SIMILAR TO.
    [GeneratedRegex(@"[|*+?{}()\\]")]
    private static partial Regex PatternOperator { get; }

    public static string Translate(string sql, IReadOnlyList<ColumnOperation> columns) =>
        Join(new SqlExpression(sql, columns).ReadList()[0]).Sql;

    private static Term Join(List<Term> terms) => new(
        string.Join(' ', terms.Select((term, i) => InContext(terms.ElementAtOrDefault(i - 1), term, terms.ElementAtOrDefault(i + 1)))),
        terms.Exists(static term => term.IsText) && !terms.Exists(static term => term.IsKeyword("CASE")));

    private static string InContext(Term? before, Term term, Term? after) => term switch
    {
        { Sql: "+" } when before?.IsText == true || after?.IsText == true => "||",
        _ when term.IsKeyword("PERSISTED") => string.Empty,

        // Only SIMILAR TO has classes of characters, such as [0-9].
        _ when term.IsKeyword("LIKE") && after?.Sql is ['\'', ..] => "SIMILAR TO",
        { Sql: ['\'', ..] } when before?.IsKeyword("LIKE") == true => PatternOperator.Replace(term.Sql, @"\$0"),
        _ => term.Sql,
    };

    private static Term Call(string name, List<List<Term>> list)
    {
        Term[] arguments = [.. list.Select(Join)];
        string all = string.Join(", ", arguments.Select(static one => one.Sql));
        return (name.ToUpperInvariant(), arguments) switch
        {
            ("GETDATE" or "SYSDATETIME" or "SYSDATETIMEOFFSET", _) => new("statement_timestamp()"),
            ("GETUTCDATE" or "SYSUTCDATETIME", _) => new("timezone('UTC', statement_timestamp())"),
            ("NEWID" or "NEWSEQUENTIALID", _) => new("gen_random_uuid()"),
            ("LEN", _) => new($"length(rtrim({all}))"),
            ("ISNULL" or "COALESCE", _) => new($"coalesce({all})", arguments[0].IsText),
            ("IIF", [var test, var yes, var no]) => new($"CASE WHEN {test.Sql} THEN {yes.Sql} ELSE {no.Sql} END", yes.IsText),
            ("YEAR" or "MONTH" or "DAY", _) => new($"extract({name} FROM {all})::integer"),
            ("DATEADD", [var unit, var count, var date]) when unit.Sql.Length > 2 =>
                new($"({date.Sql} + ({count.Sql}) * interval {Quoted.Text($"1 {unit.Sql}")})"),
            ("DATEDIFF", [var unit, var from, var to]) when unit.IsKeyword("day") => new($"(({to.Sql})::date - ({from.Sql})::date)"),
            ("CONVERT", [var type, var value]) => Cast(value, type),
            ("CAST", _) when list[0] is [.. var value, _, var type] => Cast(Join(value), type),
            ("UPPER" or "LOWER" or "LEFT" or "RIGHT" or "SUBSTRING" or "CONCAT" or "TRIM" or "LTRIM" or "RTRIM" or "REPLACE", _) =>
                new($"{name}({all})", IsText: true),
            _ => new($"{name}({all})", name is [] && arguments[0].IsText),
        };
    }

    private static Term Cast(Term value, Term type)
    {
        string translated = ColumnTypes.Translate(type.Sql) ?? type.Sql;
        return new Term($"CAST({value.Sql} AS {translated})", translated == ColumnTypes.Text);
    }

    /// <summary>Reads up to a closing parenthesis, or to the end.</summary>
    private List<List<Term>> ReadList()
    {
        List<List<Term>> list = [[]];
        while (_tokens.TryDequeue(out Match? token) && token.Value != ")")
        {
            if (token.Value == ",")
            {
                list.Add([]);
            }
            else
            {
                list[^1].Add(Read(token));
            }
        }

        return list;
    }

    private Term Read(Match token)
    {
        if (token.Groups["text"] is { Success: true } text)
        {
            return new Term(text.Value, IsText: true);
        }

        if (token.Groups["sequence"] is { Success: true } sequence)
        {
            string? schema = sequence.Captures is [.., var outer, _] ? outer.Value : null;
            return new Term($"nextval({Quoted.Text(Quoted.Name(schema, sequence.Value))})");
        }

        if (token.Groups["name"] is not { Success: true, Value: var name })
        {
            return token.Value == "(" ? Call(string.Empty, ReadList()) : new Term(token.Value);
        }

        if (_tokens.TryPeek(out Match? next) && next.Value == "(")
        {
            _tokens.Dequeue();
            return Call(name, ReadList());
        }

        // T-SQL computes with a bit as with a number.
        return _columns.FirstOrDefault(one => one.Name.Equals(name, StringComparison.OrdinalIgnoreCase)) switch
        {
            null => new Term(name == token.Value ? name : Quoted.Name(name)),
            { ColumnType: "boolean" } column => new Term($"{Quoted.Name(column.Name)}::integer"),
            var column => new Term(Quoted.Name(column.Name), column.ClrType == typeof(string)),
        };
    }

    private sealed record Term(string Sql, bool IsText = false)
    {
        public bool IsKeyword(string word) => Sql.Equals(word, StringComparison.OrdinalIgnoreCase);
    }
}
