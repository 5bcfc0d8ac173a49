namespace SimGraph.Tests.Regression.Databases;

/// <summary>The real databases of the tests. A test on one of the two servers is slow.</summary>
public enum Provider
{
    SqliteInMemory,
    SqliteFile,
    PostgreSql,
    MariaDb,
}
