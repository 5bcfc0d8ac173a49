namespace SimGraph.Rules.Substitution;

/// <summary>The texts by which code can recognize an error of SQL Server without a reference to its client.</summary>
internal static class SqlErrorTexts
{
    private const int LengthMin = 3;

    // The last line has what reflection and ToString() show.
    private const string OfSqlServer = """
        Cannot insert duplicate key row in object '' with unique index ''. The duplicate key value is (
        Violation of UNIQUE KEY constraint ''. Violation of PRIMARY KEY constraint ''. Cannot insert duplicate key in object ''.
        The INSERT statement conflicted with the FOREIGN KEY constraint. The UPDATE statement conflicted with the FOREIGN KEY constraint.
        The INSERT statement conflicted with the CHECK constraint. The UPDATE statement conflicted with the CHECK constraint.
        The DELETE statement conflicted with the REFERENCE constraint.
        Cannot insert the value NULL into column. String or binary data would be truncated.
        was deadlocked on lock resources with another process and has been chosen as the deadlock victim. Rerun the transaction.
        Execution Timeout Expired. A transport-level error. A network-related or instance-specific error.
        Microsoft.Data.SqlClient.SqlException Error Number:2601 Error Number:2627 Error Number:547 Error Number:1205
        """;

    private const string OfPostgres = """
        duplicate key value violates unique constraint. insert or update on table violates foreign key constraint.
        new row for relation violates check constraint. deadlock detected. PostgresException
        """;

    /// <summary>Whether a search finds this text only with SQL Server. A quoted name, and what follows it, is ignored.</summary>
    public static bool IsOnlyOfSqlServer(string searched)
    {
        string words = searched.Split('\'', '"', '\\')[0].Trim();
        return words.Length >= LengthMin && OfSqlServer.Contains(words, StringComparison.OrdinalIgnoreCase)
            && !OfPostgres.Contains(words, StringComparison.Ordinal);
    }
}
