using SimGraph.Rules.Calls;

namespace SimGraph.Rules.Rows;

/// <summary>
/// The committed rows of one database, and a saved state of them, called the mark. Its methods block, and throw
/// <see cref="DatabaseException"/>.
/// </summary>
internal interface IMarkedDatabase
{
    string Name { get; }

    /// <summary>Whether the other databases are still compared if this one cannot be marked.</summary>
    bool IsOptional => false;

    bool MayBeCache => false;

    /// <summary>Whether it also takes care of the rows of another session with its server.</summary>
    bool Adopt(DatabaseLogin other) => false;

    /// <summary>
    /// Remembers the current rows, in place of any earlier mark. Returns false if the database does not exist, or has no rows of its own.
    /// </summary>
    bool Mark();

    /// <summary>Receives each call of the application to any server, before it is sent. It neither blocks nor throws.</summary>
    void OnSending(ObservedCall call)
    {
    }

    List<RowChange> ReadChanges();

    /// <summary>Returns null unless it compares a table with this <see cref="RowChange.Table"/>, and can edit it.</summary>
    RowEditor? EditorOf(string table) => null;

    /// <summary>Returns the remaining times to live of what has been written since the mark.</summary>
    List<TimeSpan> ReadLifetimes() => [];

    /// <summary>
    /// Undoes the changes without triggers. Sequences continue, which reveals the values that depend on them. A new table is only emptied,
    /// because the application may remember that it exists.
    /// </summary>
    void Restore();

    /// <summary>Drops the new tables that <see cref="Restore"/> has emptied. Returns whether there were any.</summary>
    bool DropCreatedTables();

    void Close();
}
