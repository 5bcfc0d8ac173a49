using System.Data.Common;
using System.Globalization;
using SimGraph.Hosting.Requests.Rows;

namespace SimGraph.Regression.Databases;

/// <summary>Executes statements on a connection, past EF Core and its observers.</summary>
internal sealed class Session(DbConnection connection, int timeoutSeconds)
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
    public List<List<object?[]>> Execute(string sql, bool isBounded = false)
    {
        using DbCommand command = connection.CreateCommand();
        (command.CommandText, command.CommandTimeout) = (sql, timeoutSeconds);
        command.Transaction ??= Transaction;
        using DbDataReader reader = command.ExecuteReader();
        List<List<object?[]>> results = [];
        long bytes = 0;
        do
        {
            results.Add([]);
            while (reader.Read())
            {
                object?[] row = new object?[reader.FieldCount];
                for (int i = 0; i < row.Length; i++)
                {
                    row[i] = reader.GetValue(i) is not DBNull and var value ? value : null;
                    bytes += (row[i] as string)?.Length ?? (row[i] as byte[])?.Length ?? sizeof(long);
                }

                results[^1].Add(row);
                if (isBounded && bytes > RowBudget.AnswerBytesMax)
                {
                    throw new DatabaseException($"the rows have more than {RowBudget.AnswerBytesMax >> 20} MiB");
                }
            }
        }
        while (reader.NextResult());
        return results;
    }
}
