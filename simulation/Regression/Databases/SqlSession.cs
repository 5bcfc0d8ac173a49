using System.Data.Common;
using System.Globalization;

namespace SimGraph.Regression.Databases;

/// <summary>Executes statements on a connection, past EF Core and its observers.</summary>
internal sealed class SqlSession(DbConnection connection, int timeoutSeconds)
{
    public DbConnection Connection => connection;

    public DbTransaction? Transaction { get; set; }

    public static string? TextOf(object? value) => value switch
    {
        byte[] bytes => Convert.ToHexString(bytes),
        IFormattable other => other.ToString(value is DateTime or DateTimeOffset ? "O" : null, CultureInfo.InvariantCulture),
        _ => value?.ToString(),
    };

    public List<string?[]> Query(string sql) =>
        [.. Execute(sql).SelectMany(static rows => rows, static (_, row) => Array.ConvertAll(row, TextOf))];

    /// <summary>Returns the rows of each query among the statements.</summary>
    public List<List<object?[]>> Execute(string sql)
    {
        using DbCommand command = CommandOf(sql);
        using DbDataReader reader = command.ExecuteReader();
        List<List<object?[]>> results = [];
        do
        {
            results.Add([.. RowsOf(reader)]);
        }
        while (reader.NextResult());
        return results;
    }

    /// <summary>Returns the rows of one query without keeping them.</summary>
    public IEnumerable<object?[]> Scan(string sql)
    {
        using DbCommand command = CommandOf(sql);
        using DbDataReader reader = command.ExecuteReader();
        foreach (object?[] row in RowsOf(reader))
        {
            yield return row;
        }
    }

    private static IEnumerable<object?[]> RowsOf(DbDataReader reader)
    {
        while (reader.Read())
        {
            object?[] row = new object?[reader.FieldCount];
            for (int i = 0; i < row.Length; i++)
            {
                row[i] = reader.GetValue(i) is not DBNull and var value ? value : null;
            }

            yield return row;
        }
    }

    private DbCommand CommandOf(string sql)
    {
        DbCommand command = connection.CreateCommand();
        (command.CommandText, command.CommandTimeout) = (sql, timeoutSeconds);
        command.Transaction ??= Transaction;
        return command;
    }
}
