namespace SimGraph.Regression.Calls;

/// <summary>A write that a database driver has reported.</summary>
/// <param name="Database">The name of a database on a server, or the path of a file of SQLite.</param>
/// <param name="IsFile">Whether it is such a path. Only then may the write be one of EF Core.</param>
internal sealed record DriverWrite(string Database, bool IsFile);
