namespace SimGraph.Rules.Calls;

/// <summary>Finds the tables and columns that statements and baselines name. The meaning of a name plays no part.</summary>
internal static class TableNames
{
    /// <summary>Whether a call changes the schema, or reads the catalog.</summary>
    public static bool ConcernsSchema(ObservedCall call) => call.Statements.Any(static sql => sql.Facts.ConcernsSchema);

    /// <summary>Collections and the patterns of keys count as tables.</summary>
    public static IEnumerable<string> ReadBy(ObservedCall call) =>
        Find(SqlUse.Read, call).Concat(Accessed(call, static kind => kind == DataAccessKind.Read));

    /// <summary>Triggers, functions and scripts may write further tables.</summary>
    public static IEnumerable<string> WrittenBy(ObservedCall call) =>
        Find(SqlUse.Written, call).Concat(Accessed(call, static kind => kind != DataAccessKind.Read));

    /// <summary>Returns the tables that statements write, with their schemas if they name any.</summary>
    public static IEnumerable<string> FullNamesWrittenBy(ObservedCall call) => FindFullNames(SqlUse.Written, call);

    /// <summary>Like <see cref="FullNamesWrittenBy"/>, but only for insertions.</summary>
    public static IEnumerable<string> FullNamesFilledBy(ObservedCall call) => FindFullNames(SqlUse.Inserted, call);

    /// <summary>Unlike <see cref="Matches"/>, it tells <c>jobs.state</c> from the table <c>state</c> of the default schema.</summary>
    public static bool IsFullNameOf(string name, string table) =>
        Matches(name, table) && (table.Contains('.') || name.Split('.') is [_] or ["public" or "main", _]);

    /// <summary>Whether a call writes a known table or collection, and not just a key, which may be a lock or a cached value.</summary>
    public static bool WritesTable(ObservedCall call) => call.Protocol.Role != ServerRole.Cache && WrittenBy(call).Any();

    /// <summary>Like <see cref="WritesTable"/>, for reads.</summary>
    public static bool ReadsTable(ObservedCall call) => call.Protocol.Role != ServerRole.Cache && ReadBy(call).Any();

    public static bool IsRead(string table, ObservedCall call) => ReadBy(call).Any(name => Matches(name, table));

    public static bool IsWritten(string table, ObservedCall call) => WrittenBy(call).Any(name => Matches(name, table));

    /// <summary>Whether a statement updates or deletes rows of a table.</summary>
    public static bool IsModified(string table, ObservedCall call) => Find(SqlUse.UpdatedOrDeleted, call)
        .Concat(Accessed(call, static kind => kind is not (DataAccessKind.Read or DataAccessKind.Append)))
        .Any(name => Matches(name, table));

    /// <summary>Whether a statement asks if a column is null.</summary>
    public static bool IsTested(string column, ObservedCall call) => Find(SqlUse.TestedForNull, call).Any(name => Matches(name, column));

    /// <summary>Whether a condition asks if a column has a given value, as <c>WHERE code = ?</c> does.</summary>
    public static bool IsCompared(string column, ObservedCall call) => Find(SqlUse.EqualToValue, call)
        .Concat(call.Accesses.SelectMany(static access => access.Filter)).Any(name => Matches(name, column));

    /// <summary>Whether a statement asks if a column is below a value.</summary>
    public static bool IsLimited(string column, ObservedCall call) => Find(SqlUse.BelowValue, call).Any(name => Matches(name, column));

    /// <summary>Whether a query calls a function.</summary>
    public static bool IsCalled(string function, ObservedCall call) =>
        call.Statements.Any(static sql => sql.Facts.CallsFunction) && Find(SqlUse.Called, call).Any(name => Matches(name, function));

    /// <summary>Compares in any case, and with the schemas only if both names have one.</summary>
    public static bool Matches(string name, string table)
    {
        (int dot, int tableDot) = (name.LastIndexOf('.'), table.LastIndexOf('.'));
        bool endsAlike = name.AsSpan(dot + 1).Trim("\"`").Equals(table.AsSpan(tableDot + 1), StringComparison.OrdinalIgnoreCase);
        return endsAlike && (dot < 0 || tableDot < 0 || Matches(name[..dot], table[..tableDot]));
    }

    private static IEnumerable<string> Accessed(ObservedCall call, Predicate<DataAccessKind> matches) =>
        call.Accesses is [] ? [] : call.Accesses.Where(access => matches(access.Kind)).Select(static access => access.Name).Distinct();

    private static IEnumerable<string> FindFullNames(SqlUse use, ObservedCall call) => Used(use, call).Select(static one => one.FullName);

    private static IEnumerable<string> Find(SqlUse use, ObservedCall call) => Used(use, call).Select(static one => one.Name);

    private static IEnumerable<SqlName> Used(SqlUse use, ObservedCall call) =>
        call.Statements.SelectMany(static sql => sql.Facts.Names).Where(name => (name.Use & use) != SqlUse.None);
}
