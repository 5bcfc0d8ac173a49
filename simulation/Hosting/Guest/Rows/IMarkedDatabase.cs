using SimGraph.Hosting.Model.Rows;

namespace SimGraph.Hosting.Guest.Rows;

/// <summary>The committed rows of one database. Each method blocks a thread of the process, and throws <see cref="IOException"/>.</summary>
internal interface IMarkedDatabase
{
    string Name { get; }

    /// <summary>Remembers the current rows. Returns a sentence about each table that is omitted.</summary>
    List<string> Mark();

    List<RowChange> ReadChanges();

    /// <summary>Undoes the changes without triggers. Sequences continue, which reveals the values that depend on them.</summary>
    void Restore();

    void Close();
}
